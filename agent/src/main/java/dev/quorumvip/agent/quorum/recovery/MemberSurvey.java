package dev.quorumvip.agent.quorum.recovery;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message.Recovery;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions.Member;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/** Which members of a cluster have answered this node, and what they know. Members are identified by address. */
public final class MemberSurvey {
    private final UUID clusterId;
    private final ClusterAddress self;
    private final SortedSet<ClusterAddress> members = new TreeSet<>();
    private final Map<ClusterAddress, NodeId> answered = new HashMap<>();
    private final Map<ClusterAddress, Recovery.Answer> answers = new HashMap<>();
    private List<ClusterAddress> voters = List.of();
    private long voterSetVersion = -1;

    /** The voters' ids, as far as they are known. */
    private final Map<ClusterAddress, NodeId> voterIds = new HashMap<>();

    /** The voters whose cluster port has accepted a TCP connection. */
    private final Set<ClusterAddress> accepting = new HashSet<>();

    private boolean addressLost;

    MemberSurvey(UUID clusterId, NodeId node, ClusterAddress self) {
        this.clusterId = clusterId;
        this.self = self;
        answered.put(self, node);
    }

    public UUID clusterId() {
        return clusterId;
    }

    void addMembers(Collection<ClusterAddress> addresses) {
        members.addAll(addresses);
        members.remove(self);
    }

    /** Adds a voter set. The set with the highest version wins. */
    void addVoters(long version, Collection<ClusterAddress> addresses) {
        addMembers(addresses);
        if (version > voterSetVersion) {
            voterSetVersion = version;
            voters = List.copyOf(addresses);
            voterIds.clear();
        }
    }

    void addVoters(VoterSet set) {
        addVoters(set.version().value(), set.members().values());
        set.members().forEach((id, address) -> addVoterId(set.version().value(), address, id));
    }

    void addMembers(SavedDefinitions saved) {
        addMembers(saved.members().stream().map(Member::address).toList());
        List<Member> voting = saved.members().stream().filter(Member::voter).toList();
        addVoters(saved.voterSetVersion(), voting.stream().map(Member::address).toList());
        voting.forEach(voter ->
                voter.nodeId().ifPresent(id -> addVoterId(saved.voterSetVersion(), voter.address(), new NodeId(id))));
    }

    private void addVoterId(long version, ClusterAddress address, NodeId id) {
        if (version == voterSetVersion) {
            voterIds.put(address, id);
        }
    }

    /** Any datagram of the cluster shows that its sender is running. */
    void heard(NodeId sender, ClusterAddress from) {
        addMembers(List.of(from));
        answered.put(from, sender);
    }

    void heard(NodeId sender, ClusterAddress from, Recovery.Answer answer) {
        heard(sender, from);
        answers.put(from, answer);
        answer.voters().ifPresent(this::addVoters);
    }

    void accepted(ClusterAddress voter) {
        accepting.add(voter);
    }

    /** The voters that accept TCP connections, and from which no datagram of the cluster has arrived. */
    List<ClusterAddress> reachedByTcpOnly() {
        return members.stream()
                .filter(member -> accepting.contains(member) && !reaches(member))
                .toList();
    }

    void ownAddressIsLost() {
        addressLost = true;
    }

    boolean isOwnAddressLost() {
        return addressLost;
    }

    /** All members except this node. */
    public List<ClusterAddress> members() {
        return List.copyOf(members);
    }

    public List<ClusterAddress> voters() {
        return voters;
    }

    /** A machine that was reset answers at a voter's address as a new node, which is not that voter. */
    public boolean answers(ClusterAddress member) {
        NodeId sender = answered.get(member);
        return sender != null && voterIds.getOrDefault(member, sender).equals(sender);
    }

    /** Whether any node of the cluster answers at that address. */
    boolean reaches(ClusterAddress address) {
        return answered.containsKey(address);
    }

    Optional<ClusterAddress> anyReached() {
        return members.stream().filter(this::reaches).findFirst();
    }

    /** A member with a valid lease: a majority answers that member, though perhaps not this node. */
    Optional<ClusterAddress> anyWithQuorum(List<ClusterAddress> among) {
        return among.stream()
                .filter(member ->
                        answers.containsKey(member) && answers.get(member).quorum())
                .findFirst();
    }

    long answeringVoters() {
        return voters.stream().filter(this::answers).count();
    }

    boolean majorityAnswers() {
        return answeringVoters() > voters.size() / 2;
    }

    /** Whether the voters that answer could keep renewing leases after this node has stopped voting. */
    boolean othersAreMajority() {
        long others = voters.stream()
                .filter(voter -> !voter.equals(self) && answers(voter))
                .count();
        return others > voters.size() / 2;
    }

    public boolean hasNewer(ClusterAddress member, SavedDefinitions own) {
        Recovery.Answer answer = answers.get(member);
        return answer != null && answer.logIndex() > own.logIndex() && answer.digest() != own.digest();
    }
}
