package dev.quorumvip.bench.report;

import dev.quorumvip.bench.watch.WatchResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * One line of raw results.
 *
 * @param round counted from 1
 * @param at when it happened
 * @param event what happened, in a few words; the results of one event are summed up together
 * @param system the contender's label
 * @param target the node it befell
 * @param successor who answered at the mishap's end
 * @param statusRight how long after something was back status named the holder; empty where nothing was away, or where
 *     the holder is who it was
 * @param reported the outage that the system itself reported; empty if it reported none
 */
public record Measured(
        int round,
        Instant at,
        String fault,
        String event,
        String system,
        boolean ours,
        String target,
        String successor,
        WatchResult sight,
        Optional<Duration> statusRight,
        Optional<Duration> reported) {

    public Measured withReported(Optional<Duration> outage) {
        return new Measured(round, at, fault, event, system, ours, target, successor, sight, statusRight, outage);
    }

    /** Whether it is as quorum-vip promises: never two, and served in the end. */
    public boolean sound() {
        return sight.doubleAnswers() == 0 && sight.servedOutOfTurn() == 0 && sight.servedAtEnd();
    }
}
