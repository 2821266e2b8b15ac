package dev.quorumvip.operator.quorum;

import dev.quorumvip.api.AdmissionStatus;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.operator.runtime.Cause;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains to users why the operator does not know the state of the agents' cluster. */
final class Explanation {
    /** The most agents that a text names. */
    private static final int NAMED = 5;

    private static final String NOT_RUNNING = "the agent's container is not running";

    private static final String NOT_QUERIED = "the agent has not been queried yet";

    private Explanation() {}

    static String of(Reach reach, List<AgentSight> agents) {
        return switch (reach) {
            case CONFIRMED -> "";
            case NO_AGENTS -> "there are no agent Pods";
            case UNFORMED -> "the agents have not formed a cluster yet: " + standings(agents) + troubles(agents);
            case UNREACHABLE -> unreachable(agents);
            case NO_QUORUM -> "the agents cannot reach a majority of the voters. Start the missing nodes";
            case SPLIT ->
                "the agents do not all belong to the cluster that the operator manages: "
                        + agents.stream()
                                .filter(a -> a.clusterId().isPresent())
                                .map(a -> "node " + a.agent().node() + " is in "
                                        + a.clusterId().get())
                                .limit(NAMED)
                                .collect(Collectors.joining(", "));
        };
    }

    /** The known causes, and those that joining agents report. */
    static List<Cause> causes(List<Cause> known, List<AgentSight> agents) {
        return Stream.concat(known.stream(), agents.stream().flatMap(agent -> notAdmitted(agent).stream()))
                .limit(NAMED)
                .toList();
    }

    private static Optional<Cause> notAdmitted(AgentSight sight) {
        String agent = "the agent on node " + sight.agent().node();
        Optional<AdmissionStatus> admission = sight.standing().map(ClusterStanding::admission);
        return admission
                .filter(status -> !status.otherSecret().isEmpty())
                .map(
                        status -> Cause.warning(
                                "OtherClusterSecret",
                                agent + " cannot join, because " + String.join(", ", status.otherSecret())
                                        + " use another cluster secret. Restart the agents that started before the Secret changed"))
                .or(() -> admission
                        .map(AdmissionStatus::lastAnswer)
                        .map(answer -> Cause.note(agent + " has not been admitted yet: " + answer)));
    }

    private static String unreachable(List<AgentSight> agents) {
        if (agents.isEmpty()) {
            return "the agent Pods have not been listed yet";
        }
        if (agents.stream().allMatch(a -> a.isUnasked() && a.agent().running())) {
            return "no agent has been queried yet";
        }
        return agents.stream().anyMatch(AgentSight::confirmed)
                ? "the operator is still reading the agents' state"
                : "no agent is reachable" + troubles(agents) + firewall(agents);
    }

    private static String firewall(List<AgentSight> agents) {
        return agents.stream()
                .filter(a -> a.agent().running() && a.trouble().isPresent())
                .findFirst()
                .map(a -> ". Check that no firewall or NetworkPolicy blocks port "
                        + a.agent().restPort())
                .orElse("");
    }

    private static String standings(List<AgentSight> agents) {
        return agents.stream()
                .flatMap(a -> a.state().map(state -> "node " + a.agent().node() + " " + word(state)).stream())
                .limit(NAMED)
                .collect(Collectors.joining(", "));
    }

    private static String word(MembershipState state) {
        return switch (state) {
            case UNFORMED -> "is in no cluster";
            case FORMING -> "is founding a cluster";
            case JOINING -> "is joining a cluster";
            case MEMBER -> "is a member";
            case REMOVED -> "was removed from its cluster";
            case UNRECOGNISED -> "is in an unknown state";
        };
    }

    /** Sentences to append, one for each cause. Empty if all agents answer. */
    private static String troubles(List<AgentSight> agents) {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        agents.stream()
                .filter(a -> a.standing().isEmpty())
                .limit(NAMED)
                .forEach(a -> nodes.computeIfAbsent(trouble(a), why -> new ArrayList<>())
                        .add(a.agent().node()));
        return nodes.entrySet().stream()
                .map(e -> ". The operator has no status from " + (e.getValue().size() == 1 ? "node " : "nodes ")
                        + String.join(", ", e.getValue()) + " (" + e.getKey() + ")")
                .collect(Collectors.joining());
    }

    private static String trouble(AgentSight sight) {
        return sight.agent().running() ? sight.trouble().orElse(NOT_QUERIED) : NOT_RUNNING;
    }
}
