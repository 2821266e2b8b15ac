package dev.quorumvip.agent.cli.doctor;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.app.config.ConfigProblem;
import dev.quorumvip.agent.app.config.HostPort;
import dev.quorumvip.agent.app.config.HttpAccess;
import dev.quorumvip.agent.app.node.ClusterPort;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Which checks a configuration calls for, in the order in which they are printed. */
public final class Checks {
    private static final Duration PEER_PATIENCE = Duration.ofSeconds(1);

    private Checks() {}

    /** The checks for an agent with that configuration on this machine. */
    public static List<Check> ofThisMachine(ConfigInspection config) {
        return of(config, new HostFiles(Path.of("/")));
    }

    static List<Check> of(ConfigInspection config, HostFiles host) {
        List<Check> checks = new ArrayList<>();
        addConfiguration(config, checks);
        KernelChecks kernel = new KernelChecks(host);
        checks.add(() -> ProcessChecks.java(Runtime.version()));
        TranslationChecks translations = new TranslationChecks(host);
        if (!config.witness()) {
            for (KernelChecks.Capability capability : KernelChecks.Capability.values()) {
                checks.add(() -> kernel.capability(capability));
            }
            checks.add(kernel::version);
            checks.add(kernel::nfTables);
            checks.add(ProcessChecks::kernelFence);
            checks.add(translations::rules);
            checks.add(translations::flowOffload);
            checks.add(() -> ProcessChecks.libpcap(ProcessChecks.LIBPCAP));
        }
        checks.add(kernel::clocksource);
        checks.add(() -> ProcessChecks.monotonicClock(System::nanoTime));
        config.iface().ifPresent(iface -> {
            InterfaceChecks network = new InterfaceChecks(host, iface);
            checks.add(network::state);
            checks.add(network::arpIgnore);
            checks.add(network::reversePathFilter);
            checks.add(() -> translations.proxyArp(iface));
            checks.add(AnswerRouteCheck.ofThisMachine(iface));
        });
        config.dataDir().ifPresent(dataDir -> checks.add(new DataDirectoryCheck(dataDir, System::nanoTime)));
        config.hooks()
                .forEach((vip, hook) ->
                        hook.files().forEach(file -> checks.add(new HookCheck(vip, file, config.dataDir()))));
        checks.addAll(CommandChecks.of(config));
        config.tls().ifPresent(files -> checks.add(new CertificateCheck(files, InstantSource.system())));
        addPorts(config, checks);
        config.peers().forEach(peer -> checks.add(new PeerCheck(peer, PEER_PATIENCE)));
        config.dataDir()
                .ifPresent(dataDir -> config.bindHttp()
                        .ifPresent(http -> checks.add(new ClusterPortsCheck(dataDir, http, config.tls()))));
        return checks;
    }

    private static void addConfiguration(ConfigInspection config, List<Check> checks) {
        for (ConfigProblem problem : config.problems()) {
            checks.add(() ->
                    Finding.fail("configuration", problem.toString(), "correct it: the agent does not start with it"));
        }
        for (ConfigProblem warning : config.warnings()) {
            checks.add(() -> Finding.warn("configuration", warning.toString(), ""));
        }
        if (config.complete().filter(AgentConfig::restIsOpen).isPresent()) {
            checks.add(() -> Finding.warn("REST access", HttpAccess.OPEN, HttpAccess.REMEDY));
        }
        if (config.complete().filter(ClusterPort::acceptsPlaintext).isPresent()) {
            checks.add(() -> Finding.warn("cluster port", ClusterPort.OPEN, ClusterPort.REMEDY));
        }
        if (!config.missing().isEmpty()) {
            String keys = config.missing().stream().map(ConfigKey::yaml).collect(Collectors.joining(", "));
            checks.add(() -> Finding.warn(
                    "configuration", "nothing known of " + keys, "give doctor the options of start for all checks"));
        }
    }

    private static void addPorts(ConfigInspection config, List<Check> checks) {
        config.bindCluster().ifPresent(cluster -> {
            for (PortCheck.Protocol protocol : PortCheck.Protocol.values()) {
                checks.add(new PortCheck(
                        protocol,
                        ConfigKey.BIND_CLUSTER.yaml(),
                        new HostPort(cluster.ip().getHostAddress(), cluster.port()),
                        config.dataDir()));
            }
        });
        config.bindHttp()
                .ifPresent(http -> checks.add(
                        new PortCheck(PortCheck.Protocol.TCP, ConfigKey.BIND_HTTP.yaml(), http, config.dataDir())));
    }
}
