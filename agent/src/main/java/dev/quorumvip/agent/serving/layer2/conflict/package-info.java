/**
 * Detects and handles address conflicts: other machines that use a VIP's address (docs/adr/0013-conflicts.md).
 *
 * <p>The agent uses {@link SegmentMonitor}. {@link ConflictDetector} probes addresses before a VIP is bound for the first time
 * ({@link ClaimProbe}), and defends the addresses that this node holds ({@link HoldWatch}). {@link ObserverMonitor} probes which
 * machines answer for the VIPs that other nodes hold ({@link ArpObserver}). {@link StrayWatch} finds VIP addresses on this
 * machine that no agent has added.
 */
@NullMarked
package dev.quorumvip.agent.serving.layer2.conflict;

import org.jspecify.annotations.NullMarked;
