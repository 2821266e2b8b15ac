package dev.quorumvip.cli.members;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.command.OutputOption;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.connection.ApiPaths;
import dev.quorumvip.cli.connection.ConnectionOptions;
import dev.quorumvip.cli.connection.ResponseText;
import dev.quorumvip.cli.connection.WaitOption;
import dev.quorumvip.cli.manifest.StaticPodFiles;
import dev.quorumvip.cli.service.AgentService;
import dev.quorumvip.cli.setup.Invitation;
import dev.quorumvip.cli.setup.ReaddressCommand;
import dev.quorumvip.cli.terminal.Confirmation;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.tls.TlsFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorumvip members}. */
@Command(
        name = "members",
        description = "List, add and remove the cluster's members.",
        subcommands = ReaddressCommand.class)
public final class MembersCommand extends PrintingCommand {
    private final Confirmation asking;
    private final AgentService service;
    private final Path staticPod;

    public MembersCommand() {
        this(Confirmation.onTerminal());
    }

    public MembersCommand(Confirmation asking) {
        this(asking, AgentService.ofThisMachine());
    }

    public MembersCommand(Confirmation asking, AgentService service) {
        this(asking, service, Path.of(StaticPodFiles.DIRECTORY));
    }

    /** @param staticPod the directory of {@link StaticPodFiles} */
    public MembersCommand(Confirmation asking, AgentService service, Path staticPod) {
        this.staticPod = staticPod;
        this.asking = asking;
        this.service = service;
    }

    @Override
    protected void run() {
        throw wrongUsage("missing command: list, add, remove or readdress");
    }

    @Command(name = "list", description = "List the members.")
    void list(@Mixin ConnectionOptions connection, @Mixin OutputOption output) throws AgentCallException {
        AgentClient client = connection.client();
        print(output.json() ? ResponseText.json(client, ApiPaths.MEMBERS) : ResponseText.members(client));
    }

    @Command(
            name = "add",
            description = "Print the command that adds another machine to the cluster, with a token that expires. "
                    + "'quorumvip start' takes the same --token. Run 'members add' as root on a member. In a Kubernetes "
                    + "control plane, the command adds a witness.")
    void add(
            @Option(
                            names = "--ttl",
                            paramLabel = "TIME",
                            defaultValue = Invitation.USUAL_TTL,
                            description = "How long the token is valid, such as 10m or 2d. Default: ${DEFAULT-VALUE}")
                    String ttl,
            @Mixin ConnectionOptions connection)
            throws AgentCallException {
        Duration valid = validity(ttl);
        TlsFiles ofPod = StaticPodFiles.tlsIn(staticPod);
        boolean inPod = !Files.notExists(ofPod.key());
        if (inPod && !Files.isReadable(ofPod.key())) {
            throw new CommandFailedException(ofPod.key() + ": access denied. Run the command as root");
        }
        ClusterStanding standing = connection.client().get("/v1/cluster", ClusterStanding.class);
        if (standing.clusterId() == null) {
            throw new CommandFailedException("this machine is in no cluster: run the command on a member");
        }
        String data = standing.dataDirectory();
        if (data == null) {
            throw new CommandFailedException("the running agent is too old for tokens. Restart it with this release, "
                    + "or copy its secret file to the other machine and use 'quorumvip join --token-file'");
        }
        ClusterSecret secret = (inPod ? service.at(staticPod).secret() : secretOfAgent(Path.of(data)))
                .orElseThrow(() -> new CommandFailedException(
                        "there is no cluster secret in " + data + ". Run the command on the agent's machine, or in its "
                                + "container. If 'quorumvip status' shows NO_CLUSTER_SECRET, another machine needs "
                                + "only --join and this machine's cluster address"));
        Invitation invitation = Invitation.of(
                ClusterAddress.parse(standing.node().clusterAddress()),
                secret,
                valid,
                inPod || service.witnessTls().isPresent());
        print(invitation.command());
        printError(invitation.caution());
    }

    private Optional<ClusterSecret> secretOfAgent(Path data) {
        return AgentService.secretIn(data).or(service::secret);
    }

    private Duration validity(String ttl) {
        try {
            Duration valid = DurationText.parse(ttl);
            if (valid.toSeconds() > 0) {
                return valid;
            }
        } catch (IllegalArgumentException e) {
            throw wrongUsage("--ttl: " + e.getMessage());
        }
        throw wrongUsage("--ttl: must be at least 1s");
    }

    @Command(
            name = "remove",
            description = "Remove a member permanently. If the member is a voter, the command waits until the member "
                    + "no longer votes. To join again, the machine needs an empty data directory.")
    void remove(
            @Parameters(
                            paramLabel = "ID|NAME",
                            description = "The member's ID or name, as shown by 'quorumvip members list'.")
                    String idOrName,
            @Option(
                            names = {"-y", "--yes"},
                            description = "Do not ask for confirmation before removing a running member.")
                    boolean yes,
            @Mixin WaitOption wait,
            @Mixin ConnectionOptions connection)
            throws AgentCallException {
        AgentClient client = connection.client();
        if (!yes
                && asking.canAsk()
                && isAlive(client, idOrName)
                && !asking.agrees(
                        "member " + idOrName
                                + " is alive. For maintenance, use 'quorumvip node drain' instead. Remove the member permanently?")) {
            throw new CommandFailedException("nothing was changed");
        }
        VoteWait vote = new VoteWait(client, idOrName);
        if (wait.isGiven()) {
            Evacuation goal = Evacuation.of(Evacuation.Kind.REMOVAL, client, idOrName);
            client.delete(ApiPaths.member(idOrName));
            NodeStatus status = wait.await(client, "the removal of member " + idOrName, goal);
            print("member " + idOrName + " is removed");
            vote.warning(status).ifPresent(this::print);
        } else {
            client.delete(ApiPaths.member(idOrName));
            print("member " + idOrName + " is being removed. Run 'quorumvip members list' to check the progress");
            vote.afterRemoval().ifPresent(this::print);
        }
    }

    /** As the agent sees it, which also finds the member that is to go. */
    private static boolean isAlive(AgentClient client, String idOrName) throws AgentCallException {
        return Boolean.TRUE.equals(
                client.get(ApiPaths.member(idOrName), MemberStatus.class).live());
    }
}
