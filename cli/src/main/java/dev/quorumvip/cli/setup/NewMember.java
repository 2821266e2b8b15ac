package dev.quorumvip.cli.setup;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.MemberList;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.cli.connection.ApiPaths;
import dev.quorumvip.cli.connection.CallOptions;
import dev.quorumvip.cli.connection.Polling;
import dev.quorumvip.cli.connection.StatusWait;
import dev.quorumvip.cli.service.AgentService;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.ClientTls;
import dev.quorumvip.client.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The agent of this machine on its way into a cluster. */
final class NewMember implements AutoCloseable {
    /** As 'init' and 'join' configure it. */
    static final Endpoint AGENT = Endpoint.http("127.0.0.1:9900");

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration ASK_AGAIN = Duration.ofMillis(100);

    /** A node is unable to hold a new virtual IP until it has learned of it. */
    private static final Duration UNABLE_FOR = Duration.ofSeconds(5);

    private final AgentClient client;

    /** @param endpoint its REST address */
    NewMember(AgentService service, Endpoint endpoint) {
        Optional<ClientTls> tls = service.witnessTls().map(CallOptions::identity);
        client = new AgentClient(tls.isPresent() ? Endpoint.https(endpoint.hostPort()) : endpoint, PATIENCE, tls);
    }

    AgentClient client() {
        return client;
    }

    /** Asks until it is one of a cluster whose majority it reaches; false if it is not within a minute. */
    boolean joined() throws AgentCallException {
        return await(() -> {
            ClusterStanding standing = client.get("/v1/cluster", ClusterStanding.class);
            return standing.clusterId() != null
                    && standing.quorum().state() == QuorumState.CONFIRMED
                    && standing.leader() != null;
        });
    }

    /** Waits until a node holds the virtual IP, and returns it then, or when that is hopeless, or after a minute. */
    Optional<VipStatus> placed(String name) throws AgentCallException {
        long begun = System.nanoTime();
        NodeStatus last = StatusWait.until(
                client,
                now -> vip(now, name)
                        .filter(vip -> vip.state() == VipState.HELD
                                || vip.addressConflict() != null
                                || (!vip.unable().isEmpty() && System.nanoTime() - begun > UNABLE_FOR.toNanos()))
                        .isPresent());
        return vip(last, name);
    }

    private static Optional<VipStatus> vip(NodeStatus status, String name) {
        return status.vips().stream().filter(vip -> vip.name().equals(name)).findFirst();
    }

    /**
     * Waits until no other member has the former address and as many members vote as before. Then the next machine can move. False if
     * that takes more than a minute.
     */
    boolean replaced(ClusterAddress former, int voters) throws AgentCallException {
        return await(() -> {
            List<MemberStatus> members =
                    client.get(ApiPaths.MEMBERS, MemberList.class).members();
            return members.stream()
                            .noneMatch(
                                    member -> !member.self() && member.address().equals(former.toString()))
                    && members.stream()
                                    .filter(member -> member.role() == Role.VOTER)
                                    .count()
                            >= voters;
        });
    }

    /** What it waits for, in its own words, as further lines of an error. */
    String waitingFor() throws AgentCallException {
        List<String> warnings = client.get(ApiPaths.STATUS, NodeStatus.class).warnings();
        return warnings.isEmpty() ? "" : "\nThe agent reports:\n  " + String.join("\n  ", warnings);
    }

    private static boolean await(Polling.Question question) throws AgentCallException {
        return Polling.await(question, PATIENCE, ASK_AGAIN);
    }

    @Override
    public void close() {
        client.close();
    }
}
