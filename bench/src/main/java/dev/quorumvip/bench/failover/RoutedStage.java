package dev.quorumvip.bench.failover;

import dev.quorumvip.bench.contender.QuorumVipContender;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.bgp.Bgp;
import dev.quorumvip.e2e.bgp.Daemon;
import dev.quorumvip.e2e.bgp.WatchedService;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Three agents with a watched service, in three subnets behind a router or, for comparison, on one segment. */
record RoutedStage(QuorumVipContender profile, Cluster cluster, WatchedService service) implements AutoCloseable {
    static final List<Mishap> MISHAPS =
            List.of(Mishap.KILL, Mishap.STOP, Mishap.LINK_DOWN, Mishap.PARTITION, Mishap.TERM, Mishap.LEADER_KILL);

    private static final int NODES = 3;
    private static final Duration INTERVAL = Duration.ofMillis(2);
    private static final Duration SETTLED = Duration.ofSeconds(90);
    private static final Duration RECENTLY = Duration.ofMillis(300);

    /** A node that was away has then caught up with the log, so that one fault is measured and not two. */
    private static final Duration QUIET = Duration.ofSeconds(1);

    /**
     * @param mending the outage after the fault was undone, until all nodes could hold the VIP again
     * @param outOfTurn requests that one server processed while another had the VIP
     */
    record Result(Duration outage, Duration mending, int outOfTurn, boolean back) {}

    /** @param daemon empty for layer 2 */
    static RoutedStage open(QuorumVipContender profile, Optional<Daemon> daemon, Path directory) throws Exception {
        Cluster cluster =
                Cluster.on(daemon.isPresent() ? TestNetwork.routed(NODES) : TestNetwork.create(NODES), directory);
        try {
            if (daemon.isPresent()) {
                new Bgp(cluster, Collections.nCopies(NODES, daemon.get()), Bgp.Peering.PLAIN).startAll();
            }
            cluster.found(cluster.nodes(), "--failover-profile", profile.profile());
            await(cluster, "a cluster", () -> cluster.awaitFounded(SETTLED));
            WatchedService service = new WatchedService(cluster, INTERVAL);
            await(
                    cluster,
                    "the definition",
                    () -> service.define(daemon.isPresent() ? "route" : "layer2")
                                    .status()
                            == 202);
            RoutedStage stage = new RoutedStage(profile, cluster, service);
            stage.settle();
            return stage;
        } catch (Exception e) {
            cluster.close();
            throw e;
        }
    }

    Result run(Mishap mishap, Duration phase) throws InterruptedException {
        service.served().forgetBefore(Instant.now().minus(QUIET));
        System.gc(); // now, so that no collection stops the client later
        Thread.sleep(phase);
        Node target = (mishap.befallsLeader() ? cluster.leader() : server()).orElseThrow();
        Instant at = Instant.now();
        mishap.fault().inject(cluster, target);
        Thread.sleep(profile.faultLasts());
        boolean back = server().isPresent();
        Instant mended = Instant.now();
        mishap.fault().mend(cluster, target);
        settle();
        Instant end = Instant.now();
        return new Result(
                service.outage(at, mended),
                service.outage(mended, end),
                service.served().outOfTurn(at, end).size(),
                back);
    }

    private Optional<Node> server() {
        return service.serverSince(Instant.now().minus(RECENTLY));
    }

    /** Waits until every node could hold the VIP, and one serves it that does not lead. */
    private void settle() throws InterruptedException {
        for (int look = 0; look < 2; look++) {
            Thread.sleep(QUIET);
            await(cluster, "a settled cluster", () -> {
                Optional<Node> server = server();
                return cluster.nodes().stream().allMatch(this::isReady)
                        && server.isPresent()
                        && cluster.leader()
                                .filter(leader -> !leader.equals(server.get()))
                                .isPresent();
            });
        }
    }

    private boolean isReady(Node node) {
        return cluster.rest(node).ready()
                && service.shownBy(node)
                        .filter(vip -> vip.path("unable").isEmpty())
                        .isPresent();
    }

    private static void await(Cluster cluster, String what, BooleanSupplier condition) {
        if (!Cluster.await(SETTLED, condition)) {
            throw new IllegalStateException("not within " + SETTLED + ": " + what + "\n" + cluster.condition());
        }
    }

    @Override
    public void close() {
        service.close();
        cluster.close();
    }
}
