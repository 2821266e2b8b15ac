package dev.quorumvip.cli.setup;

import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.storage.DataDirectory.Whereabouts;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.connection.ResponseText;
import dev.quorumvip.cli.connection.SlowAgent;
import dev.quorumvip.cli.service.AgentService;
import dev.quorumvip.cli.service.ServiceChange;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.Endpoint;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorumvip members readdress}. */
@Command(
        name = "readdress",
        description =
                "Change this machine's cluster address. Run the command as root, on one machine at a time."
                        + " A majority of the voters must be reachable at their current addresses. If the command is interrupted, run it again.")
public final class ReaddressCommand extends PrintingCommand {
    private static final String COMMAND = "readdress";

    private final AgentService service;
    private final Endpoint agent;
    private final SetupChecks checks;

    @Parameters(
            paramLabel = "IP[:PORT]",
            arity = "0..1",
            description = "The new cluster address. Default: the local IP address from which this machine reaches "
                    + "the other members. By default, the port does not change.")
    private @Nullable String address;

    public ReaddressCommand() {
        this(AgentService.ofThisMachine(), NewMember.AGENT, LocalMachine.REAL);
    }

    public ReaddressCommand(AgentService service, Endpoint agent, LocalMachine machine) {
        this.checks = new SetupChecks(service, machine);
        this.service = service;
        this.agent = agent;
    }

    /** The member before its address changes. The reset deletes this from the data directory, so it is kept as words. */
    private record Origin(ClusterAddress address, List<ClusterAddress> voters) {
        static Origin of(Whereabouts cluster) {
            return new Origin(
                    cluster.own()
                            .orElseThrow(
                                    () -> new CommandFailedException(
                                            "the agent has not run since it was upgraded. Start the agent once, then try again")),
                    cluster.voters());
        }

        static Origin parse(List<String> words) {
            List<ClusterAddress> all = words.stream().map(ClusterAddress::parse).toList();
            return new Origin(all.getFirst(), all.subList(1, all.size()));
        }

        List<String> command() {
            return Stream.concat(Stream.of(COMMAND, address), voters.stream())
                    .map(Object::toString)
                    .toList();
        }

        List<ClusterAddress> others() {
            return voters.stream().filter(voter -> !voter.equals(address)).toList();
        }
    }

    @Override
    protected void run() throws AgentCallException, IOException {
        boolean member = service.isMember();
        Optional<Origin> begun = service.unfinished(COMMAND).map(Origin::parse);
        Origin origin = member || begun.isEmpty() ? Origin.of(service.cluster()) : begun.get();
        requireMajority(origin, origin.others());
        ClusterAddress own = own(origin.address(), origin.others().getFirst());
        if (member && own.equals(origin.address()) && begun.isEmpty()) {
            throw new CommandFailedException("the new address is the same as the current cluster address " + own
                    + ". Give a different address as an argument");
        }
        if (member
                && own.equals(origin.address())
                && !begun.orElseThrow().address().equals(own)) {
            service.startIfStopped();
            await(begun.orElseThrow(), own);
        } else {
            service.startAsNewMember(checked(origin, own), saved -> print(ResetCommand.describe(saved)));
            await(origin, own);
        }
        service.finish();
    }

    private ServiceChange checked(Origin origin, ClusterAddress own) throws IOException {
        checks.requireOwn(own);
        List<ClusterAddress> others = checks.answering(own, origin.others());
        requireMajority(origin, others);
        ServiceChange change = service.plan(
                origin.command(),
                new TreeMap<>(Map.of(
                        "bind-cluster", own.toString(),
                        "join", others.stream().map(ClusterAddress::toString).toList())),
                Optional.empty());
        checks.requireStartable(change, own);
        service.requireManager(
                "Stop the agent, run 'quorumvip reset', and start the agent with --join and the new --bind-cluster");
        ExistingMember.of(service, service.agent(agent)).requireCompatiblePeers();
        return change;
    }

    /** The other voters have to admit this machine again, which takes a majority of all voters. */
    private static void requireMajority(Origin origin, List<ClusterAddress> others) {
        int majority = origin.voters().size() / 2 + 1;
        if (others.size() < majority) {
            throw new CommandFailedException("nothing was changed: only " + others.size()
                    + " of the other voters can be reached from the new address, but rejoining the cluster requires "
                    + majority + ". The cluster's voters are at " + CommaList.of(origin.voters())
                    + ". If other machines also have new addresses, restore their"
                    + " former addresses first. Then readdress one machine at a time");
        }
    }

    private void await(Origin origin, ClusterAddress own) throws AgentCallException {
        if (service.setting(ConfigKey.TLS_CERT_FILE).isPresent()) {
            print("The agent is running at " + own + ". This command has no client certificate, so check with "
                    + "'quorumvip members list' that " + origin.address()
                    + " is gone before you readdress another machine.");
            return;
        }
        int voters = origin.voters().size();
        try (NewMember member = new NewMember(service, service.agent(agent))) {
            if (!member.joined()) {
                throw new CommandFailedException(
                        "the agent is running at " + own + ", but the members at " + CommaList.of(origin.others())
                                + " did not admit this machine within a minute. The agent keeps trying."
                                + member.waitingFor());
            }
            boolean replaced = member.replaced(origin.address(), voters);
            print("This machine is in the cluster at " + own + ":\n");
            print(SlowAgent.call(() -> ResponseText.members(member.client())));
            if (!replaced) {
                print("\nBefore you readdress another machine, wait until the former address " + origin.address()
                        + " is gone from 'quorumvip members list' and the list shows " + voters + " voters.");
            }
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
