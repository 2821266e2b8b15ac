/**
 * The agent's runtime. {@link AgentLoop} is the single thread that owns all state, {@link Alarm} is a timer on that thread, and
 * {@link Outbox} sends datagrams to other agents. {@link FaultHandler} removes all addresses and exits after an internal error.
 */
@NullMarked
package dev.quorumvip.agent.runtime;

import org.jspecify.annotations.NullMarked;
