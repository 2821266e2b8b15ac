package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.ProofStatus;
import dev.quorumvip.api.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Shows the members' proofs in the status. */
final class ProofViews {
    private ProofViews() {}

    /** Empty if the member has no current report. */
    static Optional<ProofStatus> of(NodeId member, ClusterState state, NodeTable table, long now) {
        return table.proof(member, now)
                .map(proof -> new ProofStatus(
                        proof.disk().isWritable() && proof.gates(),
                        table.proofAge(member, now).map(Duration::toMillis).orElse(null),
                        proof.disk().name(),
                        proof.sync().toMillis(),
                        proof.roundTrips().stream()
                                .map(trip -> trip.duration().toMillis())
                                .max(Comparator.naturalOrder())
                                .orElse(null),
                        proof.distantVoters().stream()
                                .flatMap(voter -> state.member(voter).stream())
                                .map(Member::name)
                                .sorted()
                                .toList(),
                        proof.leaseNeeded().isZero()
                                ? null
                                : proof.leaseNeeded().toMillis()));
    }

    /** The voters that answer but cannot write, if the others are no majority. */
    static List<String> votersThatStopTheLog(List<MemberStatus> members) {
        List<MemberStatus> voters =
                members.stream().filter(member -> member.role() == Role.VOTER).toList();
        List<String> unwritable = voters.stream()
                .filter(voter -> voter.proof() != null && !voter.proof().canWrite())
                .map(MemberStatus::name)
                .toList();
        long live = voters.stream()
                .filter(voter -> Boolean.TRUE.equals(voter.live()))
                .count();
        return live - unwritable.size() > voters.size() / 2 ? List.of() : unwritable;
    }

    /** Whether the member is the distant one of the two: the voter can hold VIPs and names it, and the member cannot. */
    private static boolean isBlamed(MemberStatus member, String voter, List<MemberStatus> members) {
        return !Boolean.TRUE.equals(member.eligible())
                && members.stream()
                        .filter(other -> other.name().equals(voter) && Boolean.TRUE.equals(other.eligible()))
                        .map(MemberStatus::proof)
                        .anyMatch(
                                proof -> proof != null && proof.distantVoters().contains(member.name()));
    }

    /** One finding for each voter that is too far away from a member. */
    static List<Diagnostic> distantVoters(List<MemberStatus> members) {
        Map<String, List<String>> from = new TreeMap<>();
        long lease = 0;
        for (MemberStatus member : members) {
            ProofStatus proof = member.proof();
            if (proof != null) {
                proof.distantVoters().stream()
                        .filter(voter -> !isBlamed(member, voter, members))
                        .forEach(voter -> from.computeIfAbsent(voter, first -> new ArrayList<>())
                                .add(member.name()));
                lease = Math.max(lease, Objects.requireNonNullElse(proof.leaseNeededMillis(), 0L));
            }
        }
        Duration needed = Duration.ofMillis(lease);
        return from.entrySet().stream()
                .<Diagnostic>map(voter -> new Diagnostic.VoterDistant(
                        voter.getKey(), voter.getValue().stream().sorted().toList(), needed))
                .toList();
    }
}
