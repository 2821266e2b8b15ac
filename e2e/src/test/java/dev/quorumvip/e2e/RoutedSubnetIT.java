package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.bgp.Bgp;
import dev.quorumvip.e2e.bgp.Daemon;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/** Routed VIPs where the nodes, the client and a Linux router share one subnet. The first node runs BIRD, the second FRR. */
@Tag("thorough")
@TestInstance(Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // the fields are set before the tests
class RoutedSubnetIT {
    private static final String BRIDGE = "segment";

    private TestNetwork network;
    private Cluster cluster;
    private Node first;

    @BeforeAll
    void form() throws Exception {
        network = TestNetwork.create(2);
        cluster = Cluster.withLongLease(network, "RoutedSubnetIT");
        first = cluster.nodes().getFirst();
        NetworkNamespace router = network.hub();
        router.sysctl("net.ipv4.ip_forward=1");
        router.sysctl("net.ipv6.conf.all.forwarding=1");
        router.ip("address", "add", first.gateway() + "/24", "dev", BRIDGE);
        router.ip("address", "add", first.gateway6() + "/64", "dev", BRIDGE, "nodad");
        // A Linux router redirects IPv6 clients only to link-local next hops.
        new Bgp(cluster, List.of(Daemon.BIRD, Daemon.FRR), Bgp.Peering.LINK_LOCAL).startAll();
        cluster.found(cluster.nodes(), "--bgp-ports", Bgp.OTHER_PORTS, "--bgp-peers", "fe80::%eth0");
        assertThat(cluster.awaitFounded(PATIENCE)).as(cluster::condition).isTrue();
    }

    @AfterAll
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void neighborsLearnOfTheMoveOfAnAddressInTheirSubnet() {
        List<String> ips = List.of(TestNetwork.SUBNET + "50", TestNetwork.SUBNET6 + "50");
        NetworkNamespace client = network.client();
        // The client sends nothing, so only announcements can change these entries.
        ips.forEach(ip ->
                client.ip("neighbor", "add", ip, "lladdr", "02:00:00:00:00:01", "nud", "stale", "dev", Node.INTERFACE));

        for (Node holder : cluster.nodes()) {
            define("near", ips, holder);
            cluster.awaitTrue(
                    "the client has the MAC address of " + holder,
                    () -> ips.stream()
                            .allMatch(ip -> client.ip("neighbor", "show", ip)
                                    .contains(holder.mac().toString())));
        }
    }

    @Test
    void statusNamesARouterThatRedirectsUntilItsAdviceIsFollowed() {
        NetworkNamespace router = network.hub();
        // The holder has had a client of each family.
        for (String client : List.of(TestNetwork.CLIENT_ADDRESS, TestNetwork.SUBNET6 + "100")) {
            first.namespace()
                    .ip(
                            "neighbor",
                            "replace",
                            client,
                            "lladdr",
                            TestNetwork.CLIENT_MAC.toString(),
                            "dev",
                            Node.INTERFACE);
        }
        define("far", List.of("203.0.113.5", "2001:db8:5::5"), first);

        new Advice(cluster).awaitFinding(first, FindingCode.ROUTER_REDIRECTS);
        cluster.awaitTrue(
                "both addresses of the router are named",
                () -> redirects().contains(first.gateway()) && redirects().contains("fe80::"));
        assertThat(redirects()).contains("send_redirects=0", "nd-redirect");

        router.sysctl("net.ipv4.conf.all.send_redirects=0");
        router.sysctl("net.ipv4.conf." + BRIDGE + ".send_redirects=0");
        Programs.run(
                router.inside(
                        List.of(
                                "nft",
                                "table ip6 quiet { chain output { type filter hook output priority 0; icmpv6 type nd-redirect drop; }; }")));
        cluster.awaitTrue("the finding has gone", () -> redirects().isEmpty());
    }

    private void define(String name, List<String> ips, Node holder) {
        String definition = """
                {"addresses":["%s","%s"],"advertise":"route","nodes":["%s"]}""".formatted(ips.getFirst(), ips.getLast(), holder);
        cluster.awaitAccepted(() -> cluster.rest(first).request("PUT", "/v1/vips/" + name, definition));
    }

    private String redirects() {
        return cluster.rest(first).status().findParents("code").stream()
                .filter(finding -> finding.path("code").asText().equals("ROUTER_REDIRECTS"))
                .map(JsonNode::toString)
                .collect(Collectors.joining());
    }
}
