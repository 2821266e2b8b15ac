package dev.quorumvip.e2e.bgp;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.HttpReply;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.PublishedService;
import dev.quorumvip.e2e.probe.RequestClient.Flow;
import dev.quorumvip.e2e.probe.RequestClient.Kind;
import dev.quorumvip.e2e.probe.ServedRequests;
import dev.quorumvip.e2e.probe.ServedRequests.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A service behind DNAT at a VIP with an IPv4 and an IPv6 address. The client keeps opening TCP connections to both. The observer
 * sends requests to each node, wherever the VIP is, as a stale route would.
 */
public final class WatchedService implements AutoCloseable {
    public static final String NAME = "web";
    public static final String PATH = "/v1/vips/" + NAME;

    private final Cluster cluster;
    private final List<String> ips;
    private final List<Flow> clients;
    private final PublishedService service;

    /** @param interval between the client's requests. A connection lasts five of them */
    public WatchedService(Cluster cluster, Duration interval) throws Exception {
        TestNetwork network = cluster.network();
        this.cluster = cluster;
        this.ips = network.isRouted()
                ? List.of("203.0.113.5", "2001:db8:5::5")
                : List.of(TestNetwork.SUBNET + "50", TestNetwork.SUBNET6 + "50");
        this.service = PublishedService.publish(network, ips);
        this.clients = ips.stream()
                .map(ip -> PublishedService.flow("client", Kind.NEW_TCP, ip, PublishedService.PORT))
                .toList();
        List<Flow> pinned = new ArrayList<>();
        for (Node node : cluster.nodes()) {
            ips.forEach(
                    ip -> pinned.add(PublishedService.pinnedFlow(node, Kind.NEW_UDP, ip, PublishedService.NAMED_PORT)));
        }
        service.ask(network.client(), clients, interval);
        service.ask(network.observer(), pinned, Duration.ofMillis(20));
    }

    public List<String> ips() {
        return ips;
    }

    /** Sets the VIP through the first node's agent. */
    public HttpReply define(String advertise) {
        return define(advertise, false);
    }

    public HttpReply define(String advertise, boolean paused) {
        String definition = """
                {"addresses":["%s/24","%s/64"],"advertise":"%s","paused":%s}""".formatted(ips.getFirst(), ips.getLast(), advertise, paused);
        return cluster.rest(cluster.nodes().getFirst()).request("PUT", PATH, definition);
    }

    /** The VIP as this node's agent shows it; empty if that does not answer. */
    public Optional<JsonNode> shownBy(Node node) {
        return cluster.rest(node).tryGet(PATH).map(HttpReply::json);
    }

    /** The node that has served the client's latest request on both addresses, if that was sent since then. */
    public Optional<Node> serverSince(Instant since) {
        List<Request> recent = served().since(since);
        List<Optional<String>> latest = clients.stream()
                .map(flow -> of(flow, recent).reduce((earlier, later) -> later).map(Request::server))
                .toList();
        return cluster.nodes().stream()
                .filter(node -> latest.stream().allMatch(Optional.of(node.name())::equals))
                .findFirst();
    }

    /** The longest time in that span in which no request of the client to one of the addresses was served. */
    public Duration outage(Instant from, Instant to) {
        List<Request> all = served().since(from);
        Duration longest = Duration.ZERO;
        for (Flow flow : clients) {
            Instant last = from;
            for (Instant at : Stream.concat(of(flow, all).map(Request::servedAt).filter(to::isAfter), Stream.of(to))
                    .sorted()
                    .toList()) {
                longest = Stream.of(longest, Duration.between(last, at))
                        .max(Comparator.naturalOrder())
                        .orElseThrow();
                last = at;
            }
        }
        return longest;
    }

    private static Stream<Request> of(Flow flow, List<Request> requests) {
        return requests.stream().filter(request -> request.flow().equals(flow.name()));
    }

    public ServedRequests served() {
        return service.served();
    }

    @Override
    public void close() {
        service.close();
    }
}
