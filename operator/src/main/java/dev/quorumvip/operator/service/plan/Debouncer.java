package dev.quorumvip.operator.service.plan;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Distinguishes lasting states from transient ones. A state lasts while each pass asks about it. */
public final class Debouncer {
    /** Longer than a failover, a rollout's handover or the first health check results take. */
    static final Duration SETTLED = Duration.ofSeconds(5);

    /** The interval between passes while nothing changes. Lasting warnings are repeated in them. */
    public static final Duration IDLE = Duration.ofMinutes(1);

    private static final Duration SOON = Duration.ofSeconds(1);

    private final LongSupplier nanos;
    private Map<String, Long> earlier = Map.of();
    private Map<String, Long> since = new HashMap<>();
    private Duration again = IDLE;

    public Debouncer(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Records that a state holds in this pass, and returns whether it has held for {@link #SETTLED}. */
    public boolean lasts(String state) {
        long now = nanos.getAsLong();
        boolean lasts = now - since.computeIfAbsent(state, key -> earlier.getOrDefault(key, now)) >= SETTLED.toNanos();
        again = lasts && !again.equals(SOON) ? SETTLED : SOON;
        return lasts;
    }

    /** Forgets the states that have ended. Returns when to look at the others again, because no informer reports them. */
    public Duration endPass() {
        Duration next = again;
        earlier = since;
        since = new HashMap<>();
        again = IDLE;
        return next;
    }
}
