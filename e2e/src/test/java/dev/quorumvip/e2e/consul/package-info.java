/** A real Consul cluster, electors, and a fake vip-manager. */
@NullMarked
package dev.quorumvip.e2e.consul;

import org.jspecify.annotations.NullMarked;
