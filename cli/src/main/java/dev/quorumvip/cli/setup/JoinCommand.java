package dev.quorumvip.cli.setup;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.linux.host.PeerNames;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.raft.transport.HandOut;
import dev.quorumvip.agent.raft.transport.JoinToken;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.connection.ResponseText;
import dev.quorumvip.cli.connection.SlowAgent;
import dev.quorumvip.cli.service.AgentService;
import dev.quorumvip.cli.service.ServiceChange;
import dev.quorumvip.cli.service.WitnessCertificate;
import dev.quorumvip.cli.text.StatusText;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.Endpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorumvip join}. */
@Command(
        name = "join",
        description = "Add this machine to a cluster. The command writes the agent's configuration and starts the "
                + "service. To get the complete command line, run 'quorumvip members add' on a member.")
public final class JoinCommand extends PrintingCommand {
    private static final String COMMAND = "join";

    private final AgentService service;
    private final Endpoint agent;
    private final SetupChecks checks;

    @Parameters(
            paramLabel = "MEMBER",
            description = "The address of any cluster member, as HOST or HOST:PORT. The default port is 8800.")
    private String member = "";

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            arity = "0..1",
            interactive = true,
            description = "The token that 'quorumvip members add' prints, or the cluster secret itself. "
                    + "If you give --token without a value, the command prompts for it.")
    private @Nullable String token;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "A file that contains the token or the cluster secret, instead of --token.")
    private @Nullable Path tokenFile;

    @Option(
            names = "--token-base64",
            paramLabel = "TOKEN",
            description = "The cluster secret in Base64, instead of --token. For a secret that is not plain text.")
    private @Nullable String tokenBase64;

    @Option(
            names = "--witness",
            description =
                    "Join as a witness, which votes but never holds a virtual IP. If you have only two servers, add "
                            + "a witness as the third machine. A witness does not need an interface in the virtual "
                            + "IP's network.")
    private boolean witness;

    @Option(
            names = "--certificate",
            paramLabel = "BASE64",
            description = "For the witness of a Kubernetes control plane: the agents' certificate, key and CA. "
                    + "A token from a control-plane machine makes this option unnecessary. Requires --witness.")
    private @Nullable String certificate;

    @Option(
            names = "--bind-cluster",
            paramLabel = "IP:PORT",
            description = "The address at which other agents reach this machine. Default: bind-cluster from the "
                    + "configuration file. Without that setting, the command uses the local IP address from which "
                    + "this machine reaches MEMBER. The port is then the same as MEMBER's port.")
    private @Nullable String bindCluster;

    public JoinCommand() {
        this(AgentService.ofThisMachine(), NewMember.AGENT, LocalMachine.REAL);
    }

    public JoinCommand(AgentService service, Endpoint agent, LocalMachine machine) {
        this.service = service;
        this.agent = agent;
        this.checks = new SetupChecks(service, machine);
    }

    @Override
    protected void run() throws AgentCallException, IOException {
        ClusterAddress other = other();
        ClusterAddress own = own(other);
        ClusterSecret given = given();
        Optional<JoinToken> expiring = expiring(given);
        Optional<WitnessCertificate> ofWitness = certificate();
        Endpoint endpoint = service.agent(agent);
        boolean admitted = service.isMember();
        if (admitted
                && !(service.unfinished(COMMAND).equals(Optional.of(List.of(other.toString(), own.toString())))
                        && expiring.map(this::fitsOwnSecret).orElseGet(() -> service.hasSecret(given)))) {
            throw ExistingMember.of(service, endpoint).refusal();
        }
        if (admitted) {
            service.startIfStopped();
        } else if (expiring.isPresent()) {
            start(endpoint, own, other, redeem(own, other, expiring.get(), ofWitness));
        } else {
            ServiceChange change = plan(own, other, given, ofWitness);
            checks.requireOwn(own);
            checks.requireStartable(change, own);
            connect(own, other);
            start(endpoint, own, other, change);
        }
        try (NewMember newcomer = new NewMember(service, endpoint)) {
            Admission admission = new Admission(newcomer.client(), own, other);
            print("Testing the cluster port in both directions ...");
            Optional<FailureTolerance> tolerance = admission.await();
            print("This machine is in the cluster:\n");
            print(SlowAgent.call(() -> ResponseText.members(newcomer.client())));
            tolerance.ifPresent(now -> print("\nNow " + StatusText.tolerance(now) + "."));
        }
        service.finish();
    }

    private ServiceChange plan(
            ClusterAddress own, ClusterAddress other, ClusterSecret secret, Optional<WitnessCertificate> ofWitness) {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("bind-cluster", own.toString());
        settings.put("join", List.of(other.toString()));
        List<String> command = List.of(COMMAND, other.toString(), own.toString());
        if (ofWitness.isPresent()) {
            return service.planWitness(command, secret, ofWitness.get(), settings);
        }
        service.requireUsableConfig();
        return service.plan(command, secret, witness, settings);
    }

    private boolean fitsOwnSecret(JoinToken expiring) {
        return service.secret().filter(secret -> expiring.isFor(secret.bytes())).isPresent();
    }

    private ServiceChange redeem(
            ClusterAddress own, ClusterAddress other, JoinToken expiring, Optional<WitnessCertificate> given)
            throws IOException {
        checks.requireOwn(own);
        connect(own, other);
        HandOut.Reply reply = checks.redeem(own, other, expiring);
        Optional<WitnessCertificate> handed = WitnessCertificate.of(reply.certificate());
        if (expiring.terms().withCertificate() && handed.isEmpty()) {
            throw new CommandFailedException(other + " has no usable certificate for a witness. "
                    + "Run 'quorumvip status' on that machine. Nothing was changed.");
        }
        ServiceChange change =
                plan(own, other, new ClusterSecret(reply.secret().orElseThrow()), given.or(() -> handed));
        checks.requireStartable(change, own);
        return change;
    }

    private void connect(ClusterAddress own, ClusterAddress other) {
        print("Connecting to " + other + " ...");
        checks.requireOpen(own, other);
    }

    private void start(Endpoint endpoint, ClusterAddress own, ClusterAddress other, ServiceChange change)
            throws AgentCallException, IOException {
        print("Starting the agent at " + own + " ...");
        AgentService.Undo undo = service.start(change);
        print("Asking to join ...");
        Optional<String> refusal;
        // Only now, because the client needs a witness's certificate.
        try (NewMember newcomer = new NewMember(service, endpoint)) {
            refusal = new Admission(newcomer.client(), own, other).refusal();
        }
        if (refusal.isPresent() && undo.run()) {
            throw new CommandFailedException(
                    refusal.get() + ".\nThe agent was stopped and its previous files were restored. "
                            + "After you fix the cause, run 'quorumvip join' again.");
        }
    }

    private Optional<WitnessCertificate> certificate() throws IOException {
        if (certificate == null) {
            return Optional.empty();
        }
        if (!witness) {
            throw wrongUsage("--certificate requires --witness: only a witness joins a control plane this way");
        }
        WitnessCertificate decoded = WitnessCertificate.decode(certificate)
                .orElseThrow(() -> wrongUsage("--certificate: the value is incomplete or damaged. "
                        + "Copy the whole command that 'quorumvip members add' prints"));
        return Optional.of(decoded);
    }

    private Optional<JoinToken> expiring(ClusterSecret given) {
        Optional<JoinToken> expiring;
        try {
            expiring = given.asToken();
        } catch (IllegalArgumentException e) {
            throw wrongUsage(String.valueOf(e.getMessage()));
        }
        if (!witness && expiring.filter(it -> it.terms().withCertificate()).isPresent()) {
            throw wrongUsage("this token requires --witness: only a witness joins a control plane this way");
        }
        return expiring;
    }

    /** The secret, or the text of a token. */
    private ClusterSecret given() {
        if (Stream.of(token, tokenFile, tokenBase64).filter(Objects::nonNull).count() != 1) {
            throw wrongUsage("give exactly one of --token, --token-file and --token-base64");
        }
        if (tokenFile != null) {
            try {
                return ClusterSecret.read(tokenFile);
            } catch (IllegalArgumentException e) {
                throw wrongUsage("--token-file: " + e.getMessage());
            }
        }
        byte[] bytes;
        try {
            bytes = token != null
                    ? token.strip().getBytes(StandardCharsets.UTF_8)
                    : Base64.getDecoder().decode(tokenBase64);
        } catch (IllegalArgumentException e) {
            throw wrongUsage("--token-base64: the token is not valid Base64");
        }
        if (bytes.length < ClusterSecret.MIN_BYTES || bytes.length >= ClusterSecret.MAX_BYTES) {
            throw wrongUsage((token != null ? "--token" : "--token-base64") + ": the secret must have at least "
                    + ClusterSecret.MIN_BYTES + " and fewer than " + ClusterSecret.MAX_BYTES + " bytes");
        }
        return new ClusterSecret(bytes);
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
            return Optional.ofNullable(bindCluster)
                    .or(() -> service.setting(ConfigKey.BIND_CLUSTER))
                    .map(given -> PeerNames.SYSTEM.parse(given, other.port(), Optional.of(other.ip())))
                    .orElseGet(() -> new ClusterAddress(OwnAddresses.towards(other), other.port()));
        } catch (IllegalArgumentException e) {
            throw wrongUsage("--bind-cluster: " + e.getMessage());
        }
    }
}
