package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.placement.health.Probe;
import dev.quorumvip.agent.placement.health.ProbeResult;
import java.io.IOException;
import java.time.Duration;

/** Runs a check that needs an answer from the network or the kernel, and turns errors and timeouts into results. */
record NetworkProbe(Attempt attempt, MonotonicClock clock, Duration timeout) implements Probe {
    /** What a type of check does in one run. */
    @FunctionalInterface
    interface Attempt {
        /**
         * Gets an answer before the deadline.
         *
         * @return the expected answer, as a text for users
         * @throws FailedCheckException if the answer is not the expected one
         * @throws IOException if there was no answer
         */
        String make(Deadline deadline) throws IOException, FailedCheckException, InterruptedException;
    }

    @Override
    public ProbeResult run() throws InterruptedException {
        Deadline deadline = new Deadline(clock, timeout);
        try {
            String answer = attempt.make(deadline);
            return deadline.hasPassed() ? late(deadline) : ProbeResult.passed(answer, deadline.passed());
        } catch (FailedCheckException e) {
            return ProbeResult.failed(String.valueOf(e.getMessage()), deadline.passed());
        } catch (IOException e) {
            // If a virtual thread is interrupted while it waits for a socket, the socket is closed.
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return deadline.hasPassed() ? late(deadline) : ProbeResult.failed(ProbeErrors.of(e), deadline.passed());
        }
    }

    private ProbeResult late(Deadline deadline) {
        return ProbeResult.timedOut(timeout, deadline.passed());
    }
}
