package dev.quorumvip.operator.members;

import dev.quorumvip.api.MemberLabels;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.operator.agents.AgentPod;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which members belong to the control plane, and may therefore vote.
 *
 * <p>If any member is a static Pod, the static Pods are the control plane, and no label of a Node counts: a kubelet may label its
 * own Node. Otherwise, as with k3s, a member belongs to it for as long as its Node has {@link MemberLabels#CONTROL_PLANE} with the
 * value {@code true}.
 */
final class ControlPlaneMembers {
    /** Marks the Node and the member of a static Pod. The member's mark outlasts the mirror Pod, which is sometimes missing. */
    static final String STATIC_POD = "quorumvip.io/static-pod";

    private final Set<String> withMirrorPod;
    private final Set<String> runningDaemonSetPod;
    private final boolean hasStaticPods;

    ControlPlaneMembers(Collection<MemberStatus> members, Collection<AgentPod> agents) {
        this.withMirrorPod = nodesOf(agents, AgentPod::staticPod);
        this.runningDaemonSetPod = nodesOf(agents, agent -> !agent.staticPod() && agent.running());
        this.hasStaticPods = members.stream().anyMatch(this::isStaticPod);
    }

    private static Set<String> nodesOf(Collection<AgentPod> agents, Predicate<AgentPod> which) {
        return agents.stream().filter(which).map(AgentPod::node).collect(Collectors.toSet());
    }

    /**
     * Whether a new member is known to be the agent of its Node's Pod. The DaemonSet may create a Pod that cannot run, beside a
     * witness or beside a static Pod that has no mirror yet. Those keep the labels of their configuration.
     */
    boolean knows(MemberStatus member) {
        return !MemberLabels.isWitness(member.labels())
                && (!NodeMembershipPlanner.isControlPlane(member)
                        || withMirrorPod.contains(member.name())
                        || runningDaemonSetPod.contains(member.name()));
    }

    /** The labels that mark the member as one of the control plane; none for a worker. */
    Map<String, String> labels(MemberStatus member, ObservedNode node) {
        if (isStaticPod(member)) {
            return Map.of(MemberLabels.CONTROL_PLANE, "true", STATIC_POD, "true");
        }
        return !hasStaticPods && MemberLabels.isSet(node.labels(), MemberLabels.CONTROL_PLANE)
                ? Map.of(MemberLabels.CONTROL_PLANE, "true")
                : Map.of();
    }

    private boolean isStaticPod(MemberStatus member) {
        return withMirrorPod.contains(member.name())
                || (MemberLabels.isSet(member.labels(), STATIC_POD)
                        && NodeMembershipPlanner.isControlPlane(member)
                        && !runningDaemonSetPod.contains(member.name()));
    }
}
