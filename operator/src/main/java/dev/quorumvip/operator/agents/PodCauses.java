package dev.quorumvip.operator.agents;

import dev.quorumvip.operator.runtime.Cause;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains why agent Pods are missing or do not run.
 *
 * @param namespace the DaemonSet's namespace
 * @param enforced the Pod Security level in that namespace's label
 * @param lastWarning the message of an object's newest warning Event
 */
record PodCauses(
        String namespace, Supplier<Optional<String>> enforced, Function<HasMetadata, Optional<String>> lastWarning) {
    static final String ENFORCE_LABEL = "pod-security.kubernetes.io/enforce";
    static final String BACK_OFF = "CrashLoopBackOff";

    private static final Set<String> NOT_PULLED =
            Set.of("ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName");

    /** The most nodes that a message names. */
    private static final int NAMED = 5;

    /** An Event's note has room for 1,024 characters, and must keep the advice. */
    private static final int QUOTED = 500;

    /** @param text continues "the agent's Pod " */
    private record Problem(Pod pod, String reason, String text) {}

    /** Why Pods are missing. */
    List<Cause> ofDaemonSets(List<DaemonSet> daemonSets, List<Pod> pods) {
        if (daemonSets.isEmpty() && pods.isEmpty()) {
            return List.of(Cause.warning(
                    "NoDaemonSet",
                    "the namespace " + namespace + " has no DaemonSet of agents. Install quorum-vip again"));
        }
        return daemonSets.stream().flatMap(set -> missing(set, pods).stream()).toList();
    }

    private Optional<Cause> missing(DaemonSet set, List<Pod> pods) {
        DaemonSetStatus status = Objects.requireNonNullElseGet(set.getStatus(), DaemonSetStatus::new);
        int desired = Objects.requireNonNullElse(status.getDesiredNumberScheduled(), 0);
        if (!pods.isEmpty() && desired <= Objects.requireNonNullElse(status.getCurrentNumberScheduled(), 0)) {
            return Optional.empty();
        }
        String name = set.getMetadata().getName();
        // A restart ends the DaemonSet controller's back-off, which grows to a quarter of an hour.
        String restart = "kubectl -n " + namespace + " rollout restart daemonset/" + name;
        String allow =
                "kubectl label --overwrite namespace " + namespace + " " + ENFORCE_LABEL + "=privileged && " + restart;
        Optional<String> level = enforced.get();
        if (level.isPresent() && !level.get().equals("privileged")) {
            return Optional.of(Cause.warning(
                    "PodSecurity",
                    "Pod Security refuses the agents' Pods, because the namespace " + namespace + " enforces the level "
                            + level.get() + ". To allow them, run: " + allow));
        }
        if (desired == 0 && status.getObservedGeneration() != null) {
            return Optional.of(Cause.warning(
                    "NoNodeSelected",
                    "the DaemonSet " + name + " selects no node. Correct the chart's agent.nodeSelector, "
                            + "agent.affinity or agent.tolerations"));
        }
        // Without the label, the cluster's default level applies.
        return lastWarning
                .apply(set)
                .map(refusal -> Cause.warning(
                        "AgentPodsRefused",
                        "the API server refuses the agents' Pods (" + quote(refusal) + "). "
                                + (level.isEmpty()
                                        ? "If that is Pod Security, run: " + allow
                                        : "Remove the cause, and then run: " + restart)));
    }

    /** Why Pods do not run: one cause for each kind of problem, with the details of its first Pod. */
    List<Cause> ofPods(List<Pod> pods) {
        Map<String, List<Problem>> byReason = pods.stream()
                .filter(pod -> pod.getStatus() != null && !pod.isMarkedForDeletion())
                .sorted(Comparator.comparing(PodCauses::node))
                .flatMap(pod -> problem(pod).stream())
                .collect(Collectors.groupingBy(Problem::reason, TreeMap::new, Collectors.toList()));
        return byReason.values().stream().map(PodCauses::cause).toList();
    }

    private static Cause cause(List<Problem> problems) {
        String nodes =
                problems.stream().limit(NAMED).map(each -> node(each.pod())).collect(Collectors.joining(", "));
        return Cause.warning(
                problems.getFirst().reason(),
                "on " + (problems.size() == 1 ? "node " : "nodes ") + nodes
                        + (problems.size() > NAMED ? " and others" : "") + ", the agent's Pod "
                        + problems.getFirst().text());
    }

    private Optional<Problem> problem(Pod pod) {
        if ("Failed".equals(pod.getStatus().getPhase())) {
            return Optional.of(notStarted(pod, String.valueOf(pod.getStatus().getMessage())));
        }
        return unschedulable(pod)
                .or(() -> containers(pod)
                        .flatMap(container -> problem(pod, container).stream())
                        .findFirst())
                .or(() -> isBeingCreated(pod)
                        ? lastWarning.apply(pod).map(warning -> notStarted(pod, warning))
                        : Optional.empty());
    }

    private static Optional<Problem> unschedulable(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .filter(each -> "PodScheduled".equals(each.getType()) && "False".equals(each.getStatus()))
                .findFirst()
                .map(each -> new Problem(
                        pod,
                        "AgentUnschedulable",
                        "cannot be scheduled (" + quote(String.valueOf(each.getMessage()))
                                + "). Free the node's ports or resources, or change the chart's agent.clusterPort, "
                                + "agent.restPort or agent.resources"));
    }

    private static Optional<Problem> problem(Pod pod, ContainerStatus container) {
        Optional<ContainerState> state = Optional.ofNullable(container.getState());
        Optional<ContainerStateWaiting> waiting = state.map(ContainerState::getWaiting);
        String reason = waiting.map(ContainerStateWaiting::getReason).orElse("");
        if (NOT_PULLED.contains(reason)) {
            return Optional.of(new Problem(
                    pod,
                    "AgentImageNotPulled",
                    "cannot pull the image " + container.getImage() + ". Import the image on the node, or correct the "
                            + "chart's image.repository, image.tag or image.pullSecrets"));
        }
        return (reason.equals(BACK_OFF) ? Optional.ofNullable(container.getLastState()) : state)
                .map(ContainerState::getTerminated)
                .filter(end -> !Objects.equals(end.getExitCode(), 0))
                .map(end -> crashing(pod, container.getName(), end))
                .or(() -> waiting.map(ContainerStateWaiting::getMessage).map(message -> notStarted(pod, message)));
    }

    private static Problem crashing(Pod pod, String container, ContainerStateTerminated end) {
        boolean outOfMemory = "OOMKilled".equals(end.getReason());
        String lastLine = Stream.ofNullable(end.getMessage())
                .flatMap(String::lines)
                .filter(line -> !line.isBlank())
                .reduce((_, last) -> last)
                .map(line -> " (" + quote(line) + ")")
                .orElse("");
        return new Problem(
                pod,
                "AgentCrashing",
                outOfMemory
                        ? "runs out of memory. Raise the memory limit in the chart's agent.resources"
                        : "fails with exit code " + end.getExitCode() + lastLine + ". For its log, run: "
                                + kubectl(pod, "logs") + " -c " + container);
    }

    private static Problem notStarted(Pod pod, String why) {
        return new Problem(
                pod,
                "AgentNotStarted",
                "does not start (" + quote(why) + "). For details, run: " + kubectl(pod, "describe pod"));
    }

    /** Only Events say why a volume cannot be mounted. Once a container has started, they are out of date. */
    private static boolean isBeingCreated(Pod pod) {
        return "Pending".equals(pod.getStatus().getPhase())
                && containers(pod)
                        .map(ContainerStatus::getState)
                        .allMatch(state -> state == null || state.getWaiting() != null);
    }

    static Stream<ContainerStatus> containers(Pod pod) {
        return Stream.concat(
                pod.getStatus().getInitContainerStatuses().stream(), pod.getStatus().getContainerStatuses().stream());
    }

    /** Until a DaemonSet's Pod is scheduled, only its affinity names its node. */
    private static String node(Pod pod) {
        return Optional.ofNullable(pod.getSpec().getNodeName())
                .or(() -> Stream.ofNullable(pod.getSpec().getAffinity())
                        .flatMap(affinity -> Stream.ofNullable(affinity.getNodeAffinity()))
                        .flatMap(nodes -> Stream.ofNullable(nodes.getRequiredDuringSchedulingIgnoredDuringExecution()))
                        .flatMap(required -> required.getNodeSelectorTerms().stream())
                        .flatMap(term -> term.getMatchFields().stream())
                        .flatMap(field -> field.getValues().stream())
                        .findFirst())
                .orElse("(none)");
    }

    private static String kubectl(Pod pod, String command) {
        return "kubectl -n " + pod.getMetadata().getNamespace() + " " + command + " "
                + pod.getMetadata().getName();
    }

    private static String quote(String text) {
        String line = text.strip().replace('\n', ' ');
        return line.length() <= QUOTED ? line : line.substring(0, QUOTED) + "…";
    }
}
