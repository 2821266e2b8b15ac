package dev.quorumvip.agent.quorum.nodes;

import java.time.Duration;

/**
 * The kinds of report that a node sends besides its renewals, and the rule that they share (docs/adr/0014-node-table-and-rehearsals.md).
 *
 * <p>A report is sent when it changes, and repeated at growing intervals, as in Trickle (RFC 6206). It is valid until the
 * sender's session ends or {@link #LIFETIME} has passed. Without a valid report, the state is unknown.
 */
public enum ReportKind {
    ABILITIES,
    SEGMENTS,
    PORTS,
    STRAYS,
    PROOFS,
    FINDINGS;

    /** Long enough to tolerate the loss of three consecutive repetitions. */
    public static final Duration LIFETIME = Duration.ofSeconds(35);

    static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    static final int GROWTH = 3;
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(8);

    /** The pause that follows one of this length. */
    static Duration pauseAfter(Duration pause) {
        return Duration.ofNanos(Math.min(GROWTH * pause.toNanos(), LONGEST_PAUSE.toNanos()));
    }
}
