/** Serves VIPs on this machine: fencing, addresses, advertisement and hooks. */
@NullMarked
package dev.quorumvip.agent.serving;

import org.jspecify.annotations.NullMarked;
