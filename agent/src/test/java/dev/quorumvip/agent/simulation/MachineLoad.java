package dev.quorumvip.agent.simulation;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/** What one machine's agent has had to do. */
final class MachineLoad {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** Sent and received. */
    long datagrams;

    /** Of answers to the queries of spares. */
    long answerBytes;

    long cpuNanos;
    long longestStepNanos;

    /** Runs one step of the agent, and adds its CPU time. */
    void measure(Runnable step) {
        long before = THREADS.getCurrentThreadCpuTime();
        step.run();
        long took = THREADS.getCurrentThreadCpuTime() - before;
        cpuNanos += took;
        longestStepNanos = Math.max(longestStepNanos, took);
    }
}
