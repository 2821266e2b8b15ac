package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.HttpReply;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.RoutedSegment;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.PublishedService;
import dev.quorumvip.e2e.probe.RequestClient.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * {@code advertise: provider}, with the example for Hetzner Cloud and a stand-in API that changes a router's route. The third
 * node has no provider program. Besides the client behind the router, one for each node sends to it wherever the route leads.
 */
@SuppressWarnings("NullAway.Init") // the fields are set when the cluster is formed
class ProviderIT extends ClusterFixture {
    private static final String FLOATING = "192.0.2.50";
    private static final String CLIENT = "behind the router";
    private static final Path EXAMPLE =
            Path.of("..", "packaging", "providers", "hetzner-cloud").toAbsolutePath();

    private RoutedSegment segment;
    private HetznerStandIn api;
    private PublishedService service;

    @Override
    String vip() {
        return FLOATING;
    }

    @Override
    void form() throws Exception {
        segment = RoutedSegment.beside(network);
        api = new HetznerStandIn(segment.router(), nodes(), FLOATING);
        service = PublishedService.publish(network, List.of(FLOATING));
        for (Node node : nodes()) {
            cluster.start(
                    node,
                    cluster.optionsAlone(node)
                            .foundedBy(nodes())
                            .servingOn("0.0.0.0:" + StartOptions.HTTP_PORT)
                            .with("--config", config(node).toString()));
        }
        awaitFounded();
    }

    @Override
    void unform() {
        service.close();
        api.close();
        segment.close();
    }

    private Path config(Node node) throws IOException {
        String yaml = """
                hooks: {default: {master: [/bin/sh, -c, 'echo $VIP_GRANT >> %s']}}
                """.formatted(file(node, "grants"));
        if (node.number() < 3) {
            yaml += "provider: {command: [%s, %s], check-interval: 2s, give-up-after: 3s}\n"
                    .formatted(EXAMPLE, settings(node, HetznerStandIn.TOKEN));
        }
        return Files.writeString(file(node, "yaml"), yaml);
    }

    /** Each token has its own cache, so that a listing with one does not answer a check with another. */
    private Path settings(Node node, String token) throws IOException {
        return Files.writeString(file(node, token), """
                HCLOUD_ENDPOINT=http://%s254:%d/v1
                HCLOUD_TOKEN=%s
                HCLOUD_SERVER_ID=%d
                HCLOUD_CACHE_DIR=%s
                """.formatted(
                        TestNetwork.SUBNET, HetznerStandIn.PORT, token, node.number(), file(node, token + ".cache")));
    }

    @Test
    void theRouteEndsAtTheHolderWhateverTheApiDoes() throws Exception {
        Node first = isHeldOnlyOnceAttached();
        startClients();
        Node second = allBut(first, node(3)).getFirst();
        long grant = awaitHeldAndRouted(first);
        assertThat(cluster.agent(node(1)).output() + cluster.agent(node(2)).output())
                .contains("423 locked", "429 rate_limit_exceeded");

        mendsTheLateCallOfAFormerHolder(first, second);
        movesOnWhileAttachingFails(first, second);

        assertThat(probe(second)).isEqualTo("{\"holder\":false,\"grant\":null}503");
        assertThat(probe(node(3))).endsWith("503");

        cluster.kill(first);
        assertThat(awaitHeldAndRouted(second)).isGreaterThan(grant);

        assertThat(service.served().since(testStart))
                .as("requests that were sent straight to a node")
                .anyMatch(request -> !request.flow().startsWith(CLIENT));
        assertThat(service.served().outOfTurn(testStart, Instant.now())).isEmpty();
        assertThat(file(node(3), "grants")).doesNotExist();
        theExampleTellsElsewhereFromErrors();
    }

    private void startClients() throws Exception {
        Duration interval = Duration.ofMillis(20);
        service.ask(
                segment.client(),
                List.of(PublishedService.flow(CLIENT, Kind.NEW_UDP, FLOATING, PublishedService.PORT)),
                interval);
        service.ask(
                network.observer(),
                nodes().stream()
                        .map(node -> PublishedService.pinnedFlow(node, Kind.UDP, FLOATING, PublishedService.PORT))
                        .toList(),
                interval);
    }

    private Node isHeldOnlyOnceAttached() {
        api.refuse(HetznerStandIn.LOCKED, HetznerStandIn.THROTTLED);
        api.delayNext();
        HttpReply defined = define("""
                {"address": "%s/32", "advertise": "provider", "priorities": {"n3": 200}}""".formatted(FLOATING));
        assertThat(defined.status()).as(defined.body()).isEqualTo(202);
        awaitTrue("the third attach is accepted", () -> api.delayed().isPresent());
        Node first = api.delayed().orElseThrow();
        assertThat(shown().path("state").asText()).isEqualTo("ASSIGNED");
        assertThat(shown().path("unable").toString()).contains("{\"node\":\"n3\",\"reason\":\"NO_PROVIDER\"}");
        assertThat(probe(first)).endsWith("503");
        api.completeDelayed();
        return first;
    }

    private void mendsTheLateCallOfAFormerHolder(Node successor, Node former) {
        api.delayNext();
        moveTo(former);
        awaitTrue(former + " attaches", () -> api.delayed().isPresent());
        cluster.pause(former);
        awaitHeldAndRouted(successor);

        api.completeDelayed();
        awaitHeldAndRouted(successor);
        assertThat(cluster.agent(successor).output()).contains("is assigned to server " + former.number());
        cluster.resume(former);
        awaitAllReady();
    }

    private void movesOnWhileAttachingFails(Node working, Node failing) {
        api.locked.add(failing);
        moveTo(failing);
        awaitTrue(
                failing + " gives up",
                () -> shown().at("/lastTransition/reason").asText().equals("ADVERTISE_FAILED"));
        awaitHeldAndRouted(working);
        api.locked.clear();
    }

    /** A move is refused while the node is passed over, or has just come back. */
    private void moveTo(Node node) {
        String body = "{\"to\":\"" + node + "\"}";
        awaitTrue(
                "the move to " + node + " is accepted",
                () -> rest(node).request("POST", "/v1/vips/default/move", body).status() == 202);
    }

    private void theExampleTellsElsewhereFromErrors() throws IOException {
        assertThat(check(node(1), HetznerStandIn.TOKEN, "2001:db8:0:2::1").exitCode())
                .isZero();
        assertThat(check(node(2), HetznerStandIn.TOKEN, "2001:db8:0:2::1").exitCode())
                .isEqualTo(1);
        assertThat(check(node(1), HetznerStandIn.TOKEN, "2001:db8::1").exitCode())
                .isEqualTo(2);
        Programs.Outcome refused = check(node(1), "wrong", FLOATING);
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.output()).contains("401 unauthorized");
    }

    private Programs.Outcome check(Node node, String token, String address) throws IOException {
        String settings = settings(node, token).toString();
        return node.namespace()
                .attempt(
                        List.of("env", "-i", "PATH=/usr/bin:/bin", EXAMPLE.toString(), settings, "check", "1", address),
                        PATIENCE);
    }

    /** Waits until route, client, REST, probe and hook agree on the holder and its grant, which it returns. */
    private long awaitHeldAndRouted(Node holder) {
        awaitTrue(
                "the route leads to " + holder,
                () -> segment.router().ip("route", "show", FLOATING).contains(holder.address()));
        Instant routed = Instant.now();
        awaitTrue(
                holder + " serves the client",
                () -> service.served().since(routed).stream()
                        .anyMatch(request -> request.flow().startsWith(CLIENT)
                                && request.server().equals(holder.name())));
        AtomicLong grant = new AtomicLong();
        awaitTrue(holder + " holds the VIP, and says so under one grant", () -> {
            grant.set(grantIfHeld(holder));
            return probe(holder).equals("{\"holder\":true,\"grant\":" + grant + "}200")
                    && Cluster.lastLines(file(holder, "grants")).contains(grant.toString());
        });
        return grant.get();
    }

    /** As the third node sees it, which knows it only from the holder's renewals; 0 if it is not held there. */
    private long grantIfHeld(Node holder) {
        var vip = rest(node(3)).get("/v1/vips/default").json();
        return vip.path("state").asText().equals("HELD")
                        && vip.at("/holder/name").asText().equals(holder.name())
                ? vip.at("/holder/grant").asLong()
                : 0;
    }

    /** The body and status that a load balancer on another machine gets. */
    private String probe(Node node) {
        String url = "http://" + node.address() + ":" + StartOptions.HTTP_PORT + "/holder/default";
        return network.client()
                .attempt(List.of("curl", "--silent", "--noproxy", "*", "--write-out", "%{http_code}", url), PATIENCE)
                .output();
    }

    private Path file(Node node, String suffix) {
        return cluster.directory().resolve(node + "." + suffix);
    }
}
