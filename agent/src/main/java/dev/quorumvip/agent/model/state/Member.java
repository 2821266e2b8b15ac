package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.api.MemberLabels;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A node that belongs to the cluster.
 *
 * @param labels its labels, by which VIPs select nodes
 * @param labelled whether the labels were set by REST or the operator, so that those in its own configuration do not
 *     count
 * @param macs the MAC addresses of its interfaces, by which others recognise it on the network
 * @param leaving its removal has begun
 * @param drained whether it gives its VIPs away and gets no new ones
 * @param lastEpoch the epoch of its newest session; 0 if it never had one
 * @param open whether that session is open
 */
public record Member(
        NodeId id,
        String name,
        ClusterAddress address,
        SortedMap<String, String> labels,
        boolean labelled,
        List<MacAddress> macs,
        boolean leaving,
        boolean drained,
        long lastEpoch,
        boolean open) {

    public Member {
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        macs = List.copyOf(macs);
    }

    /** A member that has just joined. */
    static Member joined(NodeId id, String name, ClusterAddress address) {
        return new Member(id, name, address, new TreeMap<>(), false, List.of(), false, false, 0, false);
    }

    /** The open session, if there is one. */
    public Optional<SessionId> session() {
        return open ? Optional.of(new SessionId(id, lastEpoch)) : Optional.empty();
    }

    /** Whether it runs on a machine of a Kubernetes control plane. */
    public boolean ofControlPlane() {
        return MemberLabels.isSet(labels, MemberLabels.CONTROL_PLANE);
    }

    /** Whether {@code other} is a new name for it that it can have now. */
    public boolean canBeCalled(String other, ClusterState state) {
        return ReplayRules.renamesMembers(state.level())
                && !name.equals(other)
                && state.members().values().stream()
                        .noneMatch(member -> !member.leaving() && member.name().equals(other));
    }

    boolean hasOpen(SessionId session) {
        return open && session.node().equals(id) && session.epoch() == lastEpoch;
    }

    Member named(String now) {
        return new Member(id, now, address, labels, labelled, macs, leaving, drained, lastEpoch, open);
    }

    Member described(SortedMap<String, String> nowLabels, List<MacAddress> nowMacs) {
        return new Member(
                id, name, address, labelled ? labels : nowLabels, labelled, nowMacs, leaving, drained, lastEpoch, open);
    }

    Member labelled(SortedMap<String, String> now) {
        return new Member(id, name, address, now, true, macs, leaving, drained, lastEpoch, open);
    }

    Member withLeaving() {
        return new Member(id, name, address, labels, labelled, macs, true, drained, lastEpoch, open);
    }

    Member withDrained(boolean now) {
        return new Member(id, name, address, labels, labelled, macs, leaving, now, lastEpoch, open);
    }

    Member withSession(long epoch, boolean nowOpen) {
        return new Member(id, name, address, labels, labelled, macs, leaving, drained, epoch, nowOpen);
    }
}
