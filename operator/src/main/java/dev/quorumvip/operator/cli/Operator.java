package dev.quorumvip.operator.cli;

import dev.quorumvip.allocation.AddressRange;
import dev.quorumvip.operator.app.OperatorProcess;
import dev.quorumvip.operator.app.OperatorSettings;
import dev.quorumvip.operator.runtime.OperatorLogSetup;
import dev.quorumvip.operator.secrets.SecretNames;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import dev.quorumvip.tls.TlsFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code quorumvip-operator}: runs until it is told to stop. */
@Command(
        name = "quorumvip-operator",
        mixinStandardHelpOptions = true,
        subcommands = {StaticPodCommand.Prepare.class, StaticPodCommand.Membership.class, PrepareDataCommand.class},
        versionProvider = Operator.VersionLine.class,
        defaultValueProvider = Operator.Environment.class,
        description = {
            "Sends VirtualIP resources to the agents, and reports the agents' state in each resource's status.",
            "VIPs fail over even when the operator is not running."
        },
        footer = {
            "",
            "Each option can also be set as an environment variable. For example, QUORUMVIP_OPERATOR_HTTP_PORT sets --http-port.",
            "Exit codes: 0 = stopped normally, 1 = could not start, 2 = invalid usage."
        })
public final class Operator implements Callable<Integer> {
    private static final int PORT_MAX = 65_535;

    private static final Set<Integer> ODD = Set.of(1, 3, 5, 7);

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--namespace",
            description = "the namespace of the operator's Lease and ConfigMap; default: ${DEFAULT-VALUE}")
    private String namespace = "quorum-vip";

    @Option(
            names = "--identity",
            description = "the unique name of this replica; default: HOSTNAME with a random suffix")
    private String identity = "";

    @Option(
            names = "--agent-namespaces",
            split = ",",
            description = "the namespaces to search for agent Pods; default: the operator's namespace and kube-system")
    private List<String> agentNamespaces = List.of();

    @Option(names = "--agent-selector", description = "the label selector for agent Pods; default: ${DEFAULT-VALUE}")
    private String agentSelector = "app.kubernetes.io/name=quorum-vip,app.kubernetes.io/component=agent";

    @Option(
            names = "--agent-http-port",
            description = "the REST port to use if an agent's Pod has no port named 'rest'; default: ${DEFAULT-VALUE}")
    private int agentHttpPort = 9900;

    @Option(
            names = "--founders",
            description = "the number of founding members: 1, 3, 5 or 7. If there are not enough agents, the operator "
                    + "uses a smaller number; default: ${DEFAULT-VALUE}")
    private int founders = 3;

    @Option(
            names = "--zone-label",
            description = "the node label for spreading the founding members across zones. Must match the agents' "
                    + "--zone-label option; default: ${DEFAULT-VALUE}")
    private String zoneLabel = "topology.kubernetes.io/zone";

    @Option(
            names = "--move-control-plane",
            arity = "1",
            description = "let the annotation quorumvip.io/move-to on a control plane's read-only VirtualIP move its "
                    + "address; default: ${DEFAULT-VALUE}")
    private boolean moveControlPlane;

    @Option(
            names = "--leader-election",
            arity = "1",
            description = "use leader election, which is required for more than one replica; default: ${DEFAULT-VALUE}")
    private boolean leaderElection = true;

    @Option(
            names = "--http-port",
            description = "the port for /livez, /readyz and /metrics (0 picks a free port); default: ${DEFAULT-VALUE}")
    private int httpPort = 8080;

    @Option(
            names = "--tls-cert-file",
            description =
                    "the PEM client certificate for connections to the agents; default: no certificate, plain HTTP")
    private String tlsCertFile = "";

    @Option(names = "--tls-key-file", description = "the PEM private key of the client certificate")
    private String tlsKeyFile = "";

    @Option(names = "--tls-ca-file", description = "the PEM CA certificate for verifying the agents")
    private String tlsCaFile = "";

    @Option(
            names = "--services-without-class",
            arity = "1",
            description =
                    "also assign addresses to LoadBalancer Services that have no loadBalancerClass; default: ${DEFAULT-VALUE}")
    private boolean servicesWithoutClass;

    @Option(
            names = "--honour-exclude-label",
            arity = "1",
            description = "do not place the addresses of new Services on nodes with the label"
                    + " node.kubernetes.io/exclude-from-external-load-balancers; default: ${DEFAULT-VALUE}")
    private boolean honourExcludeLabel = true;

    @Option(
            names = "--service-ports-only",
            arity = "1",
            description = "allow traffic to a new Service's address only on the Service's own ports; default: "
                    + "${DEFAULT-VALUE}")
    private boolean servicePortsOnly = true;

    @Option(
            names = "--egress-except",
            split = ",",
            description =
                    "destination networks that are exempt from source NAT. The option applies to Services with the "
                            + "label quorumvip.io/egress. Node addresses and Pod networks are always exempt")
    private List<String> egressExcept = List.of();

    @Option(
            names = "--make-cluster-secret",
            description =
                    "the name of the Kubernetes Secret that stores the agents' shared cluster secret. The operator "
                            + "creates the Secret if it is missing")
    private String clusterSecret = "";

    @Option(
            names = "--make-agent-tls",
            description =
                    "the name of the Secret for the agents' certificate. The operator creates the Secret if it is missing")
    private String agentTls = "";

    @Option(
            names = "--make-operator-tls",
            description =
                    "the name of the Secret for the operator's certificate. The operator creates the Secret if it is missing. Requires --make-agent-tls")
    private String operatorTls = "";

    @Option(
            names = "--tls-validity-days",
            description =
                    "the validity in days of the certificates that the operator creates; default: ${DEFAULT-VALUE}")
    private int tlsValidityDays = 3650;

    @Option(names = "--log-format", description = "the log format: ${COMPLETION-CANDIDATES}; default: ${DEFAULT-VALUE}")
    private OperatorLogSetup.Format logFormat = OperatorLogSetup.Format.text;

    @Option(
            names = "--log-level",
            defaultValue = "info",
            description = "the log level: error, warn, info, debug or trace; default: ${DEFAULT-VALUE}")
    private Level logLevel = Level.INFO;

    /** Runs the command and exits with its code. */
    public static void main(String[] args) {
        System.exit(command().execute(args));
    }

    static CommandLine command() {
        return new CommandLine(new Operator()).setCaseInsensitiveEnumValuesAllowed(true);
    }

    @Override
    public Integer call() throws InterruptedException {
        OperatorSettings settings = settings();
        OperatorLogSetup.apply(logFormat, logLevel);
        Logger log = LoggerFactory.getLogger(Operator.class);
        Thread.setDefaultUncaughtExceptionHandler((thread, e) -> log.atError()
                .setCause(e)
                .addKeyValue("thread", thread.getName())
                .log("uncaught exception"));
        OperatorProcess process = new OperatorProcess(settings);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stopWith(process), "stop"));
        try {
            process.start();
        } catch (OperatorProcess.StartException e) {
            log.atError().addKeyValue("reason", e.getMessage()).log("the operator cannot start");
            process.stop();
            return 1;
        } catch (RuntimeException | Error e) {
            log.atError().setCause(e).log("the operator cannot start");
            // Otherwise the shutdown hook would stop it, and exit with status 0.
            process.stop();
            return 1;
        }
        process.awaitStop();
        return 0;
    }

    /** A JVM that a signal ends would say so by its exit code, whatever has been done. */
    private static void stopWith(OperatorProcess process) {
        if (process.stop()) {
            Runtime.getRuntime().halt(0);
        }
    }

    /** What was given, all that is wrong with it reported at once. */
    OperatorSettings settings() {
        List<String> wrong = new ArrayList<>();
        if (!ODD.contains(founders)) {
            wrong.add("--founders is " + founders + ": use 1, 3, 5 or 7");
        }
        port("--http-port", httpPort, 0, wrong);
        port("--agent-http-port", agentHttpPort, 1, wrong);
        if (namespace.isBlank()) {
            wrong.add("--namespace is empty: specify the operator's namespace");
        }
        if (agentSelector.isBlank()) {
            wrong.add("--agent-selector is empty and would match every Pod: specify the labels of the agent Pods");
        }
        if (agentTls.isBlank() != operatorTls.isBlank()) {
            wrong.add("--make-agent-tls and --make-operator-tls must be used together: specify both or neither");
        }
        if (tlsValidityDays < 1) {
            wrong.add("--tls-validity-days is " + tlsValidityDays + ": use 1 or more");
        }
        List<String> networks = named(egressExcept);
        for (String network : networks) {
            try {
                AddressRange.network(network);
            } catch (IllegalArgumentException e) {
                wrong.add("--egress-except: " + e.getMessage());
            }
        }
        Optional<TlsFiles> tls = tls(wrong);
        if (!wrong.isEmpty()) {
            throw new ParameterException(Objects.requireNonNull(spec).commandLine(), String.join("\n", wrong));
        }
        return new OperatorSettings(
                namespace,
                identity.isBlank() ? someIdentity() : identity,
                namespaces(),
                agentSelector,
                agentHttpPort,
                founders,
                zoneLabel,
                moveControlPlane,
                leaderElection,
                httpPort,
                tls,
                new ServicePolicy(servicesWithoutClass, honourExcludeLabel, servicePortsOnly),
                networks,
                new SecretNames(
                        Optional.of(clusterSecret).filter(name -> !name.isBlank()),
                        Optional.of(new SecretNames.Tls(agentTls, operatorTls))
                                .filter(names -> !names.operator().isBlank())),
                Duration.ofDays(tlsValidityDays));
    }

    private static void port(String option, int port, int least, List<String> wrong) {
        if (port < least || port > PORT_MAX) {
            wrong.add(option + " is " + port + ": use a port number from " + least + " to " + PORT_MAX);
        }
    }

    private Optional<TlsFiles> tls(List<String> wrong) {
        List<String> given = Arrays.asList(tlsCertFile, tlsKeyFile, tlsCaFile);
        long set = given.stream().filter(file -> !file.isBlank()).count();
        if (set == 0) {
            return Optional.empty();
        }
        if (set < given.size()) {
            wrong.add(
                    "--tls-cert-file, --tls-key-file and --tls-ca-file must be used together: specify all three or none");
            return Optional.empty();
        }
        // Those that it makes itself may not be there yet.
        given.stream()
                .filter(file -> operatorTls.isBlank() && !Files.isReadable(Path.of(file)))
                .forEach(file -> wrong.add(file + " cannot be read"));
        return Optional.of(new TlsFiles(Path.of(tlsCertFile), Path.of(tlsKeyFile), Path.of(tlsCaFile)));
    }

    private Set<String> namespaces() {
        Set<String> named = new LinkedHashSet<>(named(agentNamespaces));
        return named.isEmpty() ? Set.of(namespace, "kube-system") : named;
    }

    /** Without the blanks that may be around commas. */
    private static List<String> named(List<String> given) {
        return given.stream().map(String::strip).filter(n -> !n.isEmpty()).toList();
    }

    private static String someIdentity() {
        String host = Optional.ofNullable(System.getenv("HOSTNAME")).orElse("operator");
        return host + "-" + UUID.randomUUID().toString().substring(0, 8);
    }

    /** What the environment says of an option. */
    static final class Environment implements CommandLine.IDefaultValueProvider {
        @Override
        public @Nullable String defaultValue(ArgSpec arg) {
            OptionSpec option = (OptionSpec) arg;
            String name = option.longestName().substring(2).replace('-', '_').toUpperCase(Locale.ROOT);
            return option.usageHelp() || option.versionHelp() ? null : System.getenv("QUORUMVIP_OPERATOR_" + name);
        }
    }

    /** What {@code --version} prints. */
    static final class VersionLine implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = Operator.class.getPackage().getImplementationVersion();
            return new String[] {"quorumvip-operator " + (version == null ? "(development build)" : version)};
        }
    }
}
