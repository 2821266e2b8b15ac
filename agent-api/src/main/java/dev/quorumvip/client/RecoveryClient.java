package dev.quorumvip.client;

import dev.quorumvip.api.Recovered;
import dev.quorumvip.api.RecoveryPlan;
import dev.quorumvip.api.RecoveryRequest;

/**
 * Recovers a cluster that has lost the majority of its voters for good. Each call takes about 1.5 s, in which the agent
 * asks the other members.
 */
public final class RecoveryClient {
    private static final String RECOVERY = "/v1/cluster/recovery";

    private final AgentClient agent;

    public RecoveryClient(AgentClient agent) {
        this.agent = agent;
    }

    /** What {@link #recover} would do. It changes nothing. */
    public RecoveryPlan plan() throws AgentCallException {
        return agent.get(RECOVERY, RecoveryPlan.class);
    }

    /**
     * Replaces the cluster with a new one, whose only member is this agent. The agent restarts in place after it has
     * answered. Repeating the call changes nothing. Its answer differs only if another machine's recovery has won since.
     *
     * @throws AgentCallException with the reason {@code MAJORITY_ANSWERS} if the cluster is not lost
     */
    public Recovered recover(String clusterId) throws AgentCallException {
        return agent.read(agent.post(RECOVERY, new RecoveryRequest(clusterId)), Recovered.class);
    }

    /** Makes an agent of a replaced cluster join the new one. The agent restarts in place after it has answered. */
    public Recovered rejoin() throws AgentCallException {
        return agent.read(agent.post("/v1/cluster/rejoin"), Recovered.class);
    }
}
