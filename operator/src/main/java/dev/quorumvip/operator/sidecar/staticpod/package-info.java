/**
 * The two containers beside the agent in a control plane's static Pod: {@link dev.quorumvip.operator.sidecar.staticpod.Preparation}
 * runs before it, and {@link dev.quorumvip.operator.sidecar.staticpod.MembershipKeeper} alongside. See
 * docs/adr/0024-control-plane.md.
 */
@NullMarked
package dev.quorumvip.operator.sidecar.staticpod;

import org.jspecify.annotations.NullMarked;
