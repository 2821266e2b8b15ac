package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.bgp.Bgp;
import dev.quorumvip.e2e.bgp.Bgp.Peering;
import dev.quorumvip.e2e.bgp.Daemon;
import dev.quorumvip.e2e.bgp.WatchedService;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.ServedRequests.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three nodes in three subnets behind a router. The first and the third run BIRD, the second FRR. */
@Tag("thorough")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // the fields are set before the tests
class RoutedIT {
    private static final List<Daemon> DAEMONS = List.of(Daemon.BIRD, Daemon.FRR, Daemon.BIRD);

    private static final String ANNOUNCEMENTS = "quorumvip_announcements";

    /** A session lasts for 60 to 90 s after a fault, and the VIP must move without its end. */
    private static final Duration BEFORE_HOLD_TIME = Duration.ofSeconds(55);

    /** How long a former holder keeps a route. */
    private static final Duration HANDOVER = Duration.ofSeconds(1);

    private TestNetwork network;
    private Cluster cluster;
    private Bgp bgp;
    private WatchedService service;
    private Node bird;
    private Node frr;
    private Node third;
    private Instant testStart;

    @BeforeAll
    void form() throws Exception {
        network = TestNetwork.routed(3);
        cluster = Cluster.withLongLease(network, "RoutedIT");
        bird = cluster.nodes().get(0);
        frr = cluster.nodes().get(1);
        third = cluster.nodes().get(2);
        // Neither is a VIP, so no daemon may announce them.
        for (Node node : cluster.nodes()) {
            node.namespace().ip("address", "add", "198.51.100.1/32", "dev", "lo", "metric", "100");
            node.namespace().ip("route", "add", "198.51.100.2/32", "dev", Node.INTERFACE);
        }
        bgp = new Bgp(cluster, DAEMONS, Peering.PLAIN);
        bgp.startAll();
        cluster.found(cluster.nodes(), "--bgp-ports", Bgp.OTHER_PORTS);
        assertThat(cluster.awaitFounded(PATIENCE)).as(cluster::condition).isTrue();
        service = new WatchedService(cluster, Duration.ofMillis(20));
        define("route");
        // A node fences the address once it knows the definition.
        await(
                "all nodes know the VIP",
                () -> cluster.nodes().stream()
                        .allMatch(node -> service.shownBy(node)
                                .filter(vip -> vip.path("state").asText().equals("HELD"))
                                .isPresent()));
        holdOn(bird);
        Instant since = Instant.now();
        await("more requests", () -> service.served().since(since).size() > 50);
    }

    @BeforeEach
    void begin() throws Exception {
        bgp.startAll();
        testStart = Instant.now();
    }

    @AfterEach
    void neverTwo() {
        assertThat(service.served().outOfTurn(testStart, Instant.now())).isEmpty();
        service.served().forgetBefore(Instant.now());
    }

    @AfterAll
    void close() {
        if (service != null) {
            service.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void theNewestHolderWinsWhileTheSessionOfTheFormerIsUp() {
        for (List<Node> pair : List.of(List.of(bird, frr), List.of(frr, third))) {
            Node former = pair.getFirst();
            holdOn(former);
            network.isolate(former);
            awaitServedByAnotherThan(former);
            // Between BIRD and FRR, only the MED may decide.
            moveTo(pair.getLast());
            for (String ip : service.ips()) {
                assertThat(bgp.announcers(ip)).contains(former);
            }
            network.rejoin(former);
            await("the stale routes are withdrawn", () -> announcersExclude(former));
        }
        assertThat(bgp.ask("show route where source = RTS_BGP"))
                .contains("203.0.113.5/32", "2001:db8:5::5/128")
                .doesNotContain("198.51.100.", "/24", "/64");
    }

    @Test
    @Order(2)
    void usesNoArpAndNoSubnet() {
        holdOn(bird);

        assertThat(service.define("route").body()).doesNotContain("subnet");
        assertThat(cluster.rest(bird).status().toString()).doesNotContain("203.0.113.0/24");
        assertThat(bird.namespace().ip("route", "show", "203.0.113.0/24")).isEmpty();
        for (Node node : cluster.nodes()) {
            assertThat(cluster.rest(node).get("/metrics").body().lines())
                    .filteredOn(line -> line.startsWith(ANNOUNCEMENTS))
                    .allMatch(line -> line.endsWith(" 0.0"));
            assertThat(service.shownBy(node).orElseThrow().path("seen")).isEmpty();
        }
    }

    @Test
    @Order(3)
    void onlyTheHolderServesWhenTheRouterSpreadsTraffic() throws Exception {
        holdOn(bird);
        String spread = "route %s %s metric 1 nexthop via %s nexthop via %s nexthop via %s";
        List<String> routes = List.of(
                spread.formatted("%s", service.ips().getFirst(), bird.address(), frr.address(), third.address()),
                spread.formatted("%s", service.ips().getLast(), bird.address6(), frr.address6(), third.address6()));
        routes.forEach(route -> network.hub().ip(route.formatted("add").split(" ")));
        assertThat(bgp.nextHops(service.ips().getFirst())).containsAll(cluster.nodes());

        // A frozen agent leaves its addresses on the interface.
        cluster.pause(bird);
        awaitServedByAnotherThan(bird);
        Instant moved = Instant.now();
        await("more requests", () -> service.served().since(moved).size() > 100);
        assertThat(service.served().since(moved)).extracting(Request::server).doesNotContain(bird.name());

        cluster.resume(bird);
        routes.forEach(route -> network.hub().ip(route.formatted("delete").split(" ")));
    }

    @Test
    @Order(4)
    void aMachineWithoutASessionLosesTheVipAndStatusSaysWhy() throws Exception {
        holdOn(third);

        bgp.kill(third);

        awaitServedByAnotherThan(third);
        await("the reason", () -> unable(bird).equals(Set.of("n3 NO_BGP_SESSION")));
        assertThat(cluster.cli(bird, "status", "-o", "json").output()).contains("NO_BGP_SESSION");
        bgp.start(third);

        bgp.ask("disable n2_ipv6");
        await("one family is not enough", () -> unable(bird).equals(Set.of("n2 NO_BGP_SESSION")));
        bgp.ask("enable n2_ipv6");
        holdOn(frr);
    }

    @Test
    @Order(5)
    void aVipChangesItsModeUnderItsGrant() {
        holdOn(frr);

        define("layer2");
        await("the routes are withdrawn", () -> announcersExclude(frr));
        define("route");

        await("the routes are back", () -> routedTo(frr));
        assertThat(service.shownBy(bird)
                        .orElseThrow()
                        .at("/lastTransition/reason")
                        .asText())
                .isEqualTo("MOVED");
    }

    @Test
    @Order(6)
    void theRoutesOfAKilledAgentAreWithdrawn() {
        holdOn(third);

        cluster.kill(third);

        awaitServedByAnotherThan(third);
        await("BIRD withdraws both routes", () -> announcersExclude(third));
        cluster.restart(third);
        assertThat(cluster.awaitReady(List.of(third), PATIENCE)).isTrue();
        assertThat(third.namespace().ip("-6", "route", "show", "proto", "81")).isEmpty();
    }

    @Test
    @Order(7)
    void theRouterKeepsARouteDuringPlannedMoves() throws Exception {
        holdOn(bird);

        assertRouteOutlasts(() -> moveTo(frr));
        assertRouteOutlasts(() -> moveTo(third));
        assertRouteOutlasts(() -> {
            cluster.terminate(third);
            awaitServedByAnotherThan(third);
        });

        await("the agent has stopped", () -> !cluster.runs(third));
        for (String family : List.of("-4", "-6")) {
            assertThat(third.namespace().ip(family, "route", "show", "table", "all"))
                    .doesNotContain("proto 81");
            assertThat(third.namespace().ip(family, "rule")).doesNotContain("proto 81");
        }
        await(
                "the former holders have withdrawn their routes",
                () -> service.ips().stream().allMatch(ip -> bgp.announcers(ip).size() == 1));
        cluster.restart(third);
        assertThat(cluster.awaitReady(List.of(third), PATIENCE)).isTrue();
    }

    @Test
    @Order(8)
    void leavesAHolderWhoseRouterAcknowledgesNothing() {
        for (Node holder : List.of(bird, frr)) {
            assertLeavesDeadUplink(holder, "tcp");
        }
    }

    @Test
    @Order(9)
    void worksBesideTheRoutesOfExistingDaemons() throws Exception {
        replaceDaemons(Peering.REFLECTED);
        for (Node node : cluster.nodes()) {
            await(
                    "the own routes of " + node,
                    () -> ExistingDaemons.ownAddresses(node).stream()
                            .allMatch(ip -> bgp.nextHops(ip).equals(List.of(node))));
        }

        // Each successor has imported the route of the former holder, whose session is still up.
        for (Node holder : List.of(frr, bird)) {
            holdOn(holder);
            long answered = pingsAnswered(holder);
            await("the agent pings the router", () -> pingsAnswered(holder) > answered + 1);
            assertLeavesDeadUplink(holder, "tcp, icmp");
        }
        holdOn(third);
        assertRouteOutlasts(() -> moveTo(frr));
        assertRouteOutlasts(() -> moveTo(bird));
        assertThat(bgp.ask("show route where source = RTS_BGP")).doesNotContain("198.51.100.", "/24", "/64");
    }

    @ParameterizedTest
    @EnumSource(names = {"LINK_LOCAL", "UNNUMBERED"})
    @Order(10)
    void worksWithoutGlobalAddressesAndWithOtherPortsAndTimers(Peering peering) throws Exception {
        replaceDaemons(peering);

        holdOn(frr);
        holdOn(bird);
        assertThat(bgp.ask("show protocols all n1_ipv6")).containsPattern("Hold timer: .*/45");
        assertThat(bgp.ask("show protocols all n2_ipv6")).containsPattern("Hold timer: .*/45");
    }

    @Test
    @Order(11)
    void worksWithIbgpBfdAndAPassword() throws Exception {
        replaceDaemons(Peering.INTERNAL_WITH_BFD_AND_PASSWORD);

        await(
                "six BFD sessions",
                () -> bgp.ask("show bfd sessions")
                                .lines()
                                .filter(line -> line.contains(" Up "))
                                .count()
                        == 6);
        holdOn(frr);
        holdOn(bird);
    }

    /** The VIP is paused meanwhile. Otherwise it would move, and avoid its former holder for longer each time. */
    private void replaceDaemons(Peering peering) throws IOException {
        await("the VIP is paused", () -> service.define("route", true).status() == 202);
        bgp.killAll();
        await(
                "no node has a session",
                () -> cluster.nodes().stream().allMatch(node -> unable(bird).contains(node + " NO_BGP_SESSION")));
        bgp = new Bgp(cluster, DAEMONS, peering);
        if (peering == Peering.REFLECTED) {
            for (Node node : cluster.nodes()) {
                bgp.configure(node, ExistingDaemons.configure(cluster, node, DAEMONS.get(node.number() - 1)));
            }
        }
        bgp.startAll();
        await("all nodes have their sessions", () -> unable(bird).isEmpty());
        define("route");
    }

    /** The router may lose the route only if a busy machine has needed longer for the move than the former holder waits. */
    private void assertRouteOutlasts(Runnable move) throws Exception {
        Path log = Files.createTempFile(cluster.directory(), "routes", ".log");
        Process monitor = network.hub().start(List.of("env", "TZ=UTC", "ip", "-tshort", "monitor", "route"), log);
        try {
            awaitMark(log, "192.0.2.1");
            Instant earliest = Instant.now().plus(HANDOVER);
            move.run();
            awaitMark(log, "192.0.2.2");
            assertThat(Files.readAllLines(log))
                    .filteredOn(line -> service.ips().stream().anyMatch(line::contains))
                    .isNotEmpty()
                    .filteredOn(line -> line.contains("Deleted"))
                    .allSatisfy(line -> assertThat(Instant.parse(line.substring(1, line.indexOf(']')) + "Z"))
                            .isAfter(earliest));
        } finally {
            monitor.destroy();
        }
    }

    private void awaitMark(Path log, String mark) {
        await("the monitor shows " + mark, () -> {
            network.hub().ip("route", "add", "blackhole", mark);
            network.hub().ip("route", "delete", "blackhole", mark);
            return String.join("", Cluster.lastLines(log)).contains(mark);
        });
    }

    /** The router drops the client's traffic with the holder, and these protocols between the holder and itself. The agents still talk. */
    private void assertLeavesDeadUplink(Node holder, String protocols) {
        holdOn(holder);
        String rules = """
                table inet dead {
                    chain input { type filter hook input priority 0; iifname "%1$s" meta l4proto { %2$s } drop; }
                    chain forward { type filter hook forward priority 0; iifname "segment" oifname "%1$s" drop; }
                }""";
        Programs.run(network.hub().inside(List.of("nft", rules.formatted(holder.port(), protocols))));

        awaitServedByAnotherThan(holder);

        assertThat(bgp.announcers(service.ips().getFirst()))
                .as("the session is still up")
                .contains(holder);
        await("the reason", () -> unable(third).contains(holder + " NO_BGP_SESSION"));
        Programs.run(network.hub().inside(List.of("nft", "delete table inet dead")));
    }

    private static long pingsAnswered(Node node) {
        String counter = Programs.run(node.namespace().inside(List.of("nstat", "-asz", "IcmpInEchoReps")));
        return Long.parseLong(counter.replaceFirst("(?s).*IcmpInEchoReps +([0-9]+).*", "$1"));
    }

    private void define(String advertise) {
        await("the VIP is accepted", () -> service.define(advertise).status() == 202);
    }

    private void holdOn(Node node) {
        await("all nodes could hold the VIP", () -> unable(node).isEmpty());
        moveTo(node);
    }

    private void moveTo(Node node) {
        await("the VIP is held by " + node, () -> {
            JsonNode vip = service.shownBy(node).orElseThrow();
            if (!vip.at("/holder/name").asText().equals(node.name())) {
                cluster.rest(node).request("POST", WatchedService.PATH + "/move", "{\"to\":\"" + node + "\"}");
                return false;
            }
            return vip.path("state").asText().equals("HELD") && routedTo(node);
        });
        Instant since = Instant.now();
        await(node + " serves", () -> service.serverSince(since).equals(Optional.of(node)));
    }

    private boolean routedTo(Node node) {
        return service.ips().stream().allMatch(ip -> bgp.nextHops(ip).equals(List.of(node)));
    }

    private boolean announcersExclude(Node node) {
        return service.ips().stream().noneMatch(ip -> bgp.announcers(ip).contains(node));
    }

    private void awaitServedByAnotherThan(Node former) {
        Instant since = Instant.now();
        await(
                "another node than " + former + " serves",
                () -> service.serverSince(since)
                        .filter(node -> !node.equals(former))
                        .isPresent());
    }

    private Set<String> unable(Node asked) {
        return service.shownBy(asked)
                .orElseThrow()
                .path("unable")
                .valueStream()
                .map(why -> why.path("node").asText() + " " + why.path("reason").asText())
                .collect(Collectors.toSet());
    }

    private void await(String what, BooleanSupplier condition) {
        if (!Cluster.await(BEFORE_HOLD_TIME, condition)) {
            throw new AssertionError("not within %s: %s%n%s%n%s%n%s"
                    .formatted(
                            BEFORE_HOLD_TIME,
                            what,
                            bgp.ask("show protocols"),
                            bgp.ask("show route all where source = RTS_BGP"),
                            cluster.condition()));
        }
    }
}
