package dev.quorumvip.e2e.net;

import java.util.List;

/**
 * A second segment, on which every node has an interface {@code eth1} without an address, and a router that serves both
 * segments and the clients behind it. It checks sources: a packet that comes from the wrong side is dropped. The nodes'
 * own default route leads to it by the first segment.
 */
public final class RoutedSegment implements AutoCloseable {
    /** The nodes' interface there. */
    public static final String INTERFACE = "eth1";

    /** The router's addresses there. */
    public static final String GATEWAY = "203.0.113.1";

    public static final String GATEWAY6 = "fd00:203::1";

    private static final String BRIDGE = "second";

    private static final String ISLAND = "island";

    private final NetworkNamespace hub;
    private final NetworkNamespace router;
    private final NetworkNamespace client;

    private RoutedSegment(NetworkNamespace hub, NetworkNamespace router, NetworkNamespace client) {
        this.hub = hub;
        this.router = router;
        this.client = client;
    }

    /** Joins the nodes of {@code network} by a second segment; it goes with that network's hub. */
    public static RoutedSegment beside(TestNetwork network) {
        NetworkNamespace hub = network.hub();
        RoutedSegment segment = new RoutedSegment(
                hub, NetworkNamespace.create(hub.name() + "-router"), NetworkNamespace.create(hub.name() + "-far"));
        for (String bridge : List.of(BRIDGE, ISLAND)) {
            hub.ip("link", "add", bridge, "type", "bridge", "forward_delay", "0", "mcast_snooping", "0");
            hub.ip("link", "set", bridge, "up");
        }
        for (Node node : network.nodes()) {
            plug(hub, node.port() + "b", BRIDGE, node.namespace(), INTERFACE);
            node.namespace().ip("route", "add", "default", "via", TestNetwork.SUBNET + "254");
        }
        segment.build();
        return segment;
    }

    private void build() {
        plug(hub, "router1", "segment", router, "first");
        plug(hub, "router2", BRIDGE, router, "second");
        router.ip("address", "add", TestNetwork.SUBNET + "254/24", "dev", "first");
        router.ip("address", "add", GATEWAY + "/24", "dev", "second");
        router.ip("address", "add", GATEWAY6 + "/64", "dev", "second", "nodad");
        router.ip("link", "add", "clients", "type", "veth", "peer", "name", "eth0", "netns", client.name());
        router.ip("link", "set", "clients", "up");
        client.ip("link", "set", "eth0", "up");
        router.ip("address", "add", "198.51.100.1/24", "dev", "clients");
        router.ip("address", "add", "fd00:198::1/64", "dev", "clients", "nodad");
        client.ip("address", "add", "198.51.100.2/24", "dev", "eth0");
        client.ip("address", "add", "fd00:198::2/64", "dev", "eth0", "nodad");
        client.ip("route", "add", "default", "via", "198.51.100.1");
        client.ip("route", "add", "default", "via", "fd00:198::1");
        router.sysctl("net.ipv4.ip_forward=1");
        router.sysctl("net.ipv6.conf.all.forwarding=1");
        router.sysctl("net.ipv4.conf.all.rp_filter=1");
    }

    private static void plug(
            NetworkNamespace hub, String port, String bridge, NetworkNamespace namespace, String name) {
        hub.ip("link", "add", port, "type", "veth", "peer", "name", name, "netns", namespace.name());
        hub.ip("link", "set", port, "master", bridge, "up");
        namespace.ip("link", "set", name, "up");
    }

    /** The node's switch port stops forwarding, and keeps its carrier. */
    public void block(Node node) {
        hub.ip("link", "set", node.port() + "b", "nomaster");
    }

    /** Puts the nodes on a switch of their own, on which they reach only each other. */
    public void splitOff(List<Node> nodes) {
        nodes.forEach(node -> hub.ip("link", "set", node.port() + "b", "master", ISLAND));
    }

    /** Undoes {@link #block} and {@link #splitOff}. */
    public void reconnect(Node node) {
        hub.ip("link", "set", node.port() + "b", "master", BRIDGE);
    }

    /** On the segment itself. */
    public NetworkNamespace router() {
        return router;
    }

    /** Behind the router. */
    public NetworkNamespace client() {
        return client;
    }

    @Override
    public void close() {
        client.delete();
        router.delete();
    }
}
