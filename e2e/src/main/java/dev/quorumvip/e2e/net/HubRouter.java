package dev.quorumvip.e2e.net;

import java.util.List;

/** The hub of a routed {@link TestNetwork}. It has the address 1 in the clients' subnet and in each node's. */
final class HubRouter {
    private static final String GATEWAY = TestNetwork.SUBNET + "1";
    private static final String GATEWAY6 = TestNetwork.SUBNET6 + "1";

    private final NetworkNamespace hub;

    HubRouter(NetworkNamespace hub) {
        this.hub = hub;
    }

    /** Call it before the hub has interfaces. */
    void prepare() {
        List.of(
                        "net.ipv4.ip_forward=1",
                        "net.ipv4.conf.all.rp_filter=0",
                        "net.ipv4.conf.default.rp_filter=0",
                        "net.ipv4.fib_multipath_hash_policy=1",
                        "net.ipv6.conf.all.forwarding=1",
                        "net.ipv6.conf.default.accept_dad=0",
                        "net.ipv6.fib_multipath_hash_policy=1")
                .forEach(hub::sysctl);
    }

    void connectClients(String bridge, List<NetworkNamespace> clients) {
        addAddresses(bridge, GATEWAY, GATEWAY6);
        clients.forEach(client -> addDefaultRoutes(client, GATEWAY, GATEWAY6));
    }

    /** Call it again after either end of the link was down. The table with the node's number routes everything to it. */
    void connect(Node node) {
        hub.ip("link", "set", node.port(), "nomaster");
        addAddresses(node.port(), node.gateway(), node.gateway6());
        addDefaultRoutes(node.namespace(), node.gateway(), node.gateway6());
        for (String address : List.of(node.address(), node.address6())) {
            hub.ip("route", "replace", "default", "via", address, "table", Integer.toString(node.number()));
        }
    }

    private void addAddresses(String link, String address, String address6) {
        hub.ip("address", "replace", address + "/24", "dev", link);
        hub.ip("address", "replace", address6 + "/64", "dev", link, "nodad");
    }

    private static void addDefaultRoutes(NetworkNamespace machine, String gateway, String gateway6) {
        machine.ip("route", "replace", "default", "via", gateway);
        machine.ip("route", "replace", "default", "via", gateway6);
    }

    /** Drops what the node and the other nodes send each other. */
    void sever(Node node) {
        drop(node, "", "");
    }

    /** Also what it and the client send each other, and its BGP and BFD packets. Its session stays up until a timer ends it. */
    void isolate(Node node, String client, String client6) {
        String port = '"' + node.port() + '"';
        drop(node, """
                oifname %1$s ip saddr %2$s drop; oifname %1$s ip6 saddr %3$s drop
                iifname %1$s ip daddr %2$s drop; iifname %1$s ip6 daddr %3$s drop
                """.formatted(port, client, client6), """
                chain input { type filter hook input priority 0; iifname %1$s meta l4proto { tcp, udp } drop; }
                chain output { type filter hook output priority 0; oifname %1$s meta l4proto { tcp, udp } drop; }
                """.formatted(port));
    }

    private void drop(Node node, String moreRules, String moreChains) {
        nft("""
                table inet parted_%1$s {
                    chain forward {
                        type filter hook forward priority 0
                        iifname "%2$s" oifname "port*" drop; iifname "port*" oifname "%2$s" drop
                        %3$s
                    }
                    %4$s
                }
                """.formatted(node.name(), node.port(), moreRules, moreChains));
    }

    void rejoin(Node node) {
        nft("delete table inet parted_" + node.name());
    }

    private void nft(String script) {
        Programs.run(hub.inside(List.of("nft", script)));
    }
}
