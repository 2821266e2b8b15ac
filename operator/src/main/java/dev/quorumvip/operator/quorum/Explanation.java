package dev.quorumvip.operator.quorum;

import dev.quorumvip.api.MembershipState;
import java.util.List;
import java.util.stream.Collectors;

/** Explains to users why the operator does not know the state of the agents' cluster. */
final class Explanation {
    /** The most agents that a text names. */
    private static final int NAMED = 5;

    private static final String NOT_RUNNING = "the agent's container is not running (see its log)";

    private Explanation() {}

    static String of(Reach reach, List<AgentSight> agents) {
        return switch (reach) {
            case CONFIRMED -> "";
            case NO_AGENTS -> "there are no agent Pods. Check that the DaemonSet selects at least one node";
            case UNFORMED ->
                "the agents have not formed a cluster yet: " + standings(agents)
                        + (agents.stream().allMatch(a -> a.trouble().isEmpty())
                                ? ""
                                : ". Unreachable agents: " + troubles(agents));
            case UNREACHABLE -> unreachable(agents);
            case NO_QUORUM ->
                "the agents cannot reach a majority of the voters. Start the missing nodes. If those nodes are"
                        + " permanently lost, see 'Recover from a lost majority' in docs/KUBERNETES.md";
            case SPLIT ->
                "the agents do not all belong to the cluster that the operator manages: "
                        + agents.stream()
                                .filter(a -> a.clusterId().isPresent())
                                .map(a -> a.agent().node() + " in "
                                        + a.clusterId().get())
                                .limit(NAMED)
                                .collect(Collectors.joining(", "));
        };
    }

    private static String unreachable(List<AgentSight> agents) {
        if (agents.isEmpty()) {
            return "the agent Pods have not been listed yet";
        }
        return agents.stream().anyMatch(AgentSight::confirmed)
                ? "the operator is still reading the agents' state"
                : "no agent is reachable: " + troubles(agents);
    }

    private static String standings(List<AgentSight> agents) {
        return agents.stream()
                .flatMap(a -> a.state().map(state -> a.agent().node() + " " + word(state)).stream())
                .limit(NAMED)
                .collect(Collectors.joining(", "));
    }

    private static String word(MembershipState state) {
        return switch (state) {
            case UNFORMED -> "is waiting for the operator";
            case FORMING -> "is founding a cluster";
            case JOINING -> "is joining a cluster";
            case MEMBER -> "is a member";
            case REMOVED -> "was removed from its cluster";
            case UNRECOGNISED -> "is in an unknown state";
        };
    }

    private static String troubles(List<AgentSight> agents) {
        return agents.stream()
                .filter(a -> a.trouble().isPresent())
                .map(a -> a.agent().node() + ": "
                        + (a.agent().running() ? a.trouble().get() : NOT_RUNNING))
                .limit(NAMED)
                .collect(Collectors.joining("; "));
    }
}
