/**
 * Probes every node for a virtual IP every 10 ms. The recorded frames show who held it when, how long the outages were,
 * and whether two nodes ever held it. This package shares no code with the agent, so that a bug in the agent's packets
 * cannot hide itself. {@link dev.quorumvip.e2e.probe.WireProbe} probes and records, and
 * {@link dev.quorumvip.e2e.probe.RecordingVerdict} evaluates the recording.
 */
@NullMarked
package dev.quorumvip.e2e.probe;

import org.jspecify.annotations.NullMarked;
