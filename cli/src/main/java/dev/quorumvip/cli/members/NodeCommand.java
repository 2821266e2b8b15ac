package dev.quorumvip.cli.members;

import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.connection.ApiPaths;
import dev.quorumvip.cli.connection.ConnectionOptions;
import dev.quorumvip.cli.connection.WaitOption;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorumvip node}. */
@Command(name = "node", description = "Drain a node before maintenance, and undrain it afterwards.")
public final class NodeCommand extends PrintingCommand {
    @Override
    protected void run() {
        throw wrongUsage("missing command: drain or undrain");
    }

    @Command(
            name = "drain",
            description =
                    "Move a node's virtual IPs to other nodes, one at a time. The node receives no new virtual IPs "
                            + "until you undrain it. If no other node can hold a virtual IP, that virtual IP does "
                            + "not move. A spare replaces the node as a voter. Without a spare, the node keeps its vote. It gives "
                            + "the vote up only if its agent stops and the quorum would otherwise end. The command says which "
                            + "nodes the cluster will then depend on.")
    void drain(
            @Parameters(
                            paramLabel = "ID|NAME",
                            description = "The node's ID or name, as shown by 'quorumvip members list'.")
                    String idOrName,
            @Mixin WaitOption wait,
            @Mixin ConnectionOptions connection)
            throws AgentCallException {
        AgentClient agent = connection.client();
        VoteWait vote = new VoteWait(agent, idOrName);
        String drain = ApiPaths.member(idOrName) + "/drain";
        if (wait.isGiven()) {
            Evacuation goal = Evacuation.of(Evacuation.Kind.DRAIN, agent, idOrName);
            agent.post(drain);
            NodeStatus status = wait.await(agent, "the drain of node " + idOrName, goal);
            print("node " + idOrName + " is drained, and holds no virtual IP");
            vote.drainWarning(status).ifPresent(this::print);
        } else {
            agent.post(drain);
            print("node " + idOrName + " is being drained. Run 'quorumvip status' to check the progress");
            vote.afterDrain().ifPresent(this::print);
        }
    }

    @Command(name = "undrain", description = "Allow a node to hold virtual IPs again.")
    void undrain(
            @Parameters(
                            paramLabel = "ID|NAME",
                            description = "The node's ID or name, as shown by 'quorumvip members list'.")
                    String idOrName,
            @Mixin ConnectionOptions connection)
            throws AgentCallException {
        connection.client().post(ApiPaths.member(idOrName) + "/undrain");
        print("node " + idOrName + " can hold virtual IPs again");
    }
}
