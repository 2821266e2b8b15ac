package dev.quorumvip.operator.agents;

import java.util.List;
import java.util.Set;

/** Which agents there are. */
public interface AgentPods {
    /** Every agent that has a Pod on a node with an address, by node. */
    List<AgentPod> list();

    /** The nodes whose agent has failed several times, and waits for its next start. */
    Set<String> crashing();

    /** Whether the list has been read at all; before that an empty one means nothing. */
    boolean known();

    /** Has {@code told} run whenever that list may have changed; on a thread of somebody else's, so it must be quick. */
    void onChange(Runnable told);
}
