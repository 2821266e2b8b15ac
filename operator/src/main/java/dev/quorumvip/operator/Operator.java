package dev.quorumvip.operator;

import dev.quorumvip.operator.allocation.AddressRange;
import dev.quorumvip.operator.secrets.SecretNames;
import dev.quorumvip.operator.service.ServicePolicy;
import dev.quorumvip.tls.TlsFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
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
        versionProvider = Operator.VersionLine.class,
        defaultValueProvider = Operator.Environment.class,
        description = {
            "Sends VirtualIP resources to the agents, and writes the agents' state into the resources.",
            "VIPs fail over without the operator."
        },
        footer = {
            "",
            "Each option can also be given in the environment, as QUORUMVIP_OPERATOR_ and its name in capitals.",
            "Exit codes: 0 stopped; 1 the operator could not start; 2 wrong usage."
        })
public final class Operator implements Callable<Integer> {
    private static final int PORT_MAX = 65_535;

    private static final Set<Integer> ODD = Set.of(1, 3, 5, 7);

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--namespace",
            description = "the operator's namespace, for its Lease and ConfigMap; default: ${DEFAULT-VALUE}")
    private String namespace = "quorum-vip";

    @Option(
            names = "--identity",
            description = "the unique name of this replica; default: HOSTNAME with a random suffix")
    private String identity = "";

    @Option(
            names = "--agent-namespaces",
            split = ",",
            description =
                    "the namespaces of agent Pods; default: the operator's namespace and kube-system, for static Pods")
    private List<String> agentNamespaces = List.of();

    @Option(names = "--agent-selector", description = "labels of agents' Pods; default: ${DEFAULT-VALUE}")
    private String agentSelector = "app.kubernetes.io/name=quorum-vip,app.kubernetes.io/component=agent";

    @Option(
            names = "--agent-http-port",
            description = "the REST port of agents whose Pod has no port named 'rest'; default: ${DEFAULT-VALUE}")
    private int agentHttpPort = 9900;

    @Option(
            names = "--founders",
            description =
                    "how many agents found the cluster: 1, 3, 5 or 7; fewer if fewer agents exist; default: ${DEFAULT-VALUE}")
    private int founders = 3;

    @Option(
            names = "--zone-label",
            description =
                    "spread the founders over the values of this node label; use the same label as on the agents; default: ${DEFAULT-VALUE}")
    private String zoneLabel = "topology.kubernetes.io/zone";

    @Option(
            names = "--leader-election",
            arity = "1",
            description = "use leader election, for several replicas; default: ${DEFAULT-VALUE}")
    private boolean leaderElection = true;

    @Option(
            names = "--http-port",
            description = "the port for /livez, /readyz and /metrics; 0 for any free port; default: ${DEFAULT-VALUE}")
    private int httpPort = 8080;

    @Option(
            names = "--tls-cert-file",
            description =
                    "the operator's client certificate for the agents, PEM; without it, the operator uses plain HTTP")
    private String tlsCertFile = "";

    @Option(names = "--tls-key-file", description = "the certificate's key, PEM")
    private String tlsKeyFile = "";

    @Option(names = "--tls-ca-file", description = "the CA of the agents' certificates, PEM")
    private String tlsCaFile = "";

    @Option(
            names = "--services-without-class",
            arity = "1",
            description =
                    "whether Services of type LoadBalancer without a loadBalancerClass get addresses too; default: ${DEFAULT-VALUE}")
    private boolean servicesWithoutClass;

    @Option(
            names = "--honour-exclude-label",
            arity = "1",
            description =
                    "whether addresses of new Services avoid nodes with the label node.kubernetes.io/exclude-from-external-load-balancers; default: ${DEFAULT-VALUE}")
    private boolean honourExcludeLabel = true;

    @Option(
            names = "--service-ports-only",
            arity = "1",
            description =
                    "whether other machines reach only the ports of a new Service at its address, and not what else listens on the node; default: ${DEFAULT-VALUE}")
    private boolean servicePortsOnly = true;

    @Option(
            names = "--egress-except",
            split = ",",
            description =
                    "destinations that are exempt from source NAT for Services with the label quorumvip.io/egress; node and Pod networks are always exempt")
    private List<String> egressExcept = List.of();

    @Option(
            names = "--make-cluster-secret",
            description = "the Secret with the agents' cluster secret, created if it does not exist")
    private String clusterSecret = "";

    @Option(
            names = "--make-agent-tls",
            description = "the Secret with the agents' certificate, created if it does not exist")
    private String agentTls = "";

    @Option(
            names = "--make-operator-tls",
            description =
                    "the Secret with the operator's certificate, created if it does not exist; needs --make-agent-tls")
    private String operatorTls = "";

    @Option(
            names = "--tls-validity-days",
            description = "the validity of the certificates that the operator creates; default: ${DEFAULT-VALUE}")
    private int tlsValidityDays = 3650;

    @Option(names = "--log-format", description = "${COMPLETION-CANDIDATES}; default: ${DEFAULT-VALUE}")
    private LogSetup.Format logFormat = LogSetup.Format.text;

    @Option(
            names = "--log-level",
            defaultValue = "info",
            description = "error, warn, info, debug or trace; default: ${DEFAULT-VALUE}")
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
        LogSetup.apply(logFormat, logLevel);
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
        StringBuilder wrong = new StringBuilder();
        if (!ODD.contains(founders)) {
            wrong.append("\n--founders is ").append(founders).append(": use 1, 3, 5 or 7");
        }
        port("--http-port", httpPort, 0, wrong);
        port("--agent-http-port", agentHttpPort, 1, wrong);
        if (namespace.isBlank()) {
            wrong.append("\n--namespace is empty");
        }
        if (agentSelector.isBlank()) {
            wrong.append("\n--agent-selector is empty: every Pod would be an agent");
        }
        if (agentTls.isBlank() != operatorTls.isBlank()) {
            wrong.append("\n--make-agent-tls and --make-operator-tls belong together: give both, or none");
        }
        if (tlsValidityDays < 1) {
            wrong.append("\n--tls-validity-days is ").append(tlsValidityDays).append(": use 1 or more");
        }
        List<String> networks = named(egressExcept);
        for (String network : networks) {
            try {
                AddressRange.network(network);
            } catch (IllegalArgumentException e) {
                wrong.append("\n--egress-except: ").append(e.getMessage());
            }
        }
        Optional<TlsFiles> tls = tls(wrong);
        if (!wrong.isEmpty()) {
            throw new ParameterException(java.util.Objects.requireNonNull(spec).commandLine(), wrong.substring(1));
        }
        return new OperatorSettings(
                namespace,
                identity.isBlank() ? someIdentity() : identity,
                namespaces(),
                agentSelector,
                agentHttpPort,
                founders,
                zoneLabel,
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

    private static void port(String option, int port, int least, StringBuilder wrong) {
        if (port < least || port > PORT_MAX) {
            wrong.append("\n").append(option).append(" is ").append(port).append(": no port");
        }
    }

    private Optional<TlsFiles> tls(StringBuilder wrong) {
        List<String> given = Arrays.asList(tlsCertFile, tlsKeyFile, tlsCaFile);
        long set = given.stream().filter(file -> !file.isBlank()).count();
        if (set == 0) {
            return Optional.empty();
        }
        if (set < given.size()) {
            wrong.append(
                    "\n--tls-cert-file, --tls-key-file and --tls-ca-file belong together: give all three, or none");
            return Optional.empty();
        }
        // Those that it makes itself may not be there yet.
        given.stream()
                .filter(file -> operatorTls.isBlank() && !Files.isReadable(Path.of(file)))
                .forEach(file -> wrong.append("\n").append(file).append(" cannot be read"));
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
