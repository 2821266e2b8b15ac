package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.linux.host.PeerNames;
import dev.quorumvip.agent.model.cluster.AddressSyntax;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.model.cluster.PeerAddress;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.StorageException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** What the addresses of this agent and of others have to do with each other. */
final class PeerRules {

    private final SettingReader reader;
    private final PeerNames names;
    private final BooleanSupplier joined;

    /** @param joined whether this agent is in a cluster already, and so starts even if its peers' names do not resolve */
    PeerRules(SettingReader reader, PeerNames names, BooleanSupplier joined) {
        this.reader = reader;
        Map<String, List<InetAddress>> known = new HashMap<>();
        this.names = new PeerNames(name -> known.computeIfAbsent(name, names.lookup()));
        this.joined = joined;
    }

    /** Whether the agent with this data directory has founded or joined a cluster. */
    static boolean hasJoined(Path dataDir) {
        try {
            return DataDirectory.hasMember(dataDir);
        } catch (StorageException e) {
            return false; // The agent reports it when it opens the directory.
        }
    }

    /**
     * This agent's address for its peers, which need not be given where all machines have one list of them: it is the one that this
     * machine has.
     */
    Optional<ClusterAddress> findOwn() {
        if (reader.isGiven(ConfigKey.BIND_CLUSTER)) {
            return reader.one(ConfigKey.BIND_CLUSTER, names::parse);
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
        if (hasNames(key) && joined.getAsBoolean()) {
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
        return e instanceof PeerNames.UnresolvedException && joined.getAsBoolean();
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
