package dev.quorumvip.cli.setup;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.app.config.ConfigDraft;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.linux.host.LocalSubnets;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.FieldProblem;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipAddressText;
import dev.quorumvip.agent.model.definition.VipName;
import dev.quorumvip.api.ClusterRequest;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.VipAddressException;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.connection.ApiPaths;
import dev.quorumvip.cli.connection.Polling;
import dev.quorumvip.cli.connection.SlowAgent;
import dev.quorumvip.cli.service.AgentService;
import dev.quorumvip.cli.service.ServiceChange;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorumvip init}. */
@Command(
        name = "init",
        description = "Create a cluster on this machine. The command writes the agent's configuration and"
                + " a cluster secret, and starts the service. Then it creates the virtual IP, and "
                + "prints the 'quorumvip join' command for the other machines.")
public final class InitCommand extends PrintingCommand {
    /** The default cluster port. */
    static final int PORT = 8800;

    private static final String COMMAND = "init";
    private static final Duration ASK_AGAIN = Duration.ofMillis(50);

    private final AgentService service;
    private final Endpoint agent;
    private final SetupChecks checks;

    @Parameters(
            paramLabel = "ADDRESS/PREFIX",
            arity = "0..*",
            description = "The address of the first virtual IP, such as 192.0.2.5/24. If you "
                    + "give several addresses, they always move together.")
    private List<String> addresses = List.of();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "default",
            description = "The name of the virtual IP. Default: ${DEFAULT-VALUE}")
    private String name = "default";

    @Option(
            names = "--bind-cluster",
            paramLabel = "IP:PORT",
            description = "The address at which other agents reach this machine. Default: bind-cluster "
                    + "from the configuration file. Without that setting, the command uses port 8800 "
                    + "and this machine's address in the virtual IP's subnet.")
    private @Nullable String bindCluster;

    public InitCommand() {
        this(AgentService.ofThisMachine(), NewMember.AGENT, LocalMachine.REAL);
    }

    public InitCommand(AgentService service, Endpoint agent, LocalMachine machine) {
        this.checks = new SetupChecks(service, machine);
        this.service = service;
        this.agent = agent;
    }

    @Override
    protected void run() throws AgentCallException, IOException {
        List<VipAddress> vips = vips();
        Endpoint endpoint = service.agent(agent);
        boolean founded = service.isMember();
        if (founded) {
            requireUnfinished(endpoint, vips);
        } else {
            vips.forEach(OwnAddresses::requireForeign);
        }
        ClusterAddress own = own(vips);
        if (founded && !service.cluster().voters().equals(List.of(own))) {
            throw ExistingMember.of(service, endpoint).refusal();
        }
        if (vips.stream().anyMatch(vip -> vip.ip().equals(own.ip()))) {
            throw wrongUsage(IpText.of(own.ip()) + " is the cluster address: a virtual IP needs a free address");
        }
        ClusterSecret secret = service.secret().orElseGet(ClusterSecret::generate);
        try (NewMember member = new NewMember(service, endpoint)) {
            if (!founded) {
                found(member, own, secret);
            }
            if (!vips.isEmpty()) {
                claim(member);
            }
        }
        Invitation invitation = Invitation.of(own, secret, DurationText.parse(Invitation.USUAL_TTL), false);
        print("");
        print("On each other machine, install quorumvip and run:");
        print("");
        print("    " + invitation.command());
        print("");
        print("A cluster needs three machines to survive a failure. To add a "
                + "machine that only votes, join with --witness.");
        print(invitation.caution() + " 'quorumvip members add' prints a new token.");
        service.finish();
    }

    /** On a member, the command only completes an earlier run that failed or was interrupted. */
    private void requireUnfinished(Endpoint endpoint, List<VipAddress> vips) throws AgentCallException, IOException {
        boolean interrupted = service.unfinished(COMMAND).isPresent()
                && service.cluster().voters().size() == 1;
        if (interrupted) {
            service.startIfStopped();
            try (NewMember member = new NewMember(service, endpoint)) {
                awaitFounded(member);
            }
        }
        ExistingMember existing = ExistingMember.of(service, endpoint);
        if (existing.isEmptyCluster() && (interrupted || !vips.isEmpty())) {
            vips.forEach(OwnAddresses::requireForeign);
        } else if (!interrupted || !existing.hasOnly(name, vips)) {
            throw existing.refusal();
        }
    }

    private void found(NewMember member, ClusterAddress own, ClusterSecret secret)
            throws AgentCallException, IOException {
        service.requireUsableConfig();
        checks.requireOwn(own);
        checks.requireNoFormerCluster(own);
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("bind-cluster", own.toString());
        // Not the founder of its configuration: a machine whose disk was lost would found a second cluster.
        settings.put("await-founding", true);
        ServiceChange change = service.plan(List.of(COMMAND), secret, false, settings);
        checks.requireStartable(change, own);
        service.requireManager("To create a cluster without it, set 'initial-peers' in " + service.configFile()
                + ", and run 'quorumvip start'");
        print("Starting the agent at " + own + " ...");
        var unused = service.start(change);
        print("Creating the cluster ...");
        SlowAgent.call(() -> member.client().post("/v1/cluster", ClusterRequest.found(List.of(own.toString()))));
        awaitFounded(member);
    }

    private static void awaitFounded(NewMember member) throws AgentCallException {
        if (!member.joined()) {
            throw new CommandFailedException(
                    "the agent is running, but has not created a cluster within a minute." + member.waitingFor());
        }
    }

    /** Deletes the virtual IP again if it cannot be held: a mistyped address would be claimed when its owner reboots. */
    private void claim(NewMember member) throws AgentCallException, IOException {
        String all = String.join(", ", addresses);
        print("Checking that " + all + " is free ...");
        AgentClient client = member.client();
        String path = ApiPaths.vip(name);
        SlowAgent.call(() -> client.put(path, Map.of("addresses", addresses)));
        Optional<VipStatus> vip = member.placed(name);
        if (vip.filter(placed -> placed.state() == VipState.HELD).isPresent()) {
            print("Virtual IP " + all + " is on this machine.");
            return;
        }
        client.delete(path);
        Polling.await(() -> !client.has(path), client.timeout(), ASK_AGAIN);
        service.finish();
        throw new CommandFailedException(vip.map(VipStatus::addressConflict)
                        .map(conflict -> conflict.address() + " is already in use by " + conflict.claimant()
                                + ": choose a free address, or remove the address from that machine")
                        .orElseGet(() -> "this machine cannot hold " + all + inabilities(vip)
                                + ". To see the cause, run 'quorumvip doctor' or 'journalctl -u quorumvip'")
                + ".\nThe cluster is running without a virtual IP. Run 'quorumvip init ADDRESS/PREFIX' again.");
    }

    private static String inabilities(Optional<VipStatus> vip) {
        return vip.stream()
                .flatMap(unplaced -> unplaced.unable().stream())
                .map(unable -> " (" + unable.reason() + ")")
                .collect(Collectors.joining());
    }

    private List<VipAddress> vips() {
        try {
            List<VipAddress> vips = new ArrayList<>();
            for (String address : addresses) {
                vips.add(VipAddressText.parse(address, new InterfaceChoice.NodeDefault(), new LocalSubnets()));
            }
            List<FieldProblem> problems =
                    new ArrayList<>(VipName.problemOf("--name", name).stream().toList());
            if (!vips.isEmpty()) {
                problems.addAll(ConfigDraft.problemsOf(Map.of(
                        "addresses", vips.stream().map(VipAddress::toString).toList())));
            }
            if (!problems.isEmpty()) {
                throw wrongUsage(
                        problems.getFirst().field() + ": " + problems.getFirst().message());
            }
            return vips;
        } catch (IllegalArgumentException | VipAddressException e) {
            throw wrongUsage(String.valueOf(e.getMessage()));
        }
    }

    private ClusterAddress own(List<VipAddress> vips) {
        try {
            return Optional.ofNullable(bindCluster)
                    .or(() -> service.setting(ConfigKey.BIND_CLUSTER))
                    .map(given -> JoinCommand.address(given, PORT))
                    .orElseGet(() -> new ClusterAddress(
                            vips.isEmpty() ? OwnAddresses.only() : OwnAddresses.beside(vips.getFirst()), PORT));
        } catch (IllegalArgumentException e) {
            throw wrongUsage(String.valueOf(e.getMessage()));
        }
    }
}
