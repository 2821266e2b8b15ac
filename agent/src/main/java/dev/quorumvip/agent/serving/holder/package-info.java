/** Binds and removes VIPs on this node's interfaces as its lease and its assignments allow, and announces them. */
@NullMarked
package dev.quorumvip.agent.serving.holder;

import org.jspecify.annotations.NullMarked;
