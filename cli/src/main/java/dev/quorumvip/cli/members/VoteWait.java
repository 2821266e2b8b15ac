package dev.quorumvip.cli.members;

import dev.quorumvip.agent.quorum.membership.Departure;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.cli.connection.StatusWait;
import dev.quorumvip.cli.text.StatusText;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Waits until a member that was drained or removed can be switched off. Each wait returns a warning, if one is due. */
record VoteWait(AgentClient agent, String idOrName) {
    Optional<String> afterDrain() throws AgentCallException {
        return drainWarning(await(now -> named(now).stream().anyMatch(MemberStatus::drained)));
    }

    Optional<String> drainWarning(NodeStatus status) {
        return dependence(status).or(() -> warning(status));
    }

    Optional<String> afterRemoval() throws AgentCallException {
        return warning(await(status -> named(status).stream().noneMatch(VoteWait::isLiveVoter)));
    }

    private NodeStatus await(Predicate<NodeStatus> applied) throws AgentCallException {
        return StatusWait.until(agent, now -> {
            FailureTolerance tolerance = now.failureTolerance();
            return now.state() != MembershipState.MEMBER
                    || (tolerance != null && !tolerance.changing() && applied.test(now));
        });
    }

    /** Names the machines that the cluster cannot start without, once the drained ones have stopped. */
    private Optional<String> dependence(NodeStatus status) {
        List<MemberStatus> voters = status.members().stream()
                .filter(member -> member.role() == Role.VOTER)
                .toList();
        List<MemberStatus> live = voters.stream().filter(VoteWait::isLiveVoter).toList();
        List<String> staying = live.stream()
                .filter(member -> !member.drained())
                .map(MemberStatus::name)
                .sorted()
                .toList();
        if (status.failureTolerance() == null
                || status.timing().promiseMillis() > Departure.LONGEST_PROMISE.toMillis()
                || live.size() < 2
                || staying.size() > voters.size() / 2) {
            return Optional.empty();
        }
        String machines = staying.isEmpty()
                ? "the node that stops last"
                : (staying.size() == 1 ? "node " : "nodes ") + String.join(", ", staying);
        return Optional.of("WARNING  when the drained nodes have stopped, the cluster will depend on " + machines
                + ", also after a restart, until the other nodes are back. Stop each drained agent before you switch"
                + " its machine off, because it gives up its vote only then");
    }

    Optional<String> warning(NodeStatus status) {
        if (status.state() != MembershipState.MEMBER) {
            return Optional.empty();
        }
        if (isNeeded(status)) {
            return Optional.of("WARNING  do not switch off node " + idOrName
                    + " yet: it is still a voter, and the cluster would lose its quorum. Start or undrain another"
                    + " member to replace it");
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
