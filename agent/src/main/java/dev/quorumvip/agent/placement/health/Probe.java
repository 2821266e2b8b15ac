package dev.quorumvip.agent.placement.health;

/** Runs one check, again and again but never twice at the same time. */
@FunctionalInterface
public interface Probe {
    /**
     * Runs the check once. Returns soon after the check's timeout at the latest.
     *
     * @return the result. An error is a failed result, not an exception
     * @throws InterruptedException if the thread was interrupted because nobody needs the result any more
     */
    ProbeResult run() throws InterruptedException;
}
