package dev.quorumvip.e2e.probe;

import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.RequestClient.Flow;
import dev.quorumvip.e2e.probe.RequestClient.Kind;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A server in a container on every node, behind DNAT as Docker sets it up. For each node there is a client on the segment
 * that keeps sending to that node's MAC address, wherever the VIP is. So requests show which servers can be reached.
 */
public final class PublishedService implements AutoCloseable {
    /** Where the servers listen. It is published on all local addresses, as by {@code docker run -p 5432:5432}. */
    public static final int PORT = 5432;

    /** Published by a rule that names the VIP, as by {@code docker run -p VIP:5433:5432}. */
    public static final int NAMED_PORT = 5433;

    private static final Duration INTERVAL = Duration.ofMillis(10);
    private static final String LINK = "service0";

    /** The clients' addresses on the segment begin after this one. */
    private static final int CLIENTS = 200;

    private final TestNetwork network;
    private final ServedRequests served = new ServedRequests();
    private final Deque<AutoCloseable> toClose = new ArrayDeque<>();

    private PublishedService(TestNetwork network) {
        this.network = network;
    }

    /** With clients that send UDP to both ports and TCP to the first. Close it before the network. */
    public static PublishedService watch(TestNetwork network, String vip) throws Exception {
        PublishedService service = publish(network, List.of(vip));
        List<Flow> flows = new ArrayList<>();
        for (Node node : network.nodes()) {
            flows.add(pinnedFlow(node, Kind.UDP, vip, PORT));
            flows.add(pinnedFlow(node, Kind.TCP, vip, PORT));
            flows.add(pinnedFlow(node, Kind.UDP, vip, NAMED_PORT));
        }
        service.ask(network.observer(), flows, INTERVAL);
        return service;
    }

    /**
     * Without clients.
     *
     * @param vips at most one of each family
     */
    public static PublishedService publish(TestNetwork network, List<String> vips) throws Exception {
        PublishedService service = new PublishedService(network);
        try {
            for (Node node : network.nodes()) {
                service.addContainer(node);
                for (String vip : vips) {
                    service.publish(node, vip);
                    service.pin(node, vip);
                }
            }
            return service;
        } catch (Exception e) {
            service.close();
            throw e;
        }
    }

    private void addContainer(Node node) throws Exception {
        NetworkNamespace inside = NetworkNamespace.create(container(node).name());
        toClose.push(inside::delete);
        node.namespace()
                .ip("link", "add", LINK, "type", "veth", "peer", "name", Node.INTERFACE, "netns", inside.name());
        node.namespace().ip("link", "set", LINK, "up");
        inside.ip("link", "set", Node.INTERFACE, "up");
        serve(node, inside);
    }

    private void publish(Node node, String vip) {
        boolean six = isSix(vip);
        NetworkNamespace machine = node.namespace();
        String gateway = six ? "fd00:89::1" : "10.89.0.1";
        String inside = containerAddress(vip);
        addAddress(machine, gateway, LINK);
        addAddress(container(node), inside, Node.INTERFACE);
        container(node).ip("route", "add", "default", "via", gateway);
        if (six) {
            machine.sysctl("net.ipv6.conf.all.forwarding=1");
        } else {
            machine.sysctl("net.ipv4.ip_forward=1");
            machine.sysctl("net.ipv4.conf.all.send_redirects=0");
            machine.sysctl("net.ipv4.conf." + Node.INTERFACE + ".send_redirects=0");
        }
        String rules = """
                table FAMILY docker {
                    chain published {
                        fib daddr type local meta l4proto { tcp, udp } th dport %1$d dnat to %3$s:%1$d
                        FAMILY daddr %4$s meta l4proto { tcp, udp } th dport %2$d dnat to %3$s:%1$d
                    }
                    chain prerouting { type nat hook prerouting priority -100; jump published; }
                    chain output { type nat hook output priority -100; jump published; }
                    chain postrouting { type nat hook postrouting priority 100; FAMILY saddr %5$s masquerade; }
                    chain forward { type filter hook forward priority 0; iifname "%6$s" oifname "%6$s" drop; }
                }
                """.formatted(PORT, NAMED_PORT, six ? "[" + inside + "]" : inside, vip, inside, Node.INTERFACE);
        Programs.run(machine.inside(List.of("nft", rules.replace("FAMILY", six ? "ip6" : "ip"))));
    }

    /** Routes what the node's client sends to the VIP through the node. */
    private void pin(Node node, String vip) {
        NetworkNamespace observer = network.observer();
        String family = isSix(vip) ? "-6" : "-4";
        String table = Integer.toString(node.number());
        String hop = isSix(vip) ? node.address6() : node.address();
        observer.sysctl("net.ipv" + family.substring(1) + ".conf." + Node.INTERFACE + ".accept_redirects=0");
        addAddress(observer, clientAddress(node, vip), Node.INTERFACE);
        if (network.isRouted()) {
            network.hub().ip(family, "rule", "add", "from", clientAddress(node, vip), "to", vip, "lookup", table);
            return;
        }
        observer.ip("neighbour", "replace", hop, "lladdr", node.mac().toString(), "dev", Node.INTERFACE);
        observer.ip(family, "route", "add", vip, "via", hop, "table", table);
        observer.ip(family, "rule", "add", "from", clientAddress(node, vip), "lookup", table);
    }

    private static void addAddress(NetworkNamespace namespace, String ip, String link) {
        if (isSix(ip)) {
            namespace.ip("address", "add", ip + "/64", "dev", link, "nodad");
        } else {
            namespace.ip("address", "add", ip + "/24", "dev", link);
        }
    }

    private static String clientAddress(Node node, String vip) {
        return (isSix(vip) ? TestNetwork.SUBNET6 : TestNetwork.SUBNET) + (CLIENTS + node.number());
    }

    private static boolean isSix(String ip) {
        return ip.contains(":");
    }

    public static NetworkNamespace container(Node node) {
        return new NetworkNamespace(node.namespace().name() + "-service");
    }

    /** The address of every node's container, in the VIP's family. */
    public static String containerAddress(String vip) {
        return isSix(vip) ? "fd00:89::2" : "10.89.0.2";
    }

    /** A flow from the observer's namespace that always goes to this node's MAC address. */
    public static Flow pinnedFlow(Node node, Kind kind, String vip, int port) {
        Flow flow = flow("segment via " + node, kind, vip, port);
        return new Flow(flow.name(), kind, Optional.of(InetAddress.ofLiteral(clientAddress(node, vip))), flow.target());
    }

    /** @param origin begins the flow's name */
    public static Flow flow(String origin, Kind kind, String vip, int port) {
        return new Flow(
                origin + ": " + kind + " to " + vip + " port " + port,
                kind,
                Optional.empty(),
                new InetSocketAddress(InetAddress.ofLiteral(vip), port));
    }

    /** Starts a server of this node on {@link #PORT}. */
    public void serve(Node node, NetworkNamespace where) throws Exception {
        RequestServer server = new RequestServer(node.name(), where, PORT, served);
        toClose.push(server);
        server.start();
    }

    /** Starts a client, which runs until it or this service is closed. */
    public RequestClient ask(NetworkNamespace from, List<Flow> flows, Duration interval) throws Exception {
        RequestClient client = RequestClient.start(from, flows, interval);
        toClose.push(client);
        return client;
    }

    public ServedRequests served() {
        return served;
    }

    @Override
    public void close() {
        while (!toClose.isEmpty()) {
            try {
                toClose.pop().close();
            } catch (Exception e) {
                throw new IllegalStateException("cannot remove the published service", e);
            }
        }
    }
}
