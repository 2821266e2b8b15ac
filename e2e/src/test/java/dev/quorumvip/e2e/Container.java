package dev.quorumvip.e2e;

import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;

/** A network namespace whose packets a node forwards. */
record Container(Node node, NetworkNamespace namespace) implements AutoCloseable {
    static final String NETWORK = "10.88.0.0/24";

    private static final String LINK = "container0";
    private static final String GATEWAY = "10.88.0.1";

    /** One at a time. */
    static Container on(Node node, TestNetwork network) {
        NetworkNamespace machine = node.namespace();
        NetworkNamespace inside = NetworkNamespace.create(network.hub().name() + "-container");
        machine.ip("link", "add", LINK, "type", "veth", "peer", "name", Node.INTERFACE, "netns", inside.name());
        machine.ip("address", "add", GATEWAY + "/24", "dev", LINK);
        machine.ip("link", "set", LINK, "up");
        inside.ip("address", "add", "10.88.0.2/24", "dev", Node.INTERFACE);
        inside.ip("link", "set", Node.INTERFACE, "up");
        inside.ip("route", "add", "default", "via", GATEWAY);
        machine.sysctl("net.ipv4.ip_forward=1");
        return new Container(node, inside);
    }

    /** Removes both ends at once: those of a namespace go some time after it. */
    @Override
    public void close() {
        node.namespace().ip("link", "delete", LINK);
        namespace.delete();
    }
}
