package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.linux.host.PeerNames;
import dev.quorumvip.agent.model.cluster.AddressSyntax;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.model.cluster.PeerAddress;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.DataDirectory.Whereabouts;
import dev.quorumvip.agent.storage.StorageException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** What the addresses of this agent and of others have to do with each other. */
final class PeerRules {
    /** How long a member waits for all names together. The name server may be behind one of its own VIPs. */
    private static final Duration LOOKUPS = Duration.ofSeconds(3);

    /** Enough for a name in /etc/hosts, after other names have used up {@link #LOOKUPS}. */
    private static final Duration SHORTEST_LOOKUP = Duration.ofMillis(300);

    private final SettingReader reader;
    private final PeerNames resolver;
    private final PeerNames names;
    private final Supplier<Optional<Whereabouts>> member;
    private Duration lookupsLeft = LOOKUPS;

    /** @param member the stored addresses if this agent is in a cluster already, and so starts even if no name resolves */
    PeerRules(SettingReader reader, PeerNames resolver, Supplier<Optional<Whereabouts>> member) {
        this.reader = reader;
        this.resolver = resolver;
        this.member = member;
        Map<String, List<InetAddress>> known = new HashMap<>();
        this.names = new PeerNames(name -> known.computeIfAbsent(name, this::lookUp));
    }

    /** Empty unless the agent with this data directory has founded or joined a cluster. */
    static Optional<Whereabouts> memberIn(Path dataDir) {
        try {
            return DataDirectory.whereabouts(dataDir);
        } catch (StorageException e) {
            return Optional.empty(); // The agent reports it when it opens the directory.
        }
    }

    private List<InetAddress> lookUp(String name) {
        if (!hasJoined()) {
            return resolver.lookup().apply(name);
        }
        long millis = Math.max(lookupsLeft.toMillis(), SHORTEST_LOOKUP.toMillis());
        long begun = System.nanoTime();
        List<InetAddress> found = CompletableFuture.supplyAsync(
                        () -> resolver.lookup().apply(name), Threads.worker("name-lookup")::start)
                .completeOnTimeout(List.of(), millis, TimeUnit.MILLISECONDS)
                .join();
        lookupsLeft = lookupsLeft.minusNanos(System.nanoTime() - begun);
        return found;
    }

    private boolean hasJoined() {
        return member.get().isPresent();
    }

    private Optional<ClusterAddress> lastAddress() {
        return member.get().flatMap(Whereabouts::own);
    }

    /**
     * This agent's address for its peers, which need not be given where all machines have one list of them: it is the one that this
     * machine has. A member whose name does not resolve keeps its last address.
     */
    Optional<ClusterAddress> findOwn() {
        if (reader.isGiven(ConfigKey.BIND_CLUSTER)) {
            return reader.one(ConfigKey.BIND_CLUSTER, this::parseOwn);
        }
        ConfigKey key = reader.isGiven(ConfigKey.INITIAL_PEERS) ? ConfigKey.INITIAL_PEERS : ConfigKey.JOIN;
        List<ClusterAddress> peers = new ArrayList<>();
        for (String entry : reader.entries(key)) {
            try {
                peers.add(names.parse(entry));
            } catch (IllegalArgumentException e) {
                if (!isDispensable(e)) {
                    return Optional.empty(); // It is said elsewhere what is wrong with it.
                }
            }
        }
        List<ClusterAddress> own =
                peers.stream().distinct().filter(PeerRules::isHere).toList();
        if (own.size() == 1) {
            return Optional.of(own.getFirst());
        }
        boolean unresolved = peers.size() < reader.entries(key).size();
        if (own.isEmpty() && unresolved && lastAddress().isPresent()) {
            return lastAddress();
        }
        if (key == ConfigKey.INITIAL_PEERS) {
            reader.problem(
                    key,
                    (own.isEmpty()
                                    ? "lists no address of this machine"
                                    : "lists several addresses of this machine (" + CommaList.of(own) + ")")
                            + ": set bind-cluster to the address that this agent should use");
        }
        return Optional.empty();
    }

    private ClusterAddress parseOwn(String text) {
        try {
            return names.parse(text);
        } catch (PeerNames.UnresolvedException e) {
            ClusterAddress last = lastAddress().orElseThrow(() -> e);
            reader.warn(ConfigKey.BIND_CLUSTER, e.getMessage() + " (this member keeps its address " + last + ")");
            return PeerAddress.parse(text, PeerAddress.DEFAULT_PORT, name -> last.ip());
        }
    }

    /** Where REST listens. A member falls back to the loopback address if the host name does not resolve. */
    HostPort parseHttp(String text) {
        HostPort given = HostPort.parse(text);
        // Not with a member's short wait: the fallback lasts until the next start.
        if (!AddressSyntax.isHostName(given.host())
                || !hasJoined()
                || !resolver.lookup().apply(given.host()).isEmpty()) {
            return given;
        }
        HostPort loopback = new HostPort("127.0.0.1", given.port());
        reader.warn(
                ConfigKey.BIND_HTTP,
                "the host name '" + given.host() + "' is unknown on this machine, so this member listens on " + loopback
                        + " until it is restarted: specify the IP address");
        return loopback;
    }

    private static boolean isHere(ClusterAddress peer) {
        try {
            return NetworkInterface.getByInetAddress(peer.ip()) != null;
        } catch (SocketException e) {
            return false;
        }
    }

    /** Checks this agent's two own addresses. */
    void checkAddresses(Optional<ClusterAddress> bindCluster, Optional<HostPort> bindHttp) {
        if (bindCluster.isEmpty()) {
            return;
        }
        ClusterAddress cluster = bindCluster.get();
        if (cluster.ip().isLoopbackAddress()) {
            reader.warn(
                    ConfigKey.BIND_CLUSTER,
                    cluster + " is a loopback address: only agents on this machine can reach it");
        }
        reader.yaml().vips().forEach((name, vip) -> {
            if (vip.addresses().stream().anyMatch(address -> address.ip().equals(cluster.ip()))) {
                reader.problem(
                        ConfigKey.BIND_CLUSTER,
                        cluster + " is also an address of virtual IP '" + name
                                + "': choose an unused address for the virtual IP");
            }
        });
        bindHttp.filter(http -> http.port() == cluster.port() && overlaps(cluster, http.host()))
                .ifPresent(http -> reader.problem(
                        ConfigKey.BIND_HTTP,
                        http + " and bind-cluster " + cluster + " use the same TCP port: change one of the ports"));
    }

    /** The members to join, without this agent itself. */
    List<ClusterAddress> readJoin(Optional<ClusterAddress> bindCluster) {
        List<ClusterAddress> join = readPeers(ConfigKey.JOIN, bindCluster);
        if (bindCluster.isEmpty() || !join.contains(bindCluster.get())) {
            return join;
        }
        if (join.size() == 1) {
            reader.problem(ConfigKey.JOIN, "lists only this agent's own address: add the address of a cluster member");
            return List.of();
        }
        // One list for all nodes is how such lists are written, so this is no error.
        reader.warn(ConfigKey.JOIN, bindCluster.get() + " is this agent's own address and is ignored");
        return join.stream().filter(peer -> !peer.equals(bindCluster.get())).toList();
    }

    /** The founders of a new cluster. */
    List<ClusterAddress> readInitialPeers(Optional<ClusterAddress> bindCluster) {
        ConfigKey key = ConfigKey.INITIAL_PEERS;
        List<ClusterAddress> peers = readPeers(key, bindCluster);
        if (reader.isGiven(key) && reader.isGiven(ConfigKey.JOIN)) {
            reader.problem(
                    key,
                    "cannot be combined with join ("
                            + reader.source(ConfigKey.JOIN).describe()
                            + "): remove one of the two settings");
        }
        if (peers.isEmpty()) {
            return peers;
        }
        if (hasNames(key) && hasJoined()) {
            // The names may stand for other addresses by now, and a member has no use for the founders.
            boolean usable = peers.size() == reader.entries(key).size()
                    && bindCluster.filter(peers::contains).isPresent();
            return usable ? peers : List.of();
        }
        if (peers.size() > Instruction.MOST_FOUNDERS) {
            reader.problem(
                    key,
                    "lists " + peers.size() + " peers, but the maximum is " + Instruction.MOST_FOUNDERS
                            + ": add the other nodes with 'join'");
        } else if (peers.size() % 2 == 0) {
            reader.warnThatIt(
                    key,
                    "lists " + peers.size() + " peers, but a cluster of " + peers.size()
                            + " tolerates no more failures than a cluster of " + (peers.size() - 1)
                            + ": use an odd number of peers");
        }
        bindCluster
                .filter(own -> !peers.contains(own))
                .ifPresent(own -> reader.problem(key, "does not contain this agent's own bind-cluster address " + own));
        return peers;
    }

    /** Whether this agent waits to be told what the other two settings say. */
    boolean readAwaitFounding() {
        ConfigKey key = ConfigKey.AWAIT_FOUNDING;
        boolean waits = reader.one(key, ValueSyntax::flag, false);
        if (waits) {
            for (ConfigKey other : List.of(ConfigKey.JOIN, ConfigKey.INITIAL_PEERS)) {
                if (reader.isGiven(other)) {
                    reader.problem(
                            key,
                            "cannot be combined with " + other.yaml() + " ("
                                    + reader.source(other).describe()
                                    + "): remove one of the two settings");
                }
            }
        }
        return waits;
    }

    private List<ClusterAddress> readPeers(ConfigKey key, Optional<ClusterAddress> bindCluster) {
        List<String> unresolved = new ArrayList<>();
        for (String entry : reader.entries(key)) {
            try {
                var unused = parse(entry, bindCluster);
            } catch (IllegalArgumentException e) {
                if (isDispensable(e)) {
                    unresolved.add(entry);
                    reader.warn(key, e.getMessage() + " (ignored, because this agent is already a member)");
                }
            }
        }
        List<ClusterAddress> peers = reader.list(key, unresolved, entry -> parse(entry, bindCluster));
        if (reader.isGiven(key) && reader.isEmptyList(key)) {
            reader.problem(key, "is an empty list: list at least one peer, or remove the setting");
        }
        bindCluster.ifPresent(own -> peers.stream()
                .filter(peer -> PeerAddress.isIpv6(peer.ip()) != PeerAddress.isIpv6(own.ip()))
                .forEach(peer -> reader.problem(
                        key,
                        peer + " is an " + family(peer) + " address, but bind-cluster " + own + " is an " + family(own)
                                + " address: all agents of a cluster must use the same address family")));
        return peers;
    }

    /** A peer without a port has the same as this agent. */
    private ClusterAddress parse(String entry, Optional<ClusterAddress> own) {
        int port = own.filter(known -> reader.isGiven(ConfigKey.BIND_CLUSTER))
                .map(ClusterAddress::port)
                .orElse(PeerAddress.DEFAULT_PORT);
        return names.parse(entry, port, own.map(ClusterAddress::ip));
    }

    private boolean hasNames(ConfigKey key) {
        return reader.entries(key).stream().anyMatch(entry -> AddressSyntax.isHostName(entry.replaceFirst(":.*", "")));
    }

    private boolean isDispensable(IllegalArgumentException e) {
        return e instanceof PeerNames.UnresolvedException && hasJoined();
    }

    /** Whether both would be bound to the same address, as far as can be told without a name server. */
    private static boolean overlaps(ClusterAddress cluster, String httpHost) {
        return httpHost.equals("0.0.0.0")
                || httpHost.equals("0:0:0:0:0:0:0:0")
                || httpHost.equals(cluster.ip().getHostAddress())
                || (httpHost.equals("localhost") && cluster.ip().isLoopbackAddress());
    }

    private static String family(ClusterAddress endpoint) {
        return PeerAddress.isIpv6(endpoint.ip()) ? "IPv6" : "IPv4";
    }
}
