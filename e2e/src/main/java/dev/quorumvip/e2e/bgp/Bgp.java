package dev.quorumvip.e2e.bgp;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * BGP between the nodes and the hub. The hub runs BIRD with equal-cost multipath and a hold time of 180 s. Each node runs a daemon
 * with the configuration that {@code quorumvip manifest} prints.
 */
public final class Bgp {
    /** The ports of {@link Peering#LINK_LOCAL}, as the agents' setting {@code bgp-ports} takes them. */
    public static final String OTHER_PORTS = "1790,1791";

    private static final Pattern LINK_LOCAL = Pattern.compile("fe80:[0-9a-f:]+");
    private static final String NODES_AS = "65001";
    private static final String PASSWORD = "not-a-$ecret#1";
    private static final Pattern NEXT_HOP = Pattern.compile("dev port(\\d+)");

    public enum Peering {
        /** eBGP without BFD, with one session for IPv4 and one for IPv6. */
        PLAIN,
        /** iBGP with BFD and a password. */
        INTERNAL_WITH_BFD_AND_PASSWORD,
        /** One session to the router's link-local address, with other ports and timers. */
        LINK_LOCAL,
        /** The same without an address. FRR 8 then has only the usual port. */
        UNNUMBERED,
        /** iBGP with a router that reflects all routes. Call {@link Bgp#configure(Node, String)} for each node. */
        REFLECTED
    }

    private final Cluster cluster;
    private final List<Daemon> daemons;
    private final Map<Node, Process> running = new HashMap<>();
    private final Process router;

    /**
     * Starts the router's daemon, and configures the nodes' without starting them.
     *
     * @param daemons one for each node, in their order
     */
    public Bgp(Cluster cluster, List<Daemon> daemons, Peering peering) throws IOException {
        this.cluster = cluster;
        this.daemons = daemons;
        Path config = Files.writeString(file("router.conf"), routerConfig(peering));
        this.router = Daemon.BIRD.start(cluster.network().hub(), config, file("router.log"));
        for (Node node : cluster.nodes()) {
            if (peering != Peering.REFLECTED) {
                configure(node, peering);
            }
        }
    }

    private static String routerAs(Peering peering) {
        return peering == Peering.INTERNAL_WITH_BFD_AND_PASSWORD || peering == Peering.REFLECTED ? NODES_AS : "65000";
    }

    private String routerConfig(Peering peering) {
        StringBuilder config = new StringBuilder("""
                log stderr all;
                router id 10.77.0.1;
                protocol device {}
                protocol direct { ipv4; ipv6; }
                protocol bfd {}
                protocol kernel { merge paths; ipv4 { export where source = RTS_BGP; }; }
                protocol kernel { merge paths; ipv6 { export where source = RTS_BGP; }; }
                template bgp node { local as %s; direct; hold time 180; connect delay time 1; error wait time 1, 2; %s }
                """.formatted(
                        routerAs(peering),
                        switch (peering) {
                            case INTERNAL_WITH_BFD_AND_PASSWORD -> "bfd; password \"" + PASSWORD + "\";";
                            case REFLECTED -> "rr client;";
                            case LINK_LOCAL -> "local port 1790;";
                            case PLAIN, UNNUMBERED -> "";
                        }));
        if (peering == Peering.UNNUMBERED) {
            config.append(
                    "protocol radv { interface \"port*\" { max ra interval 4; default lifetime 0; prefix ::/0 { skip; }; }; }\n");
        }
        cluster.nodes().forEach(node -> config.append(sessions(node, peering)));
        return config.toString();
    }

    private String sessions(Node node, Peering peering) {
        if (peering == Peering.LINK_LOCAL || peering == Peering.UNNUMBERED) {
            return """
                    protocol bgp %s_ipv6 from node { neighbor %s port %s as %s; interface "%s";
                        ipv4 { import all; export none; extended next hop; }; ipv6 { import all; export none; }; }
                    """.formatted(
                            node,
                            linkLocal(node.namespace(), Node.INTERFACE),
                            daemonOf(node) == Daemon.BIRD ? 1791 : 179,
                            NODES_AS,
                            routerLink(node));
        }
        String session = "protocol bgp %1$s_%2$s from node { neighbor %3$s as %4$s; %2$s { import all; %5$s; }; }%n";
        String export = peering == Peering.REFLECTED ? "export where source = RTS_BGP; next hop self" : "export none";
        return session.formatted(node, "ipv4", node.address(), NODES_AS, export)
                + session.formatted(node, "ipv6", node.address6(), NODES_AS, export);
    }

    private String routerLink(Node node) {
        return cluster.network().isRouted() ? node.port() : "segment";
    }

    private static String linkLocal(NetworkNamespace machine, String link) {
        return Cluster.firstPresent(
                        Cluster.PATIENCE,
                        () -> LINK_LOCAL
                                .matcher(machine.ip("-6", "address", "show", "dev", link, "-tentative"))
                                .results()
                                .map(MatchResult::group)
                                .findFirst())
                .orElseThrow();
    }

    /** Replaces the configuration with which the node's daemon starts. */
    public void configure(Node node, String configuration) throws IOException {
        Files.writeString(file(node + "-bgp.conf"), configuration);
    }

    private void configure(Node node, Peering peering) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "manifest",
                daemonOf(node).key(),
                "--local-as=" + NODES_AS,
                "--peer-as=" + routerAs(peering),
                "--output=" + file(node + "-bgp.conf")));
        if (peering == Peering.LINK_LOCAL || peering == Peering.UNNUMBERED) {
            String router = peering == Peering.UNNUMBERED
                    ? "fe80::"
                    : linkLocal(cluster.network().hub(), routerLink(node));
            arguments.addAll(
                    List.of("--peer=" + router + "%" + Node.INTERFACE, "--hold-time=45s", "--keepalive-time=5s"));
            if (peering == Peering.LINK_LOCAL) {
                arguments.add("--peer-port=1790");
            }
            if (daemonOf(node) == Daemon.BIRD) {
                arguments.add("--local-port=1791");
            }
        } else {
            arguments.addAll(List.of("--peer=" + node.gateway(), "--peer=" + node.gateway6()));
        }
        if (peering == Peering.INTERNAL_WITH_BFD_AND_PASSWORD) {
            arguments.addAll(
                    List.of("--bfd", "--password-file=" + Files.writeString(file("bgp.password"), PASSWORD + "\n")));
        }
        Programs.Outcome written = cluster.cli(node, arguments.toArray(String[]::new));
        if (!written.succeeded()) {
            throw new IllegalStateException(written.output());
        }
    }

    private Daemon daemonOf(Node node) {
        return daemons.get(node.number() - 1);
    }

    private Path file(String name) {
        return cluster.directory().resolve(name);
    }

    /** Starts the node's daemon, unless it runs. */
    public void start(Node node) throws IOException {
        if (!running.containsKey(node)) {
            running.put(
                    node, daemonOf(node).start(node.namespace(), file(node + "-bgp.conf"), file(node + "-bgp.log")));
        }
    }

    public void startAll() throws IOException {
        for (Node node : cluster.nodes()) {
            start(node);
        }
    }

    /** Kills the node's daemon. */
    public void kill(Node node) {
        Process daemon = running.remove(node);
        if (daemon != null) {
            kill(daemon);
        }
    }

    /** Kills all daemons, also the router's. */
    public void killAll() {
        cluster.nodes().forEach(this::kill);
        kill(router);
    }

    private static void kill(Process daemon) {
        daemon.descendants().forEach(ProcessHandle::destroyForcibly);
        daemon.destroyForcibly().onExit().join();
    }

    /** The nodes to which the router's kernel sends packets for an address. */
    public List<Node> nextHops(String ip) {
        return NEXT_HOP.matcher(cluster.network().hub().ip(ip.contains(":") ? "-6" : "-4", "route", "show", ip))
                .results()
                .map(hop -> cluster.nodes().get(Integer.parseInt(hop.group(1)) - 1))
                .toList();
    }

    /** The nodes that announce an address to the router. */
    public List<Node> announcers(String ip) {
        String routes = ask("show route " + ip + (ip.contains(":") ? "/128" : "/32"));
        return cluster.nodes().stream()
                .filter(node -> routes.contains("[" + node + "_ipv"))
                .toList();
    }

    /** Runs a command of {@code birdc} on the router. */
    public String ask(String command) {
        return Daemon.birdc(router, command);
    }
}
