/**
 * Leases: which node may hold VIPs, and until when.
 *
 * <p>{@link SessionLease} is the holder's side: it counts the voters' acks and tracks the deadline. {@link VoterTable} is the
 * voter's side: what this node has promised to which session. Neither does I/O: they take events and a time, and return
 * decisions. {@link LeaseVoter} answers other nodes from the table, after it has written the promises to disk.
 */
@NullMarked
package dev.quorumvip.agent.quorum.lease;

import org.jspecify.annotations.NullMarked;
