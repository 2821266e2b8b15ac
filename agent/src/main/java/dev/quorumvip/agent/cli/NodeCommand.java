package dev.quorumvip.agent.cli;

import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorumvip node}. */
@Command(
        name = "node",
        description = "Move virtual IPs away from a node before maintenance, and back into use afterwards.")
final class NodeCommand extends PrintingCommand {
    @Override
    void run() {
        throw wrongUsage("which command: drain or undrain?");
    }

    @Command(
            name = "drain",
            description = "Move a node's virtual IPs to other nodes, one after the other, and give it no new ones "
                    + "until undrain. It keeps those that no other node can have. If the cluster needs the node's "
                    + "vote, waits until that has moved to another node.")
    void drain(
            @Parameters(paramLabel = "ID|NAME", description = "its number or name, as 'members list' shows it")
                    String idOrName,
            @Mixin ConnectionOptions connection)
            throws AgentCallException {
        AgentClient agent = connection.client();
        agent.post(MembersCommand.path(idOrName) + "/drain");
        print("node " + idOrName + " is being drained; 'quorumvip status' shows what it still holds");
        NodeStatus status = StatusWait.until(agent, now -> hasSettled(now, idOrName));
        if (isNeeded(status, idOrName)) {
            printError("WARNING  the cluster has no quorum without " + idOrName
                    + ": its vote cannot move before an undrained member runs and all run 0.3.0 or later");
        }
        FailureTolerance tolerance = status.failureTolerance();
        if (tolerance != null && tolerance.failures() == 0) {
            print(StatusText.tolerance(tolerance));
        }
    }

    private static boolean hasSettled(NodeStatus status, String idOrName) {
        FailureTolerance tolerance = status.failureTolerance();
        if (tolerance == null) {
            return StatusWait.isOfOlderRelease(status);
        }
        return !tolerance.changing() && named(status, idOrName).anyMatch(MemberStatus::drained);
    }

    /** Whether the node votes, and the other live voters are no majority. */
    private static boolean isNeeded(NodeStatus status, String idOrName) {
        List<MemberStatus> drained = named(status, idOrName).toList();
        List<MemberStatus> voters = status.members().stream()
                .filter(member -> member.role() == Role.VOTER)
                .toList();
        long others = voters.stream()
                .filter(voter -> !drained.contains(voter) && !Boolean.FALSE.equals(voter.live()))
                .count();
        return drained.stream().anyMatch(voters::contains) && others <= voters.size() / 2;
    }

    private static Stream<MemberStatus> named(NodeStatus status, String idOrName) {
        return status.members().stream()
                .filter(member -> member.name().equals(idOrName)
                        || String.valueOf(member.id()).equals(idOrName));
    }

    @Command(name = "undrain", description = "Let a node have virtual IPs again.")
    void undrain(
            @Parameters(paramLabel = "ID|NAME", description = "its number or name, as 'members list' shows it")
                    String idOrName,
            @Mixin ConnectionOptions connection)
            throws AgentCallException {
        connection.client().post(MembersCommand.path(idOrName) + "/undrain");
        print("node " + idOrName + " can be given virtual IPs again");
    }
}
