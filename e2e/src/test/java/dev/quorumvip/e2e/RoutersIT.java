package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.RoutedSegment;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.WireProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Machines on two segments, as routers are: VIPs stay reachable when their addresses change and when a switch port fails. */
@SuppressWarnings("NullAway.Init") // the field is set before each test
class RoutersIT extends ClusterFixture {
    private static final String PUBLIC = "203.0.113.5";
    private static final String FREE = "10.77.0.52";
    private static final String TAKEN = "10.77.0.53";
    private static final String GATEWAY = "fe80::1";
    private static final String PREFERS_FIRST = ",\"priorities\":{\"n1\":200},\"preemption\":{\"mode\":\"always\"}";

    /** Longer than it takes to move a VIP off a machine that is cut off. */
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(5);

    private RoutedSegment wan;

    @Override
    void form() throws Exception {
        wan = RoutedSegment.beside(network);
        super.form();
    }

    @Override
    void unform() {
        wan.close();
    }

    @AfterEach
    void removeVips() {
        nodes().forEach(wan::reconnect);
        for (String vip : List.of("wan", "lan1", "lan2")) {
            String path = "/v1/vips/" + vip;
            awaitTrue(
                    vip + " is deleted",
                    () -> rest(node(1)).request("DELETE", path, "").status() != 503);
            awaitTrue(vip + " is gone", () -> rest(node(1)).get(path).status() == 404);
        }
    }

    @Test
    void unchangedAddressesLoseNoPacketWhileOthersComeAndGo() throws Exception {
        network.observer().ip("address", "add", TAKEN + "/24", "dev", Node.INTERFACE);
        Node first = holder();
        awaitAnswer(network.client(), VIP);
        Instant from = Instant.now();

        setAddresses(VIP, FREE, TAKEN);
        awaitAnswer(network.client(), FREE);
        awaitTrue(
                "status shows the conflict",
                () -> shown().at("/addressConflict/address").asText().equals(TAKEN));
        setAddresses(VIP, TAKEN);
        awaitTrue("the removed address is gone", () -> !hasAddress(first, FREE));
        awaitTrue("another VIP can have it", () -> put("lan1", "\"address\":\"" + FREE + "/24\"") == 202);

        Instant until = Instant.now();
        awaitServed(until.plus(WireProbe.ECHO_PATIENCE));
        RecordingVerdict verdict = new RecordingVerdict(probe.recording(from, until));
        assertThat(verdict.lostEchoes()).as("lost echoes").isZero();
        assertThat(verdict.holdings()).extracting(RecordingVerdict.Holding::mac).containsExactly(first.mac());

        move("default", allBut(first).getFirst());
        Node second = awaitMovedFrom(first);
        assertThat(nodes()).noneMatch(node -> hasAddress(node, TAKEN));
        network.observer().ip("address", "delete", TAKEN + "/24", "dev", Node.INTERFACE);
        awaitTrue("the address is bound once it is free", () -> hasAddress(second, TAKEN));
        awaitTrue("the conflict is over", () -> !shown().hasNonNull("addressConflict"));
        setAddresses(VIP);
    }

    @Test
    void aVipLeavesAMachineWhoseSwitchPortStopsForwardingAndReturnsOnlyAfterIt() throws Exception {
        holdPublicAddressOnFirstNode();
        long moves = vip("wan").path("transitions").asLong();

        Instant blocked = Instant.now();
        wan.block(node(1));
        awaitTrue("the VIP answers elsewhere", () -> !hasAddress(node(1), PUBLIC) && isAnswered(wan.router(), PUBLIC));
        System.out.println("the VIP answered again after " + Duration.between(blocked, Instant.now()));
        Thread.sleep(Duration.ofSeconds(3)); // longer than a node that has failed a VIP is passed over
        assertThat(vip("wan").path("transitions").asLong()).as("moves").isEqualTo(moves + 1);
        assertThat(vip("wan").path("unable").toString()).isEqualTo("[{\"node\":\"n1\",\"reason\":\"CUT_OFF\"}]");

        wan.reconnect(node(1));
        awaitHeld("wan", node(1));
        awaitAnswer(wan.router(), PUBLIC);
    }

    @Test
    @Tag("thorough")
    void aVipStaysWhenTheOtherMachinesAreCutOff() throws Exception {
        holdPublicAddressOnFirstNode();
        // The holder asks the router only once it has heard other agents. Then it can also tell that one is cut off.
        wan.block(node(2));
        awaitTrue(
                "n2 is cut off",
                () -> vip("wan").path("unable").findValuesAsText("node").equals(List.of("n2")));
        wan.reconnect(node(2));
        awaitTrue("n2 is back", () -> vip("wan").path("unable").isEmpty());
        long moves = vip("wan").path("transitions").asLong();

        wan.splitOff(allBut(node(1)));
        Thread.sleep(LONG_ENOUGH);
        allBut(node(1)).forEach(wan::block);
        Thread.sleep(LONG_ENOUGH);

        assertThat(vip("wan").path("transitions").asLong()).as("moves").isEqualTo(moves);
        awaitAnswer(wan.router(), PUBLIC);
        assertThat(vip("wan").path("unable").findValuesAsText("node")).containsExactlyInAnyOrder("n2", "n3");
    }

    @Test
    void aGatewayMovesWhenItsOutsideInterfaceGoesDown() throws Exception {
        String own = "\"addressInterfaces\":{\"%s\":\"%s\"}".formatted(PUBLIC, RoutedSegment.INTERFACE);
        assertThat(put("wan", "\"addresses\":[\"%s/24\",\"%s/24\"],%s%s".formatted(FREE, PUBLIC, own, PREFERS_FIRST)))
                .isEqualTo(202);
        awaitHeld("wan", node(1));
        awaitAnswer(wan.router(), PUBLIC);
        awaitTrue(
                "another node shows both interfaces",
                () -> rest(node(2))
                                .get("/v1/vips/wan")
                                .json()
                                .at("/holder/interfaces")
                                .size()
                        == 2);

        node(1).namespace().ip("link", "set", RoutedSegment.INTERFACE, "down");
        try {
            awaitTrue(
                    "the VIP answers elsewhere", () -> !hasAddress(node(1), FREE) && isAnswered(wan.router(), PUBLIC));
            assertThat(hasAddress(node(1), PUBLIC)).isFalse();
        } finally {
            node(1).namespace().ip("link", "set", RoutedSegment.INTERFACE, "up");
        }
    }

    @Test
    void vipsLeaveAMachineWhosePortDropsTheirFrames() throws Exception {
        String ipv6 = "fd00:99::5";
        Programs.Outcome secured = nft(
                node(1).namespace(),
                "add table netdev port; add chain netdev port out { type filter hook egress device %s priority 0; };"
                                .formatted(Node.INTERFACE)
                        + " add rule netdev port out arp saddr ip " + FREE + " drop;"
                        + " add rule netdev port out ip6 saddr " + ipv6 + " drop");
        assertThat(secured.exitCode()).as(secured.output()).isZero();
        try {
            assertThat(put("lan1", "\"address\":\"" + FREE + "/24\"" + PREFERS_FIRST))
                    .isEqualTo(202);
            assertThat(put("lan2", "\"address\":\"" + ipv6 + "/64\"" + PREFERS_FIRST))
                    .isEqualTo(202);
            for (String vip : List.of("lan1", "lan2")) {
                Awaitility.await(vip + " has left n1")
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> vip(vip).path("unable")
                                        .toString()
                                        .equals("[{\"node\":\"n1\",\"reason\":\"UNANSWERED\"}]")
                                && List.of("n2", "n3")
                                        .contains(vip(vip).at("/holder/name").asText()));
            }
            awaitAnswer(network.client(), FREE);
        } finally {
            nft(node(1).namespace(), "delete table netdev port");
        }
        move("lan1", node(1));
        awaitHeld("lan1", node(1));
    }

    @Test
    void routersWhoseOnlyPublicAddressIsTheVipReachTheOutside() {
        NetworkNamespace router = node(1).namespace();
        router.sysctl("net.ipv4.ip_forward=1");
        router.sysctl("net.ipv6.conf.all.forwarding=1");
        router.ip(
                "route",
                "add",
                "198.51.100.0/24",
                "via",
                RoutedSegment.GATEWAY,
                "dev",
                RoutedSegment.INTERFACE,
                "onlink");
        router.ip(
                "route",
                "add",
                "fd00:198::/64",
                "via",
                RoutedSegment.GATEWAY6,
                "dev",
                RoutedSegment.INTERFACE,
                "onlink");
        network.client().ip("route", "add", "198.51.100.0/24", "via", node(1).address());
        network.client().ip("route", "add", "fd00:198::/64", "via", node(1).address6());
        Programs.Outcome masquerade = nft(
                router,
                "add table inet wall; add chain inet wall out { type nat hook postrouting priority 100; };"
                        + " add rule inet wall out oifname " + RoutedSegment.INTERFACE + " masquerade");
        assertThat(masquerade.exitCode()).as(masquerade.output()).isZero();

        holdPublicAddressOnFirstNode();

        for (String outside : List.of("198.51.100.2", "fd00:198::2")) {
            awaitAnswer(router, outside);
            awaitAnswer(network.client(), outside);
        }
    }

    @Test
    void twoSegmentsHaveTheSameLinkLocalGateway() throws Exception {
        assertThat(put("lan1", gatewayOn(Node.INTERFACE) + PREFERS_FIRST)).isEqualTo(202);
        assertThat(put("lan2", gatewayOn(Node.INTERFACE)))
                .as("on the same interface")
                .isEqualTo(409);
        assertThat(put("lan2", gatewayOn(RoutedSegment.INTERFACE) + PREFERS_FIRST))
                .isEqualTo(202);
        awaitHeld("lan1", node(1));
        awaitHeld("lan2", node(1));
        awaitGateway(network.client(), Node.INTERFACE);
        awaitGateway(wan.router(), "second");

        assertThat(put("lan2", gatewayOn(RoutedSegment.INTERFACE) + PREFERS_FIRST.replace("n1", "n2")))
                .isEqualTo(202);
        awaitHeld("lan2", node(2));
        awaitGateway(network.client(), Node.INTERFACE);
        awaitGateway(wan.router(), "second");

        for (String vip : List.of("lan1", "lan2")) {
            awaitTrue(
                    "an observer sees only the holder of " + vip,
                    () -> rest(node(3))
                            .get("/v1/vips/" + vip)
                            .json()
                            .at("/seen/0/verdict")
                            .asText()
                            .equals("HOLDER"));
            assertThat(vip(vip).hasNonNull("addressConflict"))
                    .as("a conflict of " + vip)
                    .isFalse();
        }
    }

    private void holdPublicAddressOnFirstNode() {
        assertThat(put(
                        "wan",
                        "\"addresses\":[\"" + PUBLIC + "/24\",\"fd00:203::5/64\"],\"interface\":\""
                                + RoutedSegment.INTERFACE + "\"" + PREFERS_FIRST))
                .isEqualTo(202);
        awaitHeld("wan", node(1));
        awaitAnswer(wan.router(), PUBLIC);
    }

    private static String gatewayOn(String interfaceName) {
        return "\"address\":\"" + GATEWAY + "/64\",\"interface\":\"" + interfaceName + "\"";
    }

    private void setAddresses(String... addresses) {
        assertThat(put("default", "\"addresses\":[\"" + String.join("/24\",\"", addresses) + "/24\"]"))
                .isEqualTo(202);
    }

    private int put(String vip, String fields) {
        return rest(node(1))
                .request("PUT", "/v1/vips/" + vip, "{" + fields + "}")
                .status();
    }

    private JsonNode vip(String name) {
        return rest(node(1)).get("/v1/vips/" + name).json();
    }

    private void awaitHeld(String vip, Node holder) {
        awaitTrue(holder + " holds " + vip, () -> {
            JsonNode shown = vip(vip);
            return shown.path("state").asText().equals("HELD")
                    && shown.at("/holder/name").asText().equals(holder.name());
        });
    }

    private void awaitAnswer(NetworkNamespace client, String address) {
        awaitTrue(address + " answers " + client.name(), () -> isAnswered(client, address));
    }

    /** By the interface's index, because Java looks names up in the namespace of the process. */
    private void awaitGateway(NetworkNamespace client, String interfaceName) {
        String link = client.ip("-oneline", "link", "show", "dev", interfaceName);
        awaitAnswer(client, GATEWAY + "%" + link.substring(0, link.indexOf(':')));
    }

    private static boolean isAnswered(NetworkNamespace client, String address) {
        try {
            return client.call(() -> InetAddress.ofLiteral(address).isReachable(200));
        } catch (IOException unreachable) {
            return false;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
