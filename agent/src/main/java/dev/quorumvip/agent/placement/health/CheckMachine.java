package dev.quorumvip.agent.placement.health;

import dev.quorumvip.agent.model.check.CheckTiming;
import java.time.Duration;

/**
 * Computes the state of a check from its results. It starts as {@link CheckState#UNKNOWN}.
 *
 * <ul>
 *   <li>After consecutive successes reach the success threshold: {@link CheckState#PASSING}.
 *   <li>After consecutive failures reach the failure threshold: {@link CheckState#FAILING}.
 *   <li>Otherwise the state does not change.
 * </ul>
 *
 * <p>The thresholds also apply in {@code UNKNOWN}: a node does not get a VIP after one success of an application that is still
 * starting, and does not lose one after a single failure of a changed check. So that a healthy node need not wait long, a check
 * in {@code UNKNOWN} runs again {@link #CONFIRM_AFTER} after a success instead of after a full interval.
 */
public final class CheckMachine {
    /** Long enough that an application which is still starting probably fails in the second run. */
    public static final Duration CONFIRM_AFTER = Duration.ofMillis(200);

    private final int successThreshold;
    private final int failureThreshold;
    private CheckState state = CheckState.UNKNOWN;
    private Moment since;
    private boolean lastPassed;
    private int inARow;

    /** @param now when the check was added */
    public CheckMachine(CheckTiming timing, Moment now) {
        this.successThreshold = timing.successThreshold();
        this.failureThreshold = timing.failureThreshold();
        this.since = now;
    }

    /**
     * Counts one result.
     *
     * @return whether the state changed
     */
    public boolean step(boolean passed, Moment now) {
        // The counter must not overflow if a check always has the same result.
        inARow = passed == lastPassed ? Math.min(inARow + 1, Integer.MAX_VALUE - 1) : 1;
        lastPassed = passed;
        CheckState verdict = passed ? CheckState.PASSING : CheckState.FAILING;
        int threshold = passed ? successThreshold : failureThreshold;
        if (verdict == state || inARow < threshold) {
            return false;
        }
        state = verdict;
        since = now;
        return true;
    }

    public CheckState state() {
        return state;
    }

    /** When the state last changed. */
    public Moment since() {
        return since;
    }

    /** The number of consecutive results equal to the last one; 0 before the first run. */
    public int inARow() {
        return inARow;
    }

    /** Whether the next run should start after {@link #CONFIRM_AFTER} instead of a longer interval. */
    public boolean confirming() {
        return state == CheckState.UNKNOWN && lastPassed;
    }

    /** Whether the last run failed, but the failure threshold has not been reached. */
    public boolean retrying() {
        return state != CheckState.FAILING && inARow > 0 && !lastPassed;
    }
}
