package dev.quorumvip.agent.cli;

import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Waits until a member that was drained or removed can be switched off. Each wait returns a warning, if one is due. */
record VoteWait(AgentClient agent, String idOrName) {
    Optional<String> afterDrain() throws AgentCallException {
        return await(status -> named(status).stream().anyMatch(MemberStatus::drained));
    }

    Optional<String> afterRemoval() throws AgentCallException {
        return await(status -> named(status).stream().noneMatch(VoteWait::isLiveVoter));
    }

    private Optional<String> await(Predicate<NodeStatus> applied) throws AgentCallException {
        NodeStatus status = StatusWait.until(agent, now -> {
            FailureTolerance tolerance = now.failureTolerance();
            return now.state() != MembershipState.MEMBER
                    || (tolerance == null
                            ? StatusWait.isOfOlderRelease(now)
                            : !tolerance.changing() && applied.test(now));
        });
        if (status.state() != MembershipState.MEMBER) {
            return Optional.empty();
        }
        if (isNeeded(status)) {
            return Optional.of("WARNING  do not switch off node " + idOrName
                    + " yet: it is still a voter, and the cluster would lose its quorum. Start or undrain another"
                    + " member to replace it. All members must run version 0.3.0 or later");
        }
        return Optional.ofNullable(status.failureTolerance())
                .filter(tolerance -> tolerance.failures() == 0)
                .map(tolerance -> "WARNING  " + StatusText.tolerance(tolerance));
    }

    /** Whether the member votes, and the other live voters are no majority. */
    private boolean isNeeded(NodeStatus status) {
        List<MemberStatus> named = named(status);
        long voters = status.members().stream()
                .filter(member -> member.role() == Role.VOTER)
                .count();
        long others = status.members().stream()
                .filter(member -> isLiveVoter(member) && !named.contains(member))
                .count();
        return named.stream().anyMatch(VoteWait::isLiveVoter) && others <= voters / 2;
    }

    private static boolean isLiveVoter(MemberStatus member) {
        return member.role() == Role.VOTER && !Boolean.FALSE.equals(member.live());
    }

    private List<MemberStatus> named(NodeStatus status) {
        return status.members().stream()
                .filter(member -> member.name().equals(idOrName)
                        || String.valueOf(member.id()).equals(idOrName))
                .toList();
    }
}
