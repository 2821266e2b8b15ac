package dev.quorumvip.agent.quorum.nodes;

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
        Repetition repetition = reports.computeIfAbsent(kind, any -> new Repetition());
        if (!content.equals(repetition.content)) {
            repetition.content = content;
            repetition.send = send;
            repetition.pause = Duration.ZERO;
            repetition.run();
        }
    }

    /** Call with each renewal. Resends the reports in a new session, because they expire with their session. */
    public void renewing(long sessionEpoch) {
        if (sessionEpoch != epoch) {
            epoch = sessionEpoch;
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
        private final Alarm next = new Alarm(loop, this::run);
        private @Nullable Object content;
        private Runnable send = () -> {};
        private Duration pause = Duration.ZERO;

        void restartFrom(Duration lastPause) {
            pause = lastPause;
            next.after(Duration.ZERO);
        }

        void run() {
            pause = pause.isZero() ? ReportKind.FIRST_PAUSE : ReportKind.pauseAfter(pause);
            next.after(pause);
            send.run();
        }
    }
}
