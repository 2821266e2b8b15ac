package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.linux.host.PeerNames;
import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.cluster.AddressSyntax;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeName;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.quorum.membership.LevelWatch;
import dev.quorumvip.agent.quorum.membership.VoterRules;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.layer2.announcement.FrameBudget;
import dev.quorumvip.agent.serving.route.BgpPeer;
import dev.quorumvip.agent.serving.route.BgpPeers;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.tls.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.event.Level;

/** Parses each setting, and builds the configuration if all required settings are present and all values are valid. */
final class Values {
    private static final HostPort DEFAULT_BIND_HTTP = new HostPort("127.0.0.1", HostPort.DEFAULT_PORT);

    private Values() {}

    static ConfigInspection read(SettingReader reader, Supplier<String> defaultNodeName) {
        Optional<Path> dataDir = reader.one(ConfigKey.DATA_DIR, ValueSyntax::directory);
        PeerRules peers = new PeerRules(reader, PeerNames.SYSTEM, () -> dataDir.flatMap(PeerRules::memberIn));
        Optional<ClusterAddress> bindCluster = peers.findOwn();
        Optional<HostPort> bindHttp =
                reader.unlessGiven(ConfigKey.BIND_HTTP, Optional.of(DEFAULT_BIND_HTTP), peers::parseHttp);
        HttpAccess httpAccess = reader.word(ConfigKey.HTTP_ACCESS, HttpAccess.ADMINS);
        Optional<DefaultInterface> iface =
                reader.one(ConfigKey.IFACE, text -> InterfaceSetting.parse(text, bindCluster));
        peers.checkAddresses(bindCluster, bindHttp);
        List<ClusterAddress> join = peers.readJoin(bindCluster);
        List<ClusterAddress> initialPeers = peers.readInitialPeers(bindCluster);
        boolean awaitFounding = peers.readAwaitFounding();
        Optional<FailoverProfile> profile = reader.unlessGiven(
                ConfigKey.FAILOVER_PROFILE,
                Optional.of(FailoverProfile.DEFAULT),
                text -> ValueSyntax.oneOf(FailoverProfile.class, text));
        Optional<LeaseTiming> timing = TimingRules.read(reader, profile);
        timing.ifPresent(now -> TimingRules.checkVips(reader, now));
        Optional<String> nodeName = nodeName(reader, defaultNodeName);
        SortedMap<String, String> labels = labels(reader);
        String zoneLabel = reader.one(ConfigKey.ZONE_LABEL, ValueSyntax::labelKey, VoterRules.DEFAULT_ZONE_LABEL);
        int maxVoters = reader.one(ConfigKey.MAX_VOTERS, ValueSyntax::voters, VoterRules.USUAL_VOTERS);
        boolean drainOnStop = reader.one(ConfigKey.DRAIN_ON_STOP, ValueSyntax::flag, false);
        Duration downgradeWindow =
                reader.one(ConfigKey.DOWNGRADE_WINDOW, DurationText::parse, LevelWatch.DEFAULT_DOWNGRADE_WINDOW);
        AllowedCommands allowedCommands = allowedCommands(reader);
        SecretRules admission = SecretRules.read(reader, dataDir);
        Optional<TlsFiles> tls = TlsRules.read(reader);
        KernelFenceMode kernelFence = reader.word(ConfigKey.KERNEL_FENCE, KernelFenceMode.AUTO);
        List<Integer> bgpPorts = reader.list(ConfigKey.BGP_PORTS, AddressSyntax::port);
        BgpPeers bgpPeers = reader.entries(ConfigKey.BGP_PEERS).equals(List.of("none"))
                ? BgpPeers.NONE
                : new BgpPeers(true, reader.list(ConfigKey.BGP_PEERS, BgpPeer::parse), bgpPorts);
        int arpRateLimit = reader.one(ConfigKey.ARP_RATE_LIMIT, ValueSyntax::frameLimit, FrameBudget.NO_LIMIT);
        int rtPriority = reader.one(ConfigKey.RT_PRIORITY, ValueSyntax::realTimePriority, AgentConfig.NO_RT_PRIORITY);
        LogFormat logFormat = reader.word(ConfigKey.LOG_FORMAT, LogFormat.TEXT);
        Level logLevel = reader.word(ConfigKey.LOG_LEVEL, Level.INFO);
        List<ConfigKey> missing = Arrays.stream(ConfigKey.values())
                .filter(key -> key.required() && !reader.isGiven(key))
                .filter(key -> key != ConfigKey.BIND_CLUSTER
                        || (bindCluster.isEmpty() && !reader.isGiven(ConfigKey.INITIAL_PEERS)))
                .toList();
        Optional<AgentConfig> complete =
                !missing.isEmpty() || !reader.problems().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new AgentConfig(
                                dataDir.orElseThrow(),
                                bindCluster.orElseThrow(),
                                bindHttp.orElseThrow(),
                                httpAccess,
                                iface.orElseThrow(),
                                join,
                                initialPeers,
                                awaitFounding,
                                nodeName.orElseThrow(),
                                labels,
                                zoneLabel,
                                maxVoters,
                                drainOnStop,
                                downgradeWindow,
                                allowedCommands,
                                reader.yaml().vips(),
                                reader.yaml().hooks(),
                                reader.yaml().units(),
                                reader.yaml().provider(),
                                admission.secret(),
                                admission.token(),
                                tls,
                                profile.orElseThrow(),
                                timing.orElseThrow(),
                                kernelFence,
                                bgpPeers,
                                arpRateLimit,
                                rtPriority,
                                logFormat,
                                logLevel));
        return new ConfigInspection(
                dataDir,
                bindCluster,
                bindHttp,
                iface.filter(known -> !known.isNone()).map(DefaultInterface::name),
                iface.filter(DefaultInterface::isNone).isPresent(),
                tls,
                reader.yaml().hooks(),
                reader.yaml().checkCommands(),
                Stream.concat(join.stream(), initialPeers.stream())
                        .filter(peer -> !bindCluster.filter(peer::equals).isPresent())
                        .distinct()
                        .toList(),
                missing,
                reader.problems(),
                reader.warnings(),
                complete);
    }

    private static AllowedCommands allowedCommands(SettingReader reader) {
        boolean any = reader.one(ConfigKey.ALLOW_EXEC_CHECKS, ValueSyntax::flag, false);
        if (any) {
            reader.warnThatIt(
                    ConfigKey.ALLOW_EXEC_CHECKS,
                    "lets anyone who can change a virtual IP run any program on this machine. In the configuration "
                            + "file, replace this setting with "
                            + AllowedCommands.KEY
                            + ": [[/path/of/program, argument]]. 'quorumvip status' prints the exact line for your health checks");
        }
        return new AllowedCommands(any, reader.yaml().checkCommands());
    }

    private static Optional<String> nodeName(SettingReader reader, Supplier<String> otherwise) {
        if (reader.isGiven(ConfigKey.NODE_NAME)) {
            return reader.one(ConfigKey.NODE_NAME, ValueSyntax::nodeName);
        }
        String hostName = otherwise.get();
        if (!NodeName.isOne(hostName)) {
            reader.problem(
                    ConfigKey.NODE_NAME,
                    "is not set, and the host name '" + hostName
                            + "' is not a valid node name. Set a name with --node-name: " + NodeName.RULE);
            return Optional.empty();
        }
        return Optional.of(hostName);
    }

    private static SortedMap<String, String> labels(SettingReader reader) {
        SortedMap<String, String> labels = new TreeMap<>();
        for (Map.Entry<String, String> label : reader.list(ConfigKey.LABELS, ValueSyntax::label)) {
            if (labels.put(label.getKey(), label.getValue()) != null) {
                reader.problem(ConfigKey.LABELS, "sets the label '" + label.getKey() + "' to two different values");
            }
        }
        return labels;
    }
}
