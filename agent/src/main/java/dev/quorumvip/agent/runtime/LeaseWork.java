package dev.quorumvip.agent.runtime;

/**
 * A task that a lease or a vote depends on. The {@link AgentLoop} also runs it while another task is blocked in a kernel call. It
 * must then not touch any state that the blocked task may be changing. {@code ArchitectureTest} follows the calls of every
 * lambda of this type.
 */
@FunctionalInterface
public interface LeaseWork extends Runnable {}
