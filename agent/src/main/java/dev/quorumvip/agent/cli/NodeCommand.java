package dev.quorumvip.agent.cli;

import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorumvip node}. */
@Command(name = "node", description = "Drain a node before maintenance, and undrain it afterwards.")
final class NodeCommand extends PrintingCommand {
    @Override
    void run() {
        throw wrongUsage("missing command: drain or undrain?");
    }

    @Command(
            name = "drain",
            description = "Move a node's virtual IPs to other nodes, one after the other, and give it no new ones "
                    + "until undrain. The node keeps those that no other node can have. If the cluster needs the node's "
                    + "vote, waits until that has moved to another node.")
    void drain(
            @Parameters(paramLabel = "ID|NAME", description = "the member's number or name, as 'members list' shows it")
                    String idOrName,
            @Mixin ConnectionOptions connection)
            throws AgentCallException {
        AgentClient agent = connection.client();
        agent.post(MembersCommand.path(idOrName) + "/drain");
        print("node " + idOrName + " is being drained; 'quorumvip status' shows what it still holds");
        new VoteWait(agent, idOrName).afterDrain().ifPresent(this::print);
    }

    @Command(name = "undrain", description = "Allow a node to hold virtual IPs again.")
    void undrain(
            @Parameters(paramLabel = "ID|NAME", description = "the member's number or name, as 'members list' shows it")
                    String idOrName,
            @Mixin ConnectionOptions connection)
            throws AgentCallException {
        connection.client().post(MembersCommand.path(idOrName) + "/undrain");
        print("node " + idOrName + " can be given virtual IPs again");
    }
}
