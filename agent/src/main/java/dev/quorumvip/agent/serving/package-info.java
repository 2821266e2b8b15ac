/** A VIP on this machine: its fence, address, advertisement and hooks. */
@NullMarked
package dev.quorumvip.agent.serving;

import org.jspecify.annotations.NullMarked;
