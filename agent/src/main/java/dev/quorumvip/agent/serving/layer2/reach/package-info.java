/**
 * Finds out whether this node reaches the segments of VIPs, where its lease does not show it
 * (docs/adr/0039-changes-in-place-and-segment-reach.md). {@link ReachMonitor} runs a {@link RollCall} on each such interface.
 */
@NullMarked
package dev.quorumvip.agent.serving.layer2.reach;

import org.jspecify.annotations.NullMarked;
