package dev.quorumvip.agent.quorum.nodes;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends this node's reports, and repeats them according to {@link ReportKind}. Must be used on the loop. */
public final class Reporter {
    /** A voter that may have missed a report gets it within this time. */
    private static final Duration SOON = Duration.ofSeconds(1);

    private final AgentLoop loop;
    private final Map<ReportKind, Repetition> reports = new EnumMap<>(ReportKind.class);
    private FeatureLevel level = FeatureLevel.FIRST;
    private long epoch;

    public Reporter(AgentLoop loop) {
        this.loop = loop;
    }

    /**
     * Replaces the report of this kind, unless its content is the same.
     *
     * @param send sends the report once
     */
    public void report(ReportKind kind, Object content, Runnable send) {
        Repetition repetition = reports.computeIfAbsent(kind, Repetition::new);
        if (!content.equals(repetition.content)) {
            repetition.content = content;
            repetition.send = send;
            repetition.pause = Duration.ZERO;
            repetition.run();
        }
    }

    /**
     * Call with each renewal. Resends the reports if the session or the feature level has changed: reports expire with their
     * session, and more voters may be able to read them at a new level.
     */
    public void renewing(long sessionEpoch, FeatureLevel known) {
        if (sessionEpoch != epoch || !known.equals(level)) {
            epoch = sessionEpoch;
            level = known;
            reports.values().forEach(repetition -> repetition.restartFrom(Duration.ZERO));
        }
    }

    /** Resends the reports soon, for a voter that is new, has restarted, or did not answer for a while. */
    public void repeat() {
        for (Repetition repetition : reports.values()) {
            if (repetition.pause.compareTo(SOON) > 0) {
                repetition.restartFrom(SOON.dividedBy(ReportKind.GROWTH));
            }
        }
    }

    private final class Repetition {
        private final ReportKind kind;
        private final Alarm next = new Alarm(loop, this::run);
        private @Nullable Object content;
        private Runnable send = () -> {};
        private Duration pause = Duration.ZERO;

        Repetition(ReportKind kind) {
            this.kind = kind;
        }

        void restartFrom(Duration lastPause) {
            pause = lastPause;
            next.after(Duration.ZERO);
        }

        void run() {
            pause = pause.isZero() ? ReportKind.FIRST_PAUSE : kind.pauseAfter(pause, level);
            next.after(pause);
            send.run();
        }
    }
}
