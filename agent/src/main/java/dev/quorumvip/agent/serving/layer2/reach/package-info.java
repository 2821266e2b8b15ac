/**
 * Tests whether this node can reach a VIP's network segment when its lease does not prove that
 * (docs/adr/0012-placement.md). {@link ReachMonitor} runs a {@link RollCall} on each such interface.
 */
@NullMarked
package dev.quorumvip.agent.serving.layer2.reach;

import org.jspecify.annotations.NullMarked;
