package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.linux.host.LocalSubnets;
import dev.quorumvip.agent.linux.host.PeerNames;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipAddressText;
import dev.quorumvip.api.ClusterRequest;
import dev.quorumvip.api.VipAddressException;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorumvip init}. */
@Command(
        name = "init",
        description = "Create a cluster on this machine. Writes the agent's configuration and a secret, starts "
                + "the service, sets the virtual IP, and prints the command with which other machines join.")
final class InitCommand extends PrintingCommand {
    /** Of the cluster, unless another is asked for. */
    static final int PORT = 8800;

    private final AgentService service;
    private final Endpoint agent;

    @Parameters(
            paramLabel = "ADDRESS/PREFIX",
            arity = "0..*",
            description =
                    "the first virtual IP, such as 192.0.2.5/24; several addresses are always on the same " + "machine")
    private List<String> addresses = List.of();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "default",
            description = "its name; default: ${DEFAULT-VALUE}")
    private String name = "default";

    @Option(
            names = "--bind-cluster",
            paramLabel = "IP:PORT",
            description =
                    "this machine's address for the others; default: its address in the virtual IP's subnet, and port 8800")
    private @Nullable String bindCluster;

    InitCommand() {
        this(AgentService.ofThisMachine(), NewMember.AGENT);
    }

    InitCommand(AgentService service, Endpoint agent) {
        this.service = service;
        this.agent = agent;
    }

    @Override
    void run() throws AgentCallException, IOException {
        ClusterAddress own = own();
        service.requireNew();
        String secret = service.secret().orElseGet(AgentService::newSecret);
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("bind-cluster", own.toString());
        settings.put("iface", "auto");
        // Not the founder of its configuration: a machine whose disk was lost would found a second cluster.
        settings.put("await-founding", true);
        service.start(secret, settings);
        try (NewMember member = new NewMember(agent)) {
            member.client().post("/v1/cluster", ClusterRequest.found(List.of(own.toString())));
            if (!member.joined()) {
                throw new CommandFailedException(
                        "the agent runs, and has founded no cluster within a minute: " + member.waitingFor());
            }
            if (!addresses.isEmpty()) {
                member.client().put(VipCommand.path(name), Map.of("addresses", addresses));
                print(
                        member.held(name)
                                ? "Virtual IP " + String.join(", ", addresses) + " is on this machine."
                                : "Virtual IP " + String.join(", ", addresses)
                                        + " is set, and not on this machine yet: 'quorumvip status' says why.");
            }
        }
        print("");
        print("On each further machine that has quorumvip installed:");
        print("");
        print("    " + joining(own, secret));
        print("");
        print("Three machines survive the loss of one. A machine that should only vote joins with " + "--witness.");
        print("The token is the cluster's secret: whoever has it and reaches port " + own.port()
                + " can take the virtual IPs.");
    }

    /** The command for another machine. */
    static String joining(ClusterAddress member, String secret) {
        String address = member.toString();
        return "quorumvip join "
                + (address.endsWith(":" + PORT) ? address.substring(0, address.lastIndexOf(':')) : address)
                + " --token " + secret;
    }

    private ClusterAddress own() {
        try {
            List<VipAddress> vips = new ArrayList<>();
            for (String address : addresses) {
                vips.add(VipAddressText.parse(address, new InterfaceChoice.NodeDefault(), new LocalSubnets()));
            }
            if (bindCluster != null) {
                return PeerNames.SYSTEM.parse(bindCluster);
            }
            return new ClusterAddress(
                    vips.isEmpty() ? OwnAddresses.only() : OwnAddresses.beside(vips.getFirst()), PORT);
        } catch (IllegalArgumentException | VipAddressException e) {
            throw wrongUsage(String.valueOf(e.getMessage()));
        }
    }
}
