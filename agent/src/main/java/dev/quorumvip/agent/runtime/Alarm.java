package dev.quorumvip.agent.runtime;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Runs the same work on the agent's loop whenever its time has come. Call it only on the loop's thread. */
public final class Alarm {
    private final AgentLoop loop;
    private final Runnable ring;
    private AgentLoop.@Nullable Timer set;

    public Alarm(AgentLoop loop, Runnable work) {
        this.loop = loop;
        Runnable once = () -> {
            set = null;
            work.run();
        };
        this.ring = work instanceof LeaseWork ? (LeaseWork) once::run : once;
    }

    /** Runs the work after {@code delay}, or earlier if that was requested before. It runs once for both requests. */
    public void within(Duration delay) {
        if (set == null || delay.toNanos() < loop.until(set)) {
            after(delay);
        }
    }

    /** Runs the work after {@code delay}, and not at the time that was requested before. */
    public void after(Duration delay) {
        if (set != null) {
            loop.cancel(set);
        }
        set = loop.startTimer(delay, ring);
    }
}
