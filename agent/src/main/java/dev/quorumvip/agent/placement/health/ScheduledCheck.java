package dev.quorumvip.agent.placement.health;

import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.HealthCheck.ProbeOutcome;
import dev.quorumvip.api.CheckStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A check that this node runs regularly, and the VIPs that have it. */
final class ScheduledCheck {
    final HealthCheck check;

    final List<WatchedVip> vips = new ArrayList<>();

    private final CheckMachine machine;
    private final Optional<String> refusal;
    private final Moment begun;
    private String verdict;

    /** When the next run is due, by the monotonic clock. */
    long dueNanos;

    /** Counts how often it was scheduled, to recognise outdated alarms. */
    long turn;

    /** Whether it is due, but has to wait because too many others are running. */
    boolean waiting;

    /** Whether it became due during its previous run. The next run starts when that has ended. */
    boolean overdue;

    /** Whether no VIP has it any more. */
    boolean gone;

    private @Nullable String lastResult;
    private @Nullable Instant lastAt;
    private OptionalLong passedAtNanos = OptionalLong.empty();
    private long failingSinceNanos;
    private boolean timedOut;
    private long passed;
    private long failed;

    /** @param refusal why this node may not run it. The check then always fails */
    ScheduledCheck(HealthCheck check, Optional<String> refusal, Moment now) {
        this.check = check;
        this.machine = new CheckMachine(check.timing(), now);
        this.refusal = refusal;
        this.begun = now;
        this.failingSinceNanos = now.nanos();
        this.verdict = refusal.orElse("no result yet");
    }

    /** Whether this node may run it. */
    boolean runs() {
        return refusal.isEmpty();
    }

    /**
     * Counts a result.
     *
     * @return whether it changed the state
     */
    boolean take(ProbeResult result, Moment now) {
        lastResult = result.reason();
        lastAt = now.wall();
        timedOut = result.outcome() == ProbeOutcome.TIMED_OUT;
        if (result.passed()) {
            passed++;
            passedAtNanos = OptionalLong.of(now.nanos());
        } else {
            if (failed == 0 || passedAtNanos.isPresent()) {
                long began = now.nanos() - result.took().toNanos();
                failingSinceNanos = began - (began - passedAtNanos.orElse(began)) / 2;
            }
            passedAtNanos = OptionalLong.empty();
            failed++;
        }
        boolean changed = machine.step(result.passed(), now);
        if (changed) {
            verdict = result.reason() + (machine.inARow() > 1 ? ", " + machine.inARow() + " times in a row" : "");
        }
        return changed;
    }

    /** Replaces the reason of a timeout with the result of the late run, which says more. */
    void explain(ProbeResult late) {
        lastResult = late.reason();
    }

    CheckState state() {
        return runs() ? machine.state() : CheckState.FAILING;
    }

    /**
     * When the application probably stopped working: midway between the last run that passed and the start of the first that
     * failed. Meaningful only while the check fails.
     */
    long failingSinceNanos() {
        return failingSinceNanos;
    }

    /** Whether it is known to fail, and its next run will probably last until the timeout too. */
    boolean hangs() {
        return timedOut && state() == CheckState.FAILING;
    }

    boolean hasResult() {
        return machine.inARow() > 0;
    }

    /** Whether the last run failed, but the failure threshold has not been reached. */
    boolean retrying() {
        return machine.retrying();
    }

    boolean confirming() {
        return machine.confirming();
    }

    /** How soon to run it again, if it has a retry interval and that applies now. */
    Optional<Duration> retryAfter() {
        return check.timing().retryInterval().filter(interval -> machine.retrying());
    }

    String verdict() {
        return verdict;
    }

    CheckStatus report() {
        return new CheckStatus(
                check.name(),
                check.kind().name().toLowerCase(Locale.ROOT),
                state().name(),
                (runs() ? machine.since() : begun).wall(),
                lastResult,
                lastAt,
                passed,
                failed,
                check.isRole() ? Boolean.TRUE : null);
    }
}
