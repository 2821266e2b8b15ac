/**
 * The client for the agent's REST API, used by the command line and the operator.
 *
 * <p>Start at {@link dev.quorumvip.client.AgentClient}. It connects to an {@link dev.quorumvip.client.Endpoint}, and
 * throws {@link dev.quorumvip.client.AgentCallException} on failure. {@link dev.quorumvip.client.EventFeed} is a
 * continuous stream of events.
 */
@NullMarked
package dev.quorumvip.client;

import org.jspecify.annotations.NullMarked;
