package dev.quorumvip.operator.members;

import dev.quorumvip.api.MemberLabels;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.operator.agents.AgentPod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Plans the steps that synchronize members with their nodes.
 *
 * <p>A member that has been given its node's labels has {@link #NODE_LABEL}. Members that never had a node in this
 * Kubernetes cluster, such as standalone machines, are ignored. The agents decide who votes. This planner removes at
 * most one member at a time.
 *
 * <ul>
 *   <li>A node's member gets the node's labels and {@link #NODE_LABEL}. {@link #RESERVED} labels are never copied.
 *   <li>If a node is cordoned, its member is labelled so, and the agents move its vote to a spare.
 *   <li>If a node is leaving (cordoned with a drain annotation, being deleted or shutting down), its member is drained.
 *       Afterwards the member is undrained, unless a user had drained it.
 *   <li>If the node of a live member is deleted, the member is drained immediately. It hands over its VIPs, and gives
 *       up its vote no later than when its agent stops.
 *   <li>A dead member is removed if its node has been gone for {@link #NODE_GONE}, or has had no agent for
 *       {@link #AGENT_GONE}.
 * </ul>
 */
public final class NodeMembershipPlanner {
    /** Marks a member that has had a Kubernetes node. */
    public static final String NODE_LABEL = MemberLabels.NODE;

    /** Marks a member that was drained because its node was leaving, and not by a user. */
    public static final String DRAIN_LABEL = MemberLabels.DRAINED_WITH_NODE;

    /** How long a Node must be missing. A node that registers again is briefly absent. */
    public static final Duration NODE_GONE = Duration.ofSeconds(10);

    /** How long a node must lack an agent Pod. An update replaces the Pod within a minute or two. */
    static final Duration AGENT_GONE = Duration.ofMinutes(5);

    /** Agents accept 128 labels, of which the operator uses two. */
    static final int LABELS_MAX = 126;

    /** The labels that decide who votes. A kubelet may set them on its own Node, so they are derived instead. */
    private static final Set<String> RESERVED = Set.of(
            NODE_LABEL,
            DRAIN_LABEL,
            MemberLabels.CORDONED,
            MemberLabels.CONTROL_PLANE,
            MemberLabels.WITNESS,
            ControlPlaneMembers.STATIC_POD);

    private final Map<String, Long> withoutNode = new HashMap<>();
    private final Map<String, Long> withoutAgent = new HashMap<>();

    /**
     * The next steps.
     *
     * @param members the cluster's members, as confirmed by a majority
     * @param nodes every Kubernetes node
     * @param agents every agent that has a Pod
     * @param asked the names of labels in use, which take priority if a node has too many labels
     * @param now the time by a monotonic clock, in ns
     */
    public List<MemberStep> next(
            Collection<MemberStatus> members,
            Collection<ObservedNode> nodes,
            Collection<AgentPod> agents,
            Set<String> asked,
            long now) {
        Map<String, ObservedNode> byName = nodes.stream().collect(Collectors.toMap(ObservedNode::name, n -> n));
        Set<String> withPod = agents.stream().map(AgentPod::node).collect(Collectors.toSet());
        ControlPlaneMembers controlPlane = new ControlPlaneMembers(members, agents);
        List<MemberStep> steps = new ArrayList<>();
        for (MemberStatus member : members) {
            Optional.ofNullable(byName.get(member.name()))
                    .filter(node -> marked(member) || (withPod.contains(member.name()) && controlPlane.knows(member)))
                    .ifPresent(node -> inStep(member, node, asked, derived(member, controlPlane, node, asked), steps));
        }
        // If no member has a node, they have probably not registered yet, and there is nobody to hand over to.
        if (members.stream().anyMatch(member -> isLive(member) && byName.containsKey(member.name()))) {
            members.stream()
                    .filter(member -> marked(member) && isLive(member) && !member.drained())
                    .filter(member -> !byName.containsKey(member.name()))
                    .forEach(member -> drainDeleted(member, steps));
        }
        members.stream()
                .filter(NodeMembershipPlanner::marked)
                .flatMap(member ->
                        gone(member, byName.containsKey(member.name()), withPod.contains(member.name()), now).stream())
                .findFirst()
                .ifPresent(steps::add);
        Set<String> names = members.stream().map(MemberStatus::name).collect(Collectors.toSet());
        withoutNode.keySet().retainAll(names);
        withoutAgent.keySet().retainAll(names);
        return steps;
    }

    /**
     * The labels that a member has even if its node does not. It keeps those of conditions, or a control plane's VIP could lose its
     * holder while Kubernetes lacks the VirtualIP with the conditions.
     */
    private static Map<String, String> derived(
            MemberStatus member, ControlPlaneMembers controlPlane, ObservedNode node, Set<String> asked) {
        Map<String, String> derived = new TreeMap<>(member.labels());
        derived.keySet()
                .removeIf(name -> !NodeConditions.isLabel(name)
                        || !asked.contains(name)
                        || node.labels().containsKey(name));
        derived.putAll(controlPlane.labels(member, node));
        if (node.cordoned()) {
            derived.put(MemberLabels.CORDONED, "true");
        }
        return derived;
    }

    /** Whether a static Pod removes the member once its Node is deleted. A worker's agent must have stopped. */
    public static boolean goesWithItsNode(MemberStatus member) {
        return isControlPlane(member) || (marked(member) && !isLive(member));
    }

    /** Whether the member belongs to a control plane. */
    public static boolean isControlPlane(MemberStatus member) {
        return MemberLabels.isSet(member.labels(), MemberLabels.CONTROL_PLANE);
    }

    private static void inStep(
            MemberStatus member,
            ObservedNode node,
            Set<String> asked,
            Map<String, String> derived,
            List<MemberStep> steps) {
        boolean ours = member.labels().containsKey(DRAIN_LABEL);
        boolean drain = node.leaving().isPresent();
        List<String> names = node.labels().keySet().stream()
                .filter(name -> !RESERVED.contains(name))
                .sorted(Comparator.comparing((String name) -> !asked.contains(name))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        int kept = Math.min(names.size(), LABELS_MAX - derived.size());
        Map<String, String> wanted = wanted(node, names.subList(0, kept), drain && (ours || !member.drained()));
        wanted.putAll(derived);
        if (!wanted.equals(member.labels())) {
            steps.add(new MemberStep.Label(member.name(), wanted, names.subList(kept, names.size())));
        }
        if (drain && !member.drained()) {
            steps.add(new MemberStep.Drain(member.name(), node.leaving().get()));
        } else if (!drain && member.drained() && ours) {
            // Undrains before removing the label, which is the only record that the operator drained the member.
            steps.addFirst(new MemberStep.Undrain(member.name()));
        }
    }

    /** Drains instead of removing, because a drain can be undone: a restarted kubelet registers its node again. */
    private static void drainDeleted(MemberStatus member, List<MemberStep> steps) {
        if (!member.labels().containsKey(DRAIN_LABEL)) {
            Map<String, String> labels = new TreeMap<>(member.labels());
            labels.put(DRAIN_LABEL, "true");
            steps.add(new MemberStep.Label(member.name(), labels, List.of()));
        }
        steps.add(new MemberStep.Drain(member.name(), "the node was deleted"));
    }

    private static boolean isLive(MemberStatus member) {
        return Boolean.TRUE.equals(member.live());
    }

    private static Map<String, String> wanted(ObservedNode node, List<String> names, boolean drainedWithNode) {
        Map<String, String> wanted = new TreeMap<>();
        names.forEach(name -> wanted.put(name, String.valueOf(node.labels().get(name))));
        wanted.put(NODE_LABEL, "true");
        if (drainedWithNode) {
            wanted.put(DRAIN_LABEL, node.shutsDown() ? MemberLabels.SHUTDOWN : "true");
        }
        return wanted;
    }

    private static boolean marked(MemberStatus member) {
        return member.labels().containsKey(NODE_LABEL);
    }

    private Optional<MemberStep> gone(MemberStatus member, boolean hasNode, boolean hasAgent, long now) {
        long nodeSince = since(withoutNode, member.name(), hasNode, now);
        long agentSince = since(withoutAgent, member.name(), hasAgent, now);
        if (isLive(member)) {
            return Optional.empty();
        }
        if (!hasNode && nodeSince >= NODE_GONE.toNanos()) {
            return Optional.of(new MemberStep.Remove(member.name(), "the node was deleted"));
        }
        // A control-plane machine that has shut down has no Pod, but must keep its vote.
        if (!hasAgent && !isControlPlane(member) && agentSince >= AGENT_GONE.toNanos()) {
            return Optional.of(new MemberStep.Remove(member.name(), "the node no longer runs an agent"));
        }
        return Optional.empty();
    }

    private static long since(Map<String, Long> missing, String member, boolean there, long now) {
        if (there) {
            missing.remove(member);
            return 0;
        }
        return now - missing.computeIfAbsent(member, m -> now);
    }
}
