package dev.quorumvip.cli.setup;

import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.app.config.ConfigProblem;
import dev.quorumvip.agent.app.config.ConfigSource;
import dev.quorumvip.agent.app.config.HostPort;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.raft.transport.HandOut;
import dev.quorumvip.agent.raft.transport.JoinToken;
import dev.quorumvip.api.IpText;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.service.AgentService;
import dev.quorumvip.cli.service.ServiceChange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The checks of {@code init}, {@code join} and {@code members readdress}. None of them changes anything. */
record SetupChecks(AgentService service, LocalMachine machine) {
    /** Refuses a cluster address that is not permanently on this machine. */
    void requireOwn(ClusterAddress own) throws IOException {
        String ip = IpText.of(own.ip());
        if (!machine.has(own.ip())) {
            throw CommandFailedException.usage(ip + " is not an address of this machine. "
                    + "Check it with 'ip address', or add it to an interface first. Nothing was changed.");
        }
        if (machine.holdsAsVip(own.ip())) {
            throw CommandFailedException.usage(ip + " is a virtual IP, which can move to another machine. "
                    + "Give an address that belongs to this machine. Nothing was changed.");
        }
    }

    /** Refuses a change after which the agent could not start. */
    void requireStartable(ServiceChange change, ClusterAddress own) throws IOException {
        service.requireControl();
        ConfigInspection config = inspect(change);
        List<String> problems = new ArrayList<>();
        for (ConfigProblem problem : config.problems()) {
            if (!change.writesFileOf(problem.key())) {
                // The lines of the draft are not those of the file.
                problems.add(new ConfigProblem(
                                problem.key(),
                                new ConfigSource.Default(),
                                problem.reason(),
                                problem.predicate(),
                                problem.fileError())
                        .toString());
            }
        }
        config.missing().forEach(key -> problems.add(key.yaml() + " is required"));
        if (!problems.isEmpty()) {
            throw CommandFailedException.usage("nothing was changed, because the agent would not start with "
                    + service.configFile() + ":\n  " + String.join("\n  ", problems));
        }
        // The agent that runs now has these ports, and is restarted.
        boolean runs = service.runs();
        if (!runs || service.clusterAddress().filter(own::equals).isEmpty()) {
            requireFree(ConfigKey.BIND_CLUSTER, own.toSocketAddress(), true);
        }
        InetSocketAddress http = config.bindHttp().orElseThrow().resolve();
        if (!http.getAddress().isAnyLocalAddress() && !machine.has(http.getAddress())) {
            throw CommandFailedException.usage("bind-http: " + IpText.of(http.getAddress())
                    + " is not an address of this machine. Correct it in " + service.configFile()
                    + ". Nothing was changed.");
        }
        if (!runs) {
            requireFree(ConfigKey.BIND_HTTP, http, false);
        }
    }

    private ConfigInspection inspect(ServiceChange change) throws IOException {
        Path draft = Files.createTempFile("quorumvip", ".yaml");
        try {
            return machine.inspect(service.files(Files.writeString(draft, change.config())));
        } finally {
            Files.delete(draft);
        }
    }

    private void requireFree(ConfigKey key, InetSocketAddress address, boolean alsoUdp) {
        try {
            machine.bindTcp(address);
            if (alsoUdp) {
                machine.bindUdp(address);
            }
        } catch (IOException e) {
            throw new CommandFailedException(
                    key.yaml() + ": the agent could not listen on "
                            + new HostPort(IpText.of(address.getAddress()), address.getPort()) + " (" + e.getMessage()
                            + "). Stop the process that 'ss -lnp' shows on that port, or use another port. Nothing was changed.");
        }
    }

    /** Refuses a member whose TCP port cannot be reached from {@code own}. */
    void requireOpen(ClusterAddress own, ClusterAddress member) {
        String firewall = "port " + member.port() + " (TCP and UDP)";
        try {
            machine.connect(own.ip(), member);
        } catch (SocketTimeoutException e) {
            throw new CommandFailedException(member + " does not answer on TCP. Check the address, and open " + firewall
                    + " in the firewalls. Nothing was changed.");
        } catch (IOException e) {
            throw new CommandFailedException("cannot connect to " + member + " (" + e.getMessage()
                    + "). Check the address, and run 'systemctl status quorumvip' on that machine. Its firewall must allow "
                    + firewall + ". Nothing was changed.");
        }
    }

    /** Refuses a token for which the member does not hand out the secret. */
    HandOut.Reply redeem(ClusterAddress own, ClusterAddress member, JoinToken token) {
        HandOut.Reply reply = machine.redeem(own.ip(), member, token);
        String again = ". To get a new command, run 'quorumvip members add' on that machine";
        String refusal = switch (reply.answer()) {
            case GRANTED -> "";
            case TOKEN_EXPIRED -> "the token expired at " + token.expires() + ", by the clock of " + member + again;
            case TOKEN_INVALID -> "wrong token: it was not made from the cluster secret of " + member + again;
            default -> member + " does not answer the token. Check that it runs 0.6.0 or later, and try again";
        };
        if (!refusal.isEmpty()) {
            throw new CommandFailedException(refusal + ". Nothing was changed.");
        }
        return reply;
    }

    /** The members whose TCP port can be reached from {@code own}. */
    List<ClusterAddress> answering(ClusterAddress own, List<ClusterAddress> members) {
        return members.stream().filter(member -> answers(own.ip(), member)).toList();
    }

    private boolean answers(InetAddress source, ClusterAddress member) {
        try {
            machine.connect(source, member);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** A member that has lost its data directory would found a second cluster with the same secret. */
    void requireNoFormerCluster(ClusterAddress own) {
        List<ClusterAddress> running = service.wasReset()
                ? List.of()
                : answering(
                        own,
                        machine.inspect(service.files(service.configFile())).peers());
        if (!running.isEmpty()) {
            throw new CommandFailedException(service.configFile() + " names a cluster that is running at "
                    + CommaList.of(running) + ". To join it, run 'quorumvip members add' there. To create a separate "
                    + "cluster, remove 'join' and 'initial-peers' from that file. Nothing was changed.");
        }
    }
}
