/**
 * The two containers beside the agent in a control plane's static Pod: {@link dev.quorumvip.operator.controlplane.Preparation}
 * runs before it, and {@link dev.quorumvip.operator.controlplane.MembershipKeeper} alongside. See
 * docs/adr/0050-one-static-pod-for-kubeadm.md.
 */
@NullMarked
package dev.quorumvip.operator.controlplane;

import org.jspecify.annotations.NullMarked;
