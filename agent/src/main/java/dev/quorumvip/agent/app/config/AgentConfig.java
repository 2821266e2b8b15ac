package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.raft.transport.JoinToken;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.hook.Hook;
import dev.quorumvip.agent.serving.provider.Provider;
import dev.quorumvip.agent.serving.route.BgpPeers;
import dev.quorumvip.agent.serving.unit.UnitGroup;
import dev.quorumvip.tls.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.event.Level;

/**
 * The agent's validated startup configuration.
 *
 * @param dataDir the directory for the agent's durable state
 * @param bindCluster the address that peers connect to: TCP for the log and UDP for leases, on the same port
 * @param bindHttp the listen address of the REST API
 * @param httpAccess who may make changes through the REST API
 * @param iface the default interface for VIPs
 * @param join members of a cluster to join, never this agent itself; empty if none were given
 * @param initialPeers the founders of a new cluster, including this agent; empty if none were given. At most one of {@code join}
 *     and {@code initialPeers} has entries
 * @param awaitFounding whether an agent without a cluster waits for an instruction to found or join one. If true, {@code join}
 *     and {@code initialPeers} are empty
 * @param nodeName this machine's name in status and logs; see {@link dev.quorumvip.agent.model.cluster.NodeName}
 * @param labels this node's labels, which the node selectors of VIPs match
 * @param zoneLabel the label that identifies a member's zone; voters are spread across zones
 * @param maxVoters the maximum number of voters while this node leads; odd, 1 to 7
 * @param drainOnStop whether a stop counts as a drain while this node leads
 * @param downgradeWindow how long a downgrade remains possible after the last member was upgraded, while this node leads
 * @param allowedCommands the commands that health checks may run
 * @param foundingVips the initial VIPs of a cluster that this agent founds
 * @param hooks the programs to run when this machine acquires or loses a VIP, by VIP name
 * @param units the systemd units that run only while this machine holds a VIP, by VIP name
 * @param provider the program for VIPs with {@code advertise: provider}; without one, this machine cannot hold such VIPs
 * @param clusterSecret the secret shared by the cluster's agents; without one, the agent generates it or gets it from a member
 * @param token an expiring token, for which a member hands out the secret; empty if {@code clusterSecret} is present
 * @param tls the paths of this agent's certificate, key and CA; empty for plaintext REST and Raft
 * @param failoverProfile the profile that {@code timing} is based on
 * @param timing the lease duration and renewal interval, from the profile or set individually
 * @param kernelFence whether the kernel enforces lease deadlines, with millisecond precision
 * @param bgpPeers the BGP sessions that this machine needs for routed VIPs
 * @param arpRateLimit the maximum ARP and neighbor discovery frames per second on each interface; 0 for no limit
 * @param rtPriority the real-time priority of the lease threads, 1 to 99, or {@value #NO_RT_PRIORITY} for none
 * @param logFormat text or JSON lines
 * @param logLevel the level of the agent's own loggers
 */
public record AgentConfig(
        Path dataDir,
        ClusterAddress bindCluster,
        HostPort bindHttp,
        HttpAccess httpAccess,
        DefaultInterface iface,
        List<ClusterAddress> join,
        List<ClusterAddress> initialPeers,
        boolean awaitFounding,
        String nodeName,
        SortedMap<String, String> labels,
        String zoneLabel,
        int maxVoters,
        boolean drainOnStop,
        Duration downgradeWindow,
        AllowedCommands allowedCommands,
        SortedMap<String, VipDefinition> foundingVips,
        SortedMap<String, Hook> hooks,
        SortedMap<String, UnitGroup> units,
        Optional<Provider> provider,
        Optional<ClusterSecret> clusterSecret,
        Optional<JoinToken> token,
        Optional<TlsFiles> tls,
        FailoverProfile failoverProfile,
        LeaseTiming timing,
        KernelFenceMode kernelFence,
        BgpPeers bgpPeers,
        int arpRateLimit,
        int rtPriority,
        LogFormat logFormat,
        Level logLevel) {

    /** Disables real-time scheduling of the lease threads. */
    public static final int NO_RT_PRIORITY = 0;

    public AgentConfig {
        join = List.copyOf(join);
        initialPeers = List.copyOf(initialPeers);
        foundingVips = Collections.unmodifiableSortedMap(new TreeMap<>(foundingVips));
        hooks = Collections.unmodifiableSortedMap(new TreeMap<>(hooks));
        units = Collections.unmodifiableSortedMap(new TreeMap<>(units));
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }

    /** Whether every client of the REST port may make changes. */
    public boolean restIsOpen() {
        return tls.isEmpty() && httpAccess == HttpAccess.ANYONE;
    }
}
