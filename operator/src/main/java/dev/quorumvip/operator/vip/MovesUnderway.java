package dev.quorumvip.operator.vip;

import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.operator.agents.AgentApi;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Sends the operator's move requests, and remembers those that its view of the agents may not show yet. The agents follow the last
 * request for a VIP, so a move that the operator has planned must never follow a user's. Thread-safe.
 */
public final class MovesUnderway {
    /** How long the view may take to show a move. A move that did not happen is planned again after this time. */
    static final Duration REMEMBERED = Duration.ofSeconds(5);

    private record Requested(String to, long at) {}

    private final LongSupplier nanos;
    private final Map<String, Requested> requests = new HashMap<>();

    /** @param nanos a monotonic clock */
    MovesUnderway(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Sends a user's request, after a planned one that is being sent. */
    void requestForUser(AgentApi agent, String vip, String to) throws AgentCallException {
        remember(vip, to);
        agent.moveVip(vip, to);
    }

    /** Sends a planned move. Returns false, and sends nothing, if another move of this VIP is under way. */
    public synchronized boolean requestPlanned(AgentApi agent, String vip, String to) throws AgentCallException {
        Requested last = requests.get(vip);
        if (last != null && !isOld(last)) {
            return false;
        }
        remember(vip, to);
        agent.moveVip(vip, to);
        return true;
    }

    /** The requested node, by VIP. */
    public synchronized Map<String, String> destinations() {
        requests.values().removeIf(this::isOld);
        return requests.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().to()));
    }

    private boolean isOld(Requested requested) {
        return nanos.getAsLong() - requested.at() > REMEMBERED.toNanos();
    }

    private synchronized void remember(String vip, String to) {
        requests.put(vip, new Requested(to, nanos.getAsLong()));
    }
}
