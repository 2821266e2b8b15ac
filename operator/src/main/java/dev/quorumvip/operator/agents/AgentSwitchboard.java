package dev.quorumvip.operator.agents;

import java.util.Collection;

/** Provides clients for agents. */
public interface AgentSwitchboard {
    /** The client for that Pod's agent. It sends nothing until it is called. */
    AgentApi to(AgentPod agent);

    /** Discards the clients of agents that no longer have a Pod. */
    void forgetAllBut(Collection<AgentPod> agents);
}
