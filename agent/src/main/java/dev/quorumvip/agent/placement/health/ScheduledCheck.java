package dev.quorumvip.agent.placement.health;

import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.api.CheckStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
    private long passed;
    private long failed;

    /** @param refusal why this node may not run it. The check then always fails */
    ScheduledCheck(HealthCheck check, Optional<String> refusal, Moment now) {
        this.check = check;
        this.machine = new CheckMachine(check.timing(), now);
        this.refusal = refusal;
        this.begun = now;
        this.verdict = refusal.orElse("no verdict yet");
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
        if (result.passed()) {
            passed++;
        } else {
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

    boolean confirming() {
        return machine.confirming();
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
                failed);
    }
}
