package dev.quorumvip.e2e.bgp;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * BGP on a routed network. The router runs BIRD with equal-cost multipath and a hold time of 90 s. Each node runs a daemon with the
 * configuration that {@code quorumvip manifest} prints, and has one session for IPv4 and one for IPv6.
 */
public final class Bgp {
    private static final String NODES_AS = "65001";
    private static final String PASSWORD = "not-a-$ecret#1";
    private static final Pattern NEXT_HOP = Pattern.compile("dev port(\\d+)");

    public enum Peering {
        /** eBGP without BFD. */
        PLAIN,
        /** iBGP with BFD and a password. */
        INTERNAL_WITH_BFD_AND_PASSWORD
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
            configure(node, peering);
        }
    }

    private static String routerAs(Peering peering) {
        return peering == Peering.PLAIN ? "65000" : NODES_AS;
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
                template bgp node { local as %s; direct; hold time 90; connect delay time 1; error wait time 1, 2; %s }
                """.formatted(
                        routerAs(peering), peering == Peering.PLAIN ? "" : "bfd; password \"" + PASSWORD + "\";"));
        String session =
                "protocol bgp %1$s_%2$s from node { neighbor %3$s as %4$s; %2$s { import all; export none; }; }%n";
        for (Node node : cluster.nodes()) {
            config.append(session.formatted(node.name(), "ipv4", node.address(), NODES_AS));
            config.append(session.formatted(node.name(), "ipv6", node.address6(), NODES_AS));
        }
        return config.toString();
    }

    private void configure(Node node, Peering peering) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "manifest",
                daemonOf(node).key(),
                "--local-as=" + NODES_AS,
                "--peer=" + node.gateway(),
                "--peer=" + node.gateway6(),
                "--peer-as=" + routerAs(peering),
                "--output=" + file(node + "-bgp.conf")));
        if (peering != Peering.PLAIN) {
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
