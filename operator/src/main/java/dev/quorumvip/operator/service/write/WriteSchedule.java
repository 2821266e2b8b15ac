package dev.quorumvip.operator.service.write;

import dev.quorumvip.retry.Backoff;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * What was done lately for each Service and pool, so that the very same is not done again at once. If it was done, somebody
 * undoes it, with whom we do not race. If it failed, it is tried later and later. Each has pauses of its own: one for which
 * nothing works does not slow the others.
 */
final class WriteSchedule {
    static final Duration PAUSE = Duration.ofSeconds(1);
    static final Duration PAUSE_MAX = Duration.ofSeconds(30);

    /**
     * What was done for whom.
     *
     * @param version of the object for which it failed: when that is changed, it may work; empty if it was done
     * @param at by a monotonic clock, in ns
     */
    private record Attempt(Object what, String version, boolean failed, Duration pause, long at) {}

    private final Map<String, Attempt> last = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    WriteSchedule(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** For how long this is not to be done yet; zero if it may be done now. */
    Duration pause(String whose, Object what, String version) {
        return of(whose, what)
                .map(attempt -> (attempt.version().equals(version) ? attempt.pause() : PAUSE).minus(since(attempt)))
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
    }

    /** Whether what was done last failed. */
    boolean isFailing(String whose) {
        Attempt attempt = last.get(whose);
        return attempt != null && attempt.failed();
    }

    void succeeded(String whose, Object what) {
        last.put(whose, new Attempt(what, "", false, PAUSE, nanos.getAsLong()));
    }

    /** Answers with the pause that is to be made now. */
    Duration failed(String whose, Object what, String version) {
        Duration previous = of(whose, what)
                .filter(attempt -> attempt.failed() && attempt.version().equals(version))
                .map(Attempt::pause)
                .orElse(Duration.ZERO);
        Duration pause = new Backoff(PAUSE, PAUSE_MAX).after(previous);
        last.put(whose, new Attempt(what, version, true, pause, nanos.getAsLong()));
        return pause;
    }

    /** Forgets what was not tried again when it could have been: it is not wanted any more. */
    void forgetOld() {
        last.values().removeIf(attempt -> since(attempt).compareTo(PAUSE_MAX.multipliedBy(2)) > 0);
    }

    private Optional<Attempt> of(String whose, Object what) {
        return Optional.ofNullable(last.get(whose))
                .filter(attempt -> attempt.what().equals(what));
    }

    private Duration since(Attempt attempt) {
        return Duration.ofNanos(nanos.getAsLong() - attempt.at());
    }
}
