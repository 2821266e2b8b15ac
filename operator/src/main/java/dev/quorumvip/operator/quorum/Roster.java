package dev.quorumvip.operator.quorum;

import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.Role;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Which members vote.
 *
 * @param voters their names, sorted
 * @param spares the names of all other members, sorted
 * @param drained the names of the drained members, sorted
 * @param tolerance how many more nodes may fail
 */
public record Roster(List<String> voters, List<String> spares, List<String> drained, FailureTolerance tolerance) {
    public Roster {
        voters = List.copyOf(voters);
        spares = List.copyOf(spares);
        drained = List.copyOf(drained);
    }

    /** As reported by an agent that has a quorum. */
    static Roster of(NodeStatus status) {
        List<MemberStatus> members = status.members();
        return new Roster(
                names(members, member -> member.role() == Role.VOTER),
                names(members, member -> member.role() != Role.VOTER),
                names(members, MemberStatus::drained),
                Objects.requireNonNullElseGet(status.failureTolerance(), () -> estimate(members)));
    }

    private static List<String> names(List<MemberStatus> members, Predicate<MemberStatus> which) {
        return members.stream().filter(which).map(MemberStatus::name).sorted().toList();
    }

    /** The number is optional in a status. */
    private static FailureTolerance estimate(List<MemberStatus> members) {
        List<MemberStatus> voters =
                members.stream().filter(member -> member.role() == Role.VOTER).toList();
        int live = (int) voters.stream()
                .filter(voter -> voter.self() || Boolean.TRUE.equals(voter.live()))
                .count();
        int failures = Math.max(0, live - (voters.size() / 2 + 1));
        return new FailureTolerance(
                failures,
                false,
                failures > 0 ? null : "start the agents that are down, and run agents on at least three nodes");
    }
}
