package dev.quorumvip.agent.elect.consul;

import java.net.URI;

/**
 * An answer from Consul. What it says was true at {@code sentAt} or later.
 *
 * @param sentAt the clock reading before the request was sent
 * @param endpoint the agent that answered
 */
public record SentRequest<T>(T value, long sentAt, URI endpoint) {
    /** The same answer with another value. */
    <R> SentRequest<R> with(R other) {
        return new SentRequest<>(other, sentAt, endpoint);
    }
}
