package dev.quorumvip.operator.quorum;

import dev.quorumvip.api.MembershipState;
import java.util.List;
import java.util.stream.Collectors;

/** Explains to users why the operator does not know the state of the agents' cluster. */
final class Explanation {
    /** The most agents that a text names. */
    private static final int NAMED = 5;

    private static final String NOT_RUNNING = "its container does not run; its log says why";

    private Explanation() {}

    static String of(Reach reach, List<AgentSight> agents) {
        return switch (reach) {
            case CONFIRMED -> "";
            case NO_AGENTS -> "there is no agent's Pod: does the DaemonSet select any node?";
            case UNFORMED ->
                "the agents are in no cluster yet: " + standings(agents)
                        + (agents.stream().allMatch(a -> a.trouble().isEmpty())
                                ? ""
                                : "; these do not answer: " + troubles(agents));
            case UNREACHABLE -> unreachable(agents);
            case NO_QUORUM ->
                "no majority of the voters answers the agents that can be reached. Start the missing nodes."
                        + " If they are gone for good, see 'Recover from a lost majority' in docs/KUBERNETES.md";
            case SPLIT ->
                "the agents are not one cluster, or not the one that the operator remembers: "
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
            return "the agents' Pods could not be listed yet";
        }
        return agents.stream().anyMatch(AgentSight::confirmed)
                ? "the operator is still reading the agents' state"
                : "no agent answers: " + troubles(agents);
    }

    private static String standings(List<AgentSight> agents) {
        return agents.stream()
                .flatMap(a -> a.state().map(state -> a.agent().node() + " " + word(state)).stream())
                .limit(NAMED)
                .collect(Collectors.joining(", "));
    }

    private static String word(MembershipState state) {
        return switch (state) {
            case UNFORMED -> "waits for an instruction";
            case FORMING -> "is founding one";
            case JOINING -> "asks to join one";
            case MEMBER -> "is in one";
            case REMOVED -> "was removed from one";
            case UNRECOGNISED -> "is in a state that this operator does not know";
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
