package dev.quorumvip.agent.serving;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** The port for running a user's program. */
@FunctionalInterface
public interface ProgramRunner {
    /**
     * Runs the program to its end. It is killed at the timeout, or when the thread is interrupted.
     *
     * @throws IOException if it cannot be started
     */
    Ended run(List<String> command, Map<String, String> environment, Duration timeout)
            throws IOException, InterruptedException;

    /**
     * How a program ended.
     *
     * @param status empty if it was killed at the timeout
     * @param reason the same in words, with the start of its output
     */
    record Ended(OptionalInt status, String reason) {}
}
