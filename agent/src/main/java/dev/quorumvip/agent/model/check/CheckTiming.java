package dev.quorumvip.agent.model.check;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * When and where a check runs, how many results in a row change its state, and the effect of a failure.
 *
 * @param interval the time from the start of one run to the start of the next
 * @param timeout a run without an answer after this time has failed. For a network check it is at most the interval
 * @param failureThreshold after this many failures in a row, the check fails
 * @param successThreshold after this many successes in a row, the check passes
 * @param startDelay the waiting time before the first run
 * @param weight the change of a node's priority while the check fails there, which is negative; 0 if the node cannot
 *     hold the VIP then
 * @param nodes the names of the only nodes on which the check counts; empty for all
 * @param retryInterval the time from a failed run to the next, until the check fails; if empty, the interval applies
 * @param role whether the check stands for a role that only one node should have, such as a database's primary
 */
public record CheckTiming(
        Duration interval,
        Duration timeout,
        int failureThreshold,
        int successThreshold,
        Duration startDelay,
        int weight,
        List<String> nodes,
        Optional<Duration> retryInterval,
        boolean role) {

    public static final CheckTiming DEFAULT =
            new CheckTiming(Duration.ofSeconds(1), Duration.ofMillis(500), 3, 2, Duration.ZERO);

    /**
     * The default for checks that only ask the kernel. They are cheap and their answer is certain. The timeout is long,
     * because a late answer means that the agent is slow, not the application.
     */
    public static final CheckTiming KERNEL_DEFAULT =
            new CheckTiming(Duration.ofMillis(100), Duration.ofSeconds(10), 1, 2, Duration.ZERO);

    public CheckTiming {
        nodes = List.copyOf(nodes);
    }

    /** The timing of a check that counts on every node. */
    public CheckTiming(
            Duration interval,
            Duration timeout,
            int failureThreshold,
            int successThreshold,
            Duration startDelay,
            int weight) {
        this(
                interval,
                timeout,
                failureThreshold,
                successThreshold,
                startDelay,
                weight,
                List.of(),
                Optional.empty(),
                false);
    }

    /** The timing of a check that must pass. */
    public CheckTiming(
            Duration interval, Duration timeout, int failureThreshold, int successThreshold, Duration startDelay) {
        this(interval, timeout, failureThreshold, successThreshold, startDelay, 0);
    }
}
