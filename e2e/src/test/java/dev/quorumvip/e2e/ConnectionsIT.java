package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.PublishedService;
import dev.quorumvip.e2e.probe.WaitingSockets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Both ends of a waiting connection learn that its VIP has moved. One of the four members is a spare. */
@SuppressWarnings("NullAway.Init") // the containers are made when the cluster is formed
class ConnectionsIT extends ClusterFixture {
    private static final String VIP6 = TestNetwork.SUBNET6 + "50";
    private static final List<String> VIPS = List.of(VIP, VIP6);
    private static final String DEFINITION = "{\"addresses\":[\"" + CIDR + "\",\"" + VIP6 + "/64\"]%s}";

    private static final int LOCAL_PORT = 6000;
    private static final int CONTAINER_PORT = 6001;
    private static final int REDIRECTED_PORT = 6002;
    private static final int EACH = 5;

    /** A holder lists a few connections several times a second, and a successor tickles them twice within this time. */
    private static final Duration SOME_ROUNDS = Duration.ofMillis(1_500);

    /**
     * Until the voters have a holder's new connections, which no agent shows. The holder pauses between two listings for 250
     * times as long as one takes, and that grows with the connections of all namespaces.
     */
    private static final Duration LISTED = Duration.ofSeconds(8);

    /** Later, the client's kernel would find the new holder by itself. */
    private static final Duration STILL_CACHED = Duration.ofSeconds(15);

    private final Map<String, WaitingSockets> clients = new LinkedHashMap<>();
    private final Map<String, WaitingSockets> servers = new LinkedHashMap<>();
    private PublishedService containers;

    @Override
    int nodeCount() {
        return 4;
    }

    @Override
    void form() throws Exception {
        cluster.found(nodes().subList(0, 3), "--max-voters", "3");
        assertThat(cluster.awaitVoters(3, node(1), PATIENCE)).isTrue();
        cluster.start(spare(), cluster.optionsAlone(spare()).joining(nodes().subList(0, 3)));
        awaitAllReady();
        containers = PublishedService.publish(network, VIPS);
        nodes().forEach(node -> VIPS.forEach(vip -> translate(node, vip)));
        // As ufw and firewalld do.
        assertThat(nft(network.client(), """
                table inet firewall {
                    chain input { type filter hook input priority 0; meta l4proto tcp ct state invalid drop; }
                }
                """)).matches(Programs.Outcome::succeeded);
    }

    private static void translate(Node node, String vip) {
        String inside = PublishedService.containerAddress(vip);
        String rule =
                "add rule " + (vip.equals(VIP) ? "ip" : "ip6") + " docker published fib daddr type local tcp dport ";
        assertThat(nft(node, rule + CONTAINER_PORT + " dnat to " + inside)).matches(Programs.Outcome::succeeded);
        assertThat(nft(node, rule + REDIRECTED_PORT + " redirect to :" + LOCAL_PORT))
                .matches(Programs.Outcome::succeeded);
    }

    @Override
    void unform() {
        if (containers != null) {
            containers.close();
        }
    }

    @AfterEach
    void closeSockets() {
        clients.values().forEach(WaitingSockets::close);
        servers.values().forEach(WaitingSockets::close);
        clients.clear();
        servers.clear();
    }

    @BeforeEach
    void prepare() {
        redefine("");
    }

    @Test
    void aMoveEndsThemOnBothEndsButNotWhatIsOnlyForwarded() throws Exception {
        holdOn(node(1));
        connectOnEveryPath(node(1));
        try (WaitingSockets outside = WaitingSockets.listen(network.client(), LOCAL_PORT);
                WaitingSockets forwarded = WaitingSockets.connect(
                        PublishedService.container(node(1)), TestNetwork.CLIENT_ADDRESS, LOCAL_PORT, 1)) {
            move("default", spare());
            awaitEnded(clients);
            awaitEnded(servers);
            forwarded.send();
            awaitTrue("the forwarded connection works", () -> outside.received() == 1);
        }
    }

    @Test
    @Tag("thorough")
    void aSpareThatStopsClosesItsSideFirst() throws Exception {
        holdOn(spare());
        connectOnEveryPath(spare());
        Fault.TERMINATE.inject(cluster, spare());
        awaitEnded(clients);
        awaitEnded(servers);
        Fault.TERMINATE.mend(cluster, spare());
        awaitAllReady();
    }

    @Test
    void afterAPowerFailureTheSuccessorEndsThemAndTheFormerHolderWhenItIsBack() throws Exception {
        redefine(",\"priorities\":{\"" + spare().name() + "\":200}");
        holdOn(node(2));
        connectFromOutside(node(2));
        Thread.sleep(LISTED);

        Fault.ISOLATE.inject(cluster, node(2));
        Fault.KILL.inject(cluster, node(2));
        awaitEnded(clients);
        assertThat(servers.values()).allMatch(server -> server.open() > 0);
        Fault.ISOLATE.mend(cluster, node(2));
        Fault.KILL.mend(cluster, node(2));
        awaitAllReady();
        awaitEnded(servers);
    }

    @Test
    @Tag("thorough")
    void aHolderThatWasCutOffClosesItsSideWhenItHearsOfTheMove() throws Exception {
        holdOn(node(3));
        connectFromOutside(node(3));
        Thread.sleep(LISTED);

        Fault.UNPLUG.inject(cluster, node(3));
        awaitEnded(clients);
        Fault.UNPLUG.mend(cluster, node(3));
        awaitEnded(servers);
        awaitAllReady();
    }

    @Test
    @Tag("thorough")
    void deletingTheVipEndsThem() throws Exception {
        // A node that forwards packets would redirect clients to the holder that it remembers.
        holdOn(node(2));
        node(1).namespace()
                .ip("neighbour", "replace", VIP6, "lladdr", node(2).mac().toString(), "dev", "eth0", "nud", "stale");
        holdOn(node(1));
        connectOnEveryPath(node(1));
        assertThat(rest(node(1)).request("DELETE", "/v1/vips/default", "").status())
                .isEqualTo(202);
        awaitEnded(clients);
        awaitEnded(servers);
        redefine("");
    }

    @Test
    void aVipThatReturnsWithoutHavingBeenElsewhereKeepsThem() throws Exception {
        holdOn(node(3));
        redefine(",\"nodes\":[\"" + node(3).name() + "\"]");
        connectFromOutside(node(3));
        Thread.sleep(SOME_ROUNDS);
        Fault.PAUSE.inject(cluster, node(3));
        awaitTrue(
                "the VIP has no holder",
                () -> shown().path("holder").path("name").asText().isEmpty());
        Fault.PAUSE.mend(cluster, node(3));
        awaitServed(Instant.now());
        Thread.sleep(SOME_ROUNDS);
        assertAllWork();
    }

    @Test
    @Tag("thorough")
    void withKeepTheySurviveAMoveAndItsReversal() throws Exception {
        redefine(",\"connections\":\"keep\"");
        holdOn(node(1));
        connectFromOutside(node(1));
        holdOn(node(2));
        Thread.sleep(SOME_ROUNDS);
        holdOn(node(1));
        assertAllWork();
    }

    @Test
    void aNeighborThatIgnoresAnnouncementsFollowsAMove() throws Exception {
        NetworkNamespace client = network.client();
        holdOn(node(1));
        VIPS.forEach(vip -> client.ip("neighbour", "flush", "to", vip));
        client.sysctl("net.ipv4.conf.eth0.drop_gratuitous_arp=1");
        client.sysctl("net.ipv6.conf.eth0.drop_unsolicited_na=1");
        servers.put("local", WaitingSockets.listen(node(1).namespace(), LOCAL_PORT));
        connect("outside", client, LOCAL_PORT);
        closeSockets();
        holdOn(node(2));
        for (String vip : VIPS) {
            BooleanSupplier follows = () -> client.ip("neighbour", "show", "to", vip)
                    .contains(node(2).mac().toString());
            assertThat(Cluster.await(STILL_CACHED, follows))
                    .as("the client has the new MAC address of " + vip)
                    .isTrue();
        }
        client.sysctl("net.ipv4.conf.eth0.drop_gratuitous_arp=0");
        client.sysctl("net.ipv6.conf.eth0.drop_unsolicited_na=0");
    }

    private Node spare() {
        return node(4);
    }

    /** Returns when all members have the definition. */
    private void redefine(String more) {
        awaitTrue(
                "the definition is accepted",
                () -> define(DEFINITION.formatted(more)).status() == 202);
        awaitServed(Instant.now());
        awaitTrue(
                "all members have the definition",
                () -> nodes().stream()
                                .map(node -> rest(node)
                                        .get("/v1/vips/default")
                                        .json()
                                        .path("revision"))
                                .distinct()
                                .count()
                        == 1);
    }

    private void holdOn(Node node) {
        awaitTrue("the VIP is on " + node, () -> {
            if (VIPS.stream().allMatch(vip -> hasAddress(node, vip))) {
                return true;
            }
            // Refused until the node has reported that it can hold the VIP.
            rest(node(1)).request("POST", "/v1/vips/default/move", "{\"to\":\"" + node + "\"}");
            return false;
        });
    }

    private void connectFromOutside(Node holder) throws Exception {
        servers.put("local", WaitingSockets.listen(holder.namespace(), LOCAL_PORT));
        servers.put("container", WaitingSockets.listen(PublishedService.container(holder), CONTAINER_PORT));
        connect("outside", network.client(), LOCAL_PORT, CONTAINER_PORT, REDIRECTED_PORT);
    }

    private void connectOnEveryPath(Node holder) throws Exception {
        connectFromOutside(holder);
        connect("the holder", holder.namespace(), LOCAL_PORT, CONTAINER_PORT);
        connect("its container", PublishedService.container(holder), LOCAL_PORT);
    }

    private void connect(String origin, NetworkNamespace from, int... ports) throws Exception {
        for (String vip : VIPS) {
            for (int port : ports) {
                clients.put(origin + " to " + vip + " port " + port, WaitingSockets.connect(from, vip, port, EACH));
            }
        }
        awaitTrue(
                "all connections are accepted",
                () -> servers.values().stream().mapToInt(WaitingSockets::open).sum() == EACH * clients.size());
    }

    private static void awaitEnded(Map<String, WaitingSockets> ends) {
        Cluster.await(PATIENCE, () -> waiting(ends).isEmpty());
        assertThat(waiting(ends)).as("ends that still wait").isEmpty();
    }

    private static List<String> waiting(Map<String, WaitingSockets> ends) {
        List<String> waiting = new ArrayList<>();
        ends.forEach((name, sockets) -> {
            if (sockets.open() > 0) {
                waiting.add(name + ": " + sockets.open());
            }
        });
        return waiting;
    }

    private void assertAllWork() throws Exception {
        assertThat(clients)
                .allSatisfy((name, client) -> assertThat(client.open()).as(name).isEqualTo(EACH));
        for (WaitingSockets client : clients.values()) {
            client.send();
        }
        awaitTrue(
                "the servers receive on every connection",
                () -> servers.values().stream()
                                .mapToInt(WaitingSockets::received)
                                .sum()
                        == EACH * clients.size());
    }
}
