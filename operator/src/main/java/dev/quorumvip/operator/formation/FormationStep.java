package dev.quorumvip.operator.formation;

import dev.quorumvip.operator.agents.AgentPod;
import java.util.List;

/** The next step towards one cluster of all agents. */
public sealed interface FormationStep {
    /** Record the founders, before any of them is instructed. */
    record Decide(Founding founding) implements FormationStep {}

    /** Replace the record of a cluster that no longer exists with new founders. */
    record Replace(Founding lost, Founding founding) implements FormationStep {}

    /** Record the cluster that exists. */
    record Remember(Founding founding) implements FormationStep {}

    /** Instruct an agent to found a cluster with the other founders. */
    record Found(AgentPod agent, List<String> founders) implements FormationStep {
        public Found {
            founders = List.copyOf(founders);
        }
    }

    /** Instruct an agent to join through these members. */
    record Join(AgentPod agent, List<String> contacts) implements FormationStep {
        public Join {
            contacts = List.copyOf(contacts);
        }
    }

    /** Report an agent that needs a user's attention. */
    record Report(AgentPod agent, String why) implements FormationStep {}

    /**
     * Nothing can be done, and a user probably has to act.
     *
     * @param reason one word in CamelCase, for the Event
     */
    record Halt(String reason, String why) implements FormationStep {}

    /** Nothing can be done yet. */
    record Wait(String why) implements FormationStep {}
}
