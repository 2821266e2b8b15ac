/**
 * The cluster's events, derived from the log.
 *
 * <p>{@link dev.quorumvip.agent.model.events.ClusterEvents#between} derives the events of a log entry from the states before
 * and after it, so that every node has the same events with the same ids. {@link dev.quorumvip.agent.model.events.EventLog}
 * keeps the newest ones for readers. This package does no I/O, reads no clock and never waits.
 */
@NullMarked
package dev.quorumvip.agent.model.events;

import org.jspecify.annotations.NullMarked;
