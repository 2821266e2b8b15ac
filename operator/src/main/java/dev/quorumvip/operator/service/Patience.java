package dev.quorumvip.operator.service;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Distinguishes lasting states from transient ones. A state lasts while each pass asks about it. */
final class Patience {
    /** Longer than a failover, a rollout's handover or the first health check results take. */
    static final Duration SETTLED = Duration.ofSeconds(5);

    private static final Duration SOON = Duration.ofSeconds(1);

    private final LongSupplier nanos;
    private Map<String, Long> earlier = Map.of();
    private Map<String, Long> since = new HashMap<>();
    private Duration again = PlanRunner.WITHOUT_CHANGE;

    Patience(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Records that a state holds in this pass, and returns whether it has held for {@link #SETTLED}. */
    boolean lasts(String state) {
        long now = nanos.getAsLong();
        boolean lasts = now - since.computeIfAbsent(state, key -> earlier.getOrDefault(key, now)) >= SETTLED.toNanos();
        again = lasts && !again.equals(SOON) ? SETTLED : SOON;
        return lasts;
    }

    /** Forgets the states that have ended. Returns when to look at the others again, because no informer reports them. */
    Duration endPass() {
        Duration next = again;
        earlier = since;
        since = new HashMap<>();
        again = PlanRunner.WITHOUT_CHANGE;
        return next;
    }
}
