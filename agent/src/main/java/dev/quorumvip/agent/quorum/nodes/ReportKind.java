package dev.quorumvip.agent.quorum.nodes;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import java.time.Duration;
import java.util.Optional;

/**
 * The kinds of report that a node sends besides its renewals, and the rule that they share (docs/adr/0053-the-node-table.md).
 *
 * <p>A report is sent when it changes, and repeated at growing intervals, as in Trickle (RFC 6206). It is valid until the
 * sender's session ends or {@link #LIFETIME} has passed. Without a valid report, the state is unknown.
 */
public enum ReportKind {
    ABILITIES,
    /** Voters of 0.3.0 expect one in each round of the roll call. */
    SEGMENTS(Duration.ofMillis(400), Duration.ofMillis(1300)),
    /** Voters of 0.3.0 expect one every second. */
    PORTS(Duration.ofSeconds(1), Duration.ofSeconds(5)),
    STRAYS,
    PROOFS,
    FINDINGS;

    /** Long enough to tolerate the loss of three consecutive repetitions. */
    public static final Duration LIFETIME = Duration.ofSeconds(35);

    static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    static final int GROWTH = 3;
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(8);

    /** The timing below feature level 4. */
    @SuppressWarnings("ImmutableEnumChecker") // the checker does not know Optional
    private final Optional<Pace> older;

    private record Pace(Duration longestPause, Duration lifetime) {}

    ReportKind() {
        this.older = Optional.empty();
    }

    ReportKind(Duration longestPause, Duration lifetime) {
        this.older = Optional.of(new Pace(longestPause, lifetime));
    }

    /** The pause that follows one of this length. */
    Duration pauseAfter(Duration pause, FeatureLevel level) {
        Duration longest = olderPace(level).map(Pace::longestPause).orElse(LONGEST_PAUSE);
        return Duration.ofNanos(Math.min(GROWTH * pause.toNanos(), longest.toNanos()));
    }

    boolean isValid(long ageNanos, FeatureLevel level) {
        return ageNanos < olderPace(level).map(Pace::lifetime).orElse(LIFETIME).toNanos();
    }

    private Optional<Pace> olderPace(FeatureLevel level) {
        return level.covers(FeatureLevel.FOURTH) ? Optional.empty() : older;
    }
}
