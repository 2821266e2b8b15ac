package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.AgentRest;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.RoutedSegment;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whether clients get the answers of a VIP that is held: on its segment, behind a router, and while addresses change. */
@SuppressWarnings("NullAway.Init") // the field is set before each test
class RoutesIT extends ClusterFixture {
    private static final String LAN = "/v1/vips/lan";
    private static final List<String> ADDRESSES = List.of("203.0.113.5", "fd00:203::5");

    /** The client's, off the nodes' subnet and on their segment. */
    private static final String STRANGE = "198.18.0.9";

    private static final String OTHERS = "198.18.7.0/24";

    /** The protocol number of what agents put there. */
    private static final String OURS = "proto 81";

    private RoutedSegment lan;

    @Override
    void form() throws Exception {
        lan = RoutedSegment.beside(network);
        super.form();
    }

    @Override
    void unform() {
        lan.close();
    }

    @AfterEach
    void removeVip() {
        awaitTrue(
                "the VIP is deleted", () -> anyRest().request("DELETE", LAN, "").status() != 503);
        awaitTrue("the VIP is gone", () -> anyRest().get(LAN).status() == 404);
    }

    /** As users of keepalived have it: only the VIP connects the interface to its subnet. */
    @Test
    @Tag("thorough")
    void anInterfaceWithoutAnAddressOfItsOwnServesAVip() {
        nodes().forEach(node -> node.namespace().ip("route", "add", OTHERS, "dev", RoutedSegment.INTERFACE));
        serve("");
        awaitAnswersTo(lan.router());
        Node former = awaitLanHolder();
        move("lan", allBut(former).getFirst());
        awaitTrue("it has moved", () -> isHeldBut(former));
        awaitAnswersTo(lan.router());
        awaitTrue("its route has left with it", () -> routesOf(former).isEmpty());
        assertThat(former.namespace().ip("route", "show", OTHERS))
                .as("a route that somebody else made")
                .isNotBlank();
    }

    /** The nodes' default route leads to the router by their first interface, from where it takes nothing of the VIP. */
    @Test
    void clientsBehindARouterThatChecksSourcesAreAnsweredByTheGateway() {
        serve(",\"gateway\":\"" + RoutedSegment.GATEWAY + "," + RoutedSegment.GATEWAY6 + "\"");
        awaitAnswersTo(lan.client());
        awaitAnswersTo(lan.router());
        Node killed = awaitLanHolder();
        cluster.kill(killed);
        awaitTrue("another node holds it", () -> isHeldBut(killed));
        awaitAnswersTo(lan.client());
        assertThat(routesOf(killed)).as("left behind").isNotEmpty();
        cluster.restart(killed);
        awaitAllReady();
        assertThat(routesOf(killed)).isEmpty();
    }

    /** As a DHCP client does it, whose lease had run out. */
    @Test
    @Tag("thorough")
    void aNodesOwnConnectionsNeverHaveTheVipAsTheirSource() {
        Node holder = holder();
        String own = holder.address() + "/24";
        network.client().ip("address", "add", STRANGE + "/32", "dev", Node.INTERFACE);
        holder.namespace().ip("route", "add", STRANGE, "dev", Node.INTERFACE);
        holder.namespace().ip("address", "delete", own, "dev", Node.INTERFACE);
        holder.namespace().ip("address", "add", own, "dev", Node.INTERFACE);
        awaitTrue(
                "the client sees the node's own address",
                () -> sourceSeenFrom(holder).equals(holder.address()));
        awaitTrue(
                "the node's own address is its first, which others take for the machine's",
                () -> holder.namespace()
                        .ip("-4", "-oneline", "address", "show", "dev", Node.INTERFACE)
                        .lines()
                        .limit(1)
                        .anyMatch(first -> first.contains(own)));
        assertThat(holder()).isEqualTo(holder);
    }

    /** The source of a connection that the node makes to an address off its subnet, as the other side has it. */
    private String sourceSeenFrom(Node node) {
        InetAddress there = InetAddress.ofLiteral(STRANGE);
        try (ServerSocket server = network.client().call(() -> new ServerSocket(0, 1, there));
                Socket _ = node.namespace().call(() -> new Socket(there, server.getLocalPort()));
                Socket theirs = server.accept()) {
            return theirs.getInetAddress().getHostAddress();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private void serve(String more) {
        String definition = "{\"addresses\":[\"203.0.113.5/24\",\"fd00:203::5/64\"],\"interface\":\""
                + RoutedSegment.INTERFACE + "\"" + more + "}";
        awaitTrue("it is set", () -> anyRest().request("PUT", LAN, definition).status() == 202);
        awaitLanHolder();
    }

    private Node awaitLanHolder() {
        return cluster.awaitPresent("a node holds it", this::lanHolder);
    }

    private AgentRest anyRest() {
        return rest(cluster.running().getFirst());
    }

    /** Whether another node holds it. */
    private boolean isHeldBut(Node former) {
        return lanHolder().filter(holder -> !holder.equals(former)).isPresent();
    }

    private Optional<Node> lanHolder() {
        JsonNode lan = anyRest().get(LAN).json();
        return nodes().stream()
                .filter(node -> lan.path("state").asText().equals("HELD"))
                .filter(node -> node.name().equals(lan.at("/holder/name").asText()))
                .findFirst();
    }

    private void awaitAnswersTo(NetworkNamespace client) {
        for (String address : ADDRESSES) {
            awaitTrue(address + " answers " + client.name(), () -> isAnswered(client, address));
        }
    }

    private static boolean isAnswered(NetworkNamespace client, String address) {
        try {
            return client.call(() -> InetAddress.ofLiteral(address).isReachable(200));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** What agents put there, of routes and rules. */
    private static List<String> routesOf(Node node) {
        return List.of(
                        node.namespace().ip("route", "show", "table", "all"),
                        node.namespace().ip("-6", "route", "show", "table", "all"),
                        node.namespace().ip("-N", "rule", "show"),
                        node.namespace().ip("-6", "-N", "rule", "show"))
                .stream()
                .flatMap(String::lines)
                .filter(line -> line.contains(OURS))
                .toList();
    }
}
