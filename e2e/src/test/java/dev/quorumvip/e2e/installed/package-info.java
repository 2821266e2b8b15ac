/** quorum-vip as users install it, in whole Kubernetes clusters with kubelets and a container runtime. */
@NullMarked
package dev.quorumvip.e2e.installed;

import org.jspecify.annotations.NullMarked;
