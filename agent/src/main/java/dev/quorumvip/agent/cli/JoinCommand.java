package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.linux.host.PeerNames;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.Endpoint;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorumvip join}. */
@Command(
        name = "join",
        description = "Join a cluster with this machine. Writes the agent's configuration and starts the service. "
                + "'quorumvip init' and 'quorumvip members add' print the whole command.")
final class JoinCommand extends PrintingCommand {
    private final AgentService service;
    private final Endpoint agent;

    @Parameters(paramLabel = "MEMBER", description = "the address of a member, with :PORT if that is not 8800")
    private String member = "";

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            required = true,
            arity = "0..1",
            interactive = true,
            description = "the cluster's secret; with --token alone you are asked for it")
    private String token = "";

    @Option(
            names = "--witness",
            description = "only vote, and hold no virtual IP, as the third machine beside two that serve; it needs no "
                    + "interface in their network")
    private boolean witness;

    @Option(
            names = "--bind-cluster",
            paramLabel = "IP:PORT",
            description = "this machine's address for the others; default: the one that leads to MEMBER, and its port")
    private @Nullable String bindCluster;

    JoinCommand() {
        this(AgentService.ofThisMachine(), NewMember.AGENT);
    }

    JoinCommand(AgentService service, Endpoint agent) {
        this.service = service;
        this.agent = agent;
    }

    @Override
    void run() throws AgentCallException, IOException {
        ClusterAddress other = other();
        ClusterAddress own = own(other);
        if (token.strip().length() < ClusterSecret.MIN_BYTES) {
            throw wrongUsage("--token: a token has at least " + ClusterSecret.MIN_BYTES + " characters");
        }
        service.requireNew();
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("bind-cluster", own.toString());
        settings.put("iface", witness ? "none" : "auto");
        settings.put("join", List.of(other.toString()));
        service.start(token.strip(), settings);
        try (NewMember newcomer = new NewMember(agent)) {
            Optional<FailureTolerance> tolerance = new Admission(newcomer.client(), own, other).await();
            print("This machine is in the cluster:\n");
            print(Answers.members(newcomer.client()));
            tolerance.ifPresent(now -> print("\nNow " + StatusText.tolerance(now) + "."));
        }
    }

    private ClusterAddress other() {
        try {
            return address(member, InitCommand.PORT);
        } catch (IllegalArgumentException e) {
            throw wrongUsage("MEMBER: " + e.getMessage());
        }
    }

    /** Reads a member's address, which may say another port than {@code usual}. */
    static ClusterAddress address(String text, int usual) {
        return PeerNames.SYSTEM.parse(text, usual, Optional.empty());
    }

    private ClusterAddress own(ClusterAddress other) {
        try {
            return bindCluster == null
                    ? new ClusterAddress(OwnAddresses.towards(other), other.port())
                    : PeerNames.SYSTEM.parse(bindCluster, other.port(), Optional.of(other.ip()));
        } catch (IllegalArgumentException e) {
            throw wrongUsage("--bind-cluster: " + e.getMessage());
        }
    }
}
