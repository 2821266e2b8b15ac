package dev.quorumvip.cli.doctor;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.app.config.ConfigProblem;
import dev.quorumvip.agent.app.config.HostPort;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.status.KernelSettings;
import dev.quorumvip.agent.status.catalogue.Catalogue;
import dev.quorumvip.cli.manifest.StaticPodFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Which checks a configuration calls for, in the order in which they are printed. */
public final class Checks {
    private static final Duration PEER_PATIENCE = Duration.ofSeconds(1);

    private Checks() {}

    /** The checks for an agent with that configuration on this machine. */
    public static List<Check> ofThisMachine(ConfigInspection config) {
        return ofThisMachine(config, Checks::isOfThisUser);
    }

    /** @param isOwn whether a data directory is this user's. Other users skip the checks that need the agent's rights */
    public static List<Check> ofThisMachine(ConfigInspection config, Predicate<Path> isOwn) {
        HostFiles host = new HostFiles(Path.of("/"));
        boolean privileged = config.dataDir().map(isOwn::test).orElse(true);
        RunningAgent agent = RunningAgent.ask(config, privileged);
        List<Check> checks = new ArrayList<>();
        if (!privileged) {
            checks.add(() -> CheckOutcome.warn(
                    "user",
                    "doctor is not running as root or as the agent's user. It therefore does not check capabilities, "
                            + "the fence, the data directory, programs or secrets",
                    "run 'sudo quorumvip doctor'"));
        }
        addConfiguration(config, privileged, agent.status().isPresent(), checks);
        KernelChecks kernel = new KernelChecks(host);
        checks.add(() -> CheckOutcome.ok("java", Runtime.version().toString()));
        TranslationChecks translations = new TranslationChecks(host);
        if (!config.witness()) {
            if (privileged) {
                for (KernelChecks.Capability capability : KernelChecks.Capability.values()) {
                    checks.add(() -> kernel.capability(capability));
                }
            }
            checks.add(kernel::version);
            checks.add(kernel::nfTables);
            if (privileged) {
                checks.add(ProcessChecks::kernelFence);
                checks.add(translations::rules);
                checks.add(translations::flowOffload);
            }
            // A static Pod has the library in its image.
            if (!config.tls().equals(Optional.of(StaticPodFiles.TLS))) {
                checks.add(() -> ProcessChecks.libpcap(ProcessChecks.LIBPCAP));
            }
        }
        checks.add(kernel::clocksource);
        checks.add(() -> ProcessChecks.monotonicClock(System::nanoTime));
        // Without a cluster address, 'auto' names no interface yet.
        config.iface()
                .filter(iface -> config.bindCluster().isPresent() || !iface.equalsIgnoreCase("auto"))
                .ifPresent(iface -> {
                    InterfaceChecks network = new InterfaceChecks(host, iface);
                    checks.add(network::state);
                    checks.add(network::arpIgnore);
                    if (agent.status().isEmpty()) {
                        KernelSettings.ofThisMachine()
                                .examine(iface, List.of(KernelSettings.Use.ANY))
                                .forEach(found ->
                                        checks.add(() -> CheckOutcome.of("kernel setting", Catalogue.describe(found))));
                    }
                    checks.add(() -> translations.proxyArp(iface));
                    checks.add(AnswerRouteCheck.ofThisMachine(iface));
                });
        if (privileged) {
            addFiles(config, checks);
        }
        addPorts(config, agent.status().isPresent(), checks);
        agent.peers(config.peers()).forEach(peer -> checks.add(new PeerCheck(peer, PEER_PATIENCE)));
        agent.findings().forEach(finding -> checks.add(() -> finding));
        return checks;
    }

    /** Whether this user is root, or owns or may write the directory, or the one in which it will be created. */
    private static boolean isOfThisUser(Path dataDir) {
        Path directory = DataDirectoryCheck.nearestExisting(dataDir);
        String user = System.getProperty("user.name");
        try {
            return user.equals("root")
                    || Files.isWritable(directory)
                    || Files.getOwner(directory).getName().equals(user);
        } catch (IOException e) {
            return false;
        }
    }

    private static void addFiles(ConfigInspection config, List<Check> checks) {
        config.dataDir().ifPresent(dataDir -> checks.add(new DataDirectoryCheck(dataDir, System::nanoTime)));
        config.hooks()
                .forEach((vip, hook) ->
                        hook.files().forEach(file -> checks.add(new HookCheck(vip, file, config.dataDir()))));
        checks.addAll(CommandChecks.of(config));
        config.tls().ifPresent(files -> checks.add(new CertificateCheck(files, InstantSource.system())));
    }

    private static void addConfiguration(
            ConfigInspection config, boolean privileged, boolean running, List<Check> checks) {
        boolean beforeInit = config.isNotSetUp() && !running;
        for (ConfigProblem problem : config.problems()) {
            boolean madeByInit = problem.key().equals(ConfigKey.CLUSTER_SECRET_FILE.yaml())
                    && problem.fileError()
                            .filter(NoSuchFileException.class::isInstance)
                            .isPresent();
            boolean denied = problem.fileError()
                    .filter(AccessDeniedException.class::isInstance)
                    .isPresent();
            if ((beforeInit && madeByInit) || (!privileged && denied)) {
                continue;
            }
            checks.add(() -> CheckOutcome.fail(
                    "configuration", problem.toString(), "correct the setting, or the agent will not start"));
        }
        for (ConfigProblem warning : config.warnings()) {
            checks.add(() -> CheckOutcome.warn("configuration", warning.toString(), ""));
        }
        // A running agent reports this itself.
        if (!running && config.complete().filter(AgentConfig::restIsOpen).isPresent()) {
            checks.add(() -> CheckOutcome.of("REST access", Catalogue.describe(MachineDiagnostic.Plain.REST_OPEN)));
        }
        if (beforeInit) {
            checks.add(() -> CheckOutcome.warn("configuration", ConfigInspection.NOT_SET_UP, ""));
        } else if (!config.missing().isEmpty()) {
            String keys = config.missing().stream().map(ConfigKey::yaml).collect(Collectors.joining(", "));
            checks.add(() -> CheckOutcome.warn(
                    "configuration",
                    "no value given for " + keys,
                    "to run all checks, give doctor the same options as 'quorumvip start'"));
        }
    }

    private static void addPorts(ConfigInspection config, boolean running, List<Check> checks) {
        config.bindCluster().ifPresent(cluster -> {
            for (PortCheck.Protocol protocol : PortCheck.Protocol.values()) {
                checks.add(new PortCheck(
                        protocol,
                        ConfigKey.BIND_CLUSTER.yaml(),
                        new HostPort(cluster.ip().getHostAddress(), cluster.port()),
                        config.dataDir(),
                        running));
            }
        });
        config.bindHttp()
                .ifPresent(http -> checks.add(new PortCheck(
                        PortCheck.Protocol.TCP, ConfigKey.BIND_HTTP.yaml(), http, config.dataDir(), running)));
    }
}
