package dev.quorumvip.agent.app.recovery;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message.Recovery;
import dev.quorumvip.agent.storage.SavedDefinitions;
import java.util.Collection;
import java.util.HashMap;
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

    /** Empty if only the addresses of the voters are known. */
    private Set<NodeId> voterIds = Set.of();

    MemberSurvey(UUID clusterId, ClusterAddress self) {
        this.clusterId = clusterId;
        this.self = self;
    }

    public UUID clusterId() {
        return clusterId;
    }

    void addMembers(Collection<ClusterAddress> addresses) {
        members.addAll(addresses);
        members.remove(self);
    }

    /** The set with the highest version counts. */
    void addVoters(long version, Collection<ClusterAddress> addresses) {
        addMembers(addresses);
        if (version > voterSetVersion) {
            voterSetVersion = version;
            voters = List.copyOf(addresses);
            voterIds = Set.of();
        }
    }

    void addVoters(VoterSet set) {
        addVoters(set.version().value(), set.members().values());
        if (set.version().value() == voterSetVersion) {
            voterIds = Set.copyOf(set.members().keySet());
        }
    }

    /** Any datagram of the cluster shows that its sender runs. */
    void heard(NodeId sender, ClusterAddress from) {
        addMembers(List.of(from));
        answered.put(from, sender);
    }

    void heard(NodeId sender, ClusterAddress from, Recovery.Answer answer) {
        heard(sender, from);
        answers.put(from, answer);
        answer.voters().ifPresent(this::addVoters);
    }

    /** All but this node. */
    List<ClusterAddress> members() {
        return List.copyOf(members);
    }

    List<ClusterAddress> voters() {
        return voters;
    }

    boolean answers(ClusterAddress member) {
        return member.equals(self) || answered.containsKey(member);
    }

    Optional<ClusterAddress> anyThatAnswers() {
        return members.stream().filter(this::answers).findFirst();
    }

    /** A member with a valid lease: a majority answers that one, though perhaps not this node. */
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

    /**
     * Whether the voters that answer could go on renewing leases after this node has stopped voting. A machine that was
     * reset answers at a voter's address as a new node, which has no vote.
     */
    boolean othersAreMajority() {
        long others = voters.stream()
                .filter(voter -> !voter.equals(self) && answered.containsKey(voter))
                .filter(voter -> voterIds.isEmpty() || voterIds.contains(answered.get(voter)))
                .count();
        return others > voters.size() / 2;
    }

    boolean hasNewer(ClusterAddress member, SavedDefinitions own) {
        Recovery.Answer answer = answers.get(member);
        return answer != null && answer.logIndex() > own.logIndex() && answer.digest() != own.digest();
    }
}
