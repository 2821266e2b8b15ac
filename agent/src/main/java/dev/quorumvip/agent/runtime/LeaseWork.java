package dev.quorumvip.agent.runtime;

/**
 * Work that a lease or a vote depends on. The {@link AgentLoop} also runs it in the middle of other work that waits for the
 * kernel. It must then leave alone all state that the waiting work may be changing.
 */
@FunctionalInterface
public interface LeaseWork extends Runnable {}
