package dev.quorumvip.agent.quorum.recovery;

import dev.quorumvip.agent.model.cluster.ClusterAddress;

/** What a {@link MemberSurvey} learns without readable datagrams. No method blocks, and {@code then} runs on the agent's loop. */
public interface SurveyProbes {
    /** Whether the agent at that address has recently sent datagrams with another cluster secret. */
    boolean hasOtherSecret(ClusterAddress member);

    /** Calls back if that cluster port accepts a TCP connection. The kernel also accepts for an agent that hangs. */
    void ifAccepts(ClusterAddress member, Runnable then);

    /** Calls back if that machine refuses a TCP connection to its cluster port: it is reachable, and runs no agent. */
    void ifRefuses(ClusterAddress member, Runnable then);

    /** Calls back if no interface of this machine has this node's cluster address. */
    void ifOwnAddressIsLost(Runnable then);
}
