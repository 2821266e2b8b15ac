package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.storage.DataDirectory.Whereabouts;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.Endpoint;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorumvip members readdress}. */
@Command(
        name = "readdress",
        description = "Change this machine's cluster address. Run the command as root, on one machine at a time."
                + " A majority of the voters must be reachable at their current addresses.")
final class ReaddressCommand extends PrintingCommand {
    private static final Duration ANSWER = Duration.ofSeconds(2);

    private final AgentService service;
    private final Endpoint agent;

    @Parameters(
            paramLabel = "IP[:PORT]",
            arity = "0..1",
            description = "The new cluster address. Default: the local IP address from which this machine reaches "
                    + "the other members. By default, the port does not change.")
    private @Nullable String address;

    ReaddressCommand() {
        this(AgentService.ofThisMachine(), NewMember.AGENT);
    }

    ReaddressCommand(AgentService service, Endpoint agent) {
        this.service = service;
        this.agent = agent;
    }

    @Override
    void run() throws AgentCallException, IOException {
        Whereabouts cluster = service.cluster();
        ClusterAddress former = cluster.own()
                .orElseThrow(() -> new CommandFailedException(
                        "the agent has not run since it was upgraded. Start the agent once, then try again"));
        List<ClusterAddress> others = answering(cluster, former);
        ClusterAddress own = own(former, others.getFirst());
        if (own.equals(former)) {
            throw new CommandFailedException("the new address is the same as the current cluster address " + former
                    + ". Give a different address as an argument");
        }
        service.startAt(own, others, saved -> print(ResetCommand.describe(saved)));
        try (NewMember member = new NewMember(service.agent(agent))) {
            if (!member.joined()) {
                throw new CommandFailedException(
                        "the agent is running at " + own + ", but the members at " + CommaList.of(others)
                                + " did not admit this machine within a minute. The agent keeps trying."
                                + member.waitingFor());
            }
            boolean replaced = member.replaced(former, cluster.voters().size());
            print("This machine is in the cluster at " + own + ":\n");
            print(Answers.members(member.client()));
            if (!replaced) {
                print("\nBefore you readdress another machine, wait until the former address " + former
                        + " is gone from 'quorumvip members list' and the list shows "
                        + cluster.voters().size() + " voters.");
            }
        }
    }

    /** The other voters that can be reached. They have to let this machine in again, which takes a majority of all voters. */
    private static List<ClusterAddress> answering(Whereabouts cluster, ClusterAddress former) {
        List<ClusterAddress> others = cluster.voters().stream()
                .filter(voter -> !voter.equals(former))
                .filter(ReaddressCommand::answers)
                .toList();
        int majority = cluster.voters().size() / 2 + 1;
        if (others.size() < majority) {
            throw new CommandFailedException("nothing was changed: only " + others.size()
                    + " of the other voters can be reached, but rejoining the cluster requires " + majority
                    + ". The cluster's voters are at " + CommaList.of(cluster.voters())
                    + ". If other machines also have new addresses, restore their"
                    + " former addresses first. Then readdress one machine at a time");
        }
        return others;
    }

    private static boolean answers(ClusterAddress voter) {
        try (Socket socket = new Socket()) {
            socket.connect(voter.toSocketAddress(), Math.toIntExact(ANSWER.toMillis()));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private ClusterAddress own(ClusterAddress former, ClusterAddress other) {
        try {
            if (address == null) {
                return new ClusterAddress(OwnAddresses.towards(other), former.port());
            }
            return JoinCommand.address(address, former.port());
        } catch (IllegalArgumentException e) {
            throw wrongUsage(String.valueOf(e.getMessage()));
        }
    }
}
