package dev.quorumvip.cli.manifest;

import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.model.AgentVersion;
import dev.quorumvip.agent.quorum.membership.VoterRules;
import dev.quorumvip.agent.runtime.files.YamlFile;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.MemberLabels;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Makes the agent's configuration, and the values for the templates, from the options. They are checked by the rules of
 * the agent that will be started with them: settings by its loader, the virtual IP by its reader of definitions.
 */
final class SetupReader {
    // As in the chart.
    private static final int CLUSTER_PORT = 8800;
    private static final int REST_PORT = 9900;

    private static final String CONFIG_DIR = "/etc/quorumvip";

    /** Nothing that a unit, an environment file or YAML would read as something else. */
    private static final Pattern DIRECTORY = Pattern.compile("(/[A-Za-z0-9_-][A-Za-z0-9._-]*)+");

    private static final Pattern IMAGE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._/:@-]{0,510}");

    private final ManifestOptions options;
    private final CommandSpec command;
    private final SetupProblems problems;

    SetupReader(ManifestOptions options, CommandSpec command, SetupProblems problems) {
        this.options = options;
        this.command = command;
        this.problems = problems;
    }

    /** For one machine; of no use if there were problems. */
    TemplateValues ofMachine(ManifestOptions.OfMachine machine) {
        Optional<String> own = address("--node-ip", machine.nodeIp);
        if (machine.nodeIp == null) {
            problems.add("--node-ip", "is required: specify this machine's own address");
        }
        if (machine.join != null && options.peers != null) {
            problems.add(
                    "--join",
                    "cannot be given together with --peers: use --peers for a new cluster, or --join for an "
                            + "existing cluster");
        } else if (machine.join == null && options.peers == null) {
            problems.add(
                    "--peers",
                    "is required: specify the addresses of all initial members. To join an existing cluster, "
                            + "use --join instead");
        }
        String configDir = directory("--config-dir", machine.configDir, CONFIG_DIR);
        return read(own, machine.join, configDir, configDir + "/cluster.secret").with("one", "");
    }

    /** For several machines, each of which knows its own address; of no use if there were problems. */
    TemplateValues ofAll() {
        if (options.peers == null) {
            problems.add("--peers", "is required: specify the addresses of all control-plane nodes");
        }
        // A Secret is a directory of its own.
        return read(Optional.empty(), null, CONFIG_DIR, CONFIG_DIR + "/cluster/secret")
                .with("all", "");
    }

    /** For every control-plane machine of kubeadm, whose init container adds the rest; of no use if there were problems. */
    TemplateValues ofKubeadm(ManifestOptions.OfMachine machine) {
        if (machine.configDir != null) {
            problems.add("--config-dir", "has no effect without --node-ip: the Pod writes its own configuration");
        }
        String dataDir = dataDir(StaticPodFiles.DIRECTORY);
        Map<String, Object> config = new LinkedHashMap<>();
        config.put("data-dir", dataDir);
        // The operator connects to the kubelet's address, which need not be the API server's.
        config.put("bind-http", "0.0.0.0:" + REST_PORT);
        config.put("iface", options.interfaceName == null ? "auto" : options.interfaceName);
        config.put("await-founding", true);
        config.put("labels", List.of(MemberLabels.CONTROL_PLANE + "=true"));
        config.put("max-voters", VoterRules.MOST_VOTERS);
        complete(config, StaticPodFiles.DIRECTORY + "/cluster.secret", Optional.empty());
        config.put("vips", new FirstVip(options, command, problems).ofKubeadm());
        return new TemplateValues(Map.of(
                "data-dir",
                dataDir,
                "config-dir",
                StaticPodFiles.DIRECTORY,
                "config",
                YamlFile.text(config),
                "bind-http",
                StaticPodFiles.HTTP,
                "probe",
                "scheme: HTTPS, host: 127.0.0.1",
                "tls",
                "",
                "kubeadm",
                ""));
    }

    /** Adds kubeadm's {@code certificatesDir}, unless the Pod sees it anyway. */
    TemplateValues withCertificatesDir(TemplateValues values, @Nullable String option) {
        String directory = directory("--certificates-dir", option, "/etc/kubernetes/pki");
        if (isWithin(values.get("data-dir"), directory) || isWithin(directory, values.get("data-dir"))) {
            problems.add(
                    "--certificates-dir",
                    directory + " must be apart from the data directory, which the agent can read");
        }
        return isWithin(directory, "/etc/kubernetes") ? values : values.with("certificates-dir", directory);
    }

    /** The image, or this release's. */
    String image(ManifestOptions.OfImage option) {
        String image = option.image == null ? "ghcr.io/quorum-vip/quorum-vip:" + AgentVersion.text() : option.image;
        if (!IMAGE.matcher(image).matches()) {
            problems.add("--image", "'" + image + "' is not a valid image name");
        }
        return image;
    }

    private TemplateValues read(
            Optional<String> own, @Nullable List<String> joinOption, String configDir, String secretFile) {
        List<String> peers = addresses("--peers", options.peers);
        List<String> join = addresses("--join", joinOption);
        String dataDir = dataDir(configDir);
        // In a DaemonSet the kubelet puts the address in. IPv6 wants brackets before a port.
        String host = own.map(SetupReader::inUrl)
                .orElse(peers.stream().anyMatch(ip -> ip.contains(":")) ? "[$(HOST_IP)]" : "$(HOST_IP)");
        String bindCluster = host + ":" + CLUSTER_PORT;
        // Without TLS everybody who reaches REST may change everything, so it stays on the machine.
        String bindHttp = (options.tls ? host : "127.0.0.1") + ":" + REST_PORT;

        Map<String, Object> config = new LinkedHashMap<>();
        config.put("data-dir", dataDir);
        if (own.isPresent()) {
            config.put("bind-cluster", bindCluster);
            config.put("bind-http", bindHttp);
        }
        if (options.interfaceName == null) {
            problems.add("--interface", "is required: specify the interface that carries virtual IPs");
        } else {
            config.put("iface", options.interfaceName);
        }
        if (peers.isEmpty() != join.isEmpty()) {
            config.put(join.isEmpty() ? "initial-peers" : "join", endpoints(join.isEmpty() ? peers : join));
        }
        complete(config, secretFile, own.isPresent() ? own : peers.stream().findFirst());
        Set<String> machines = new HashSet<>(peers);
        own.ifPresent(machines::add);
        Map<String, Object> vips = new FirstVip(options, command, problems).read(joinOption != null, machines);
        if (!vips.isEmpty()) {
            config.put("vips", vips);
        }
        TemplateValues values = new TemplateValues(Map.of(
                "data-dir", dataDir,
                "config-dir", configDir,
                "config", YamlFile.text(config),
                "bind-cluster", bindCluster,
                "bind-http", bindHttp,
                // Asked where REST listens: with TLS at the node's address, which is the Pod's.
                "probe", options.tls ? "scheme: HTTPS" : "scheme: HTTP, host: 127.0.0.1"));
        return options.tls ? values.with("tls", "") : values;
    }

    private String dataDir(String configDir) {
        String dataDir = directory("--data-dir", options.dataDir, "/var/lib/quorumvip");
        if (isWithin(dataDir, configDir) || isWithin(configDir, dataDir)) {
            problems.add(
                    "--data-dir",
                    dataDir + " and the configuration directory " + configDir
                            + " must be different directories, and neither may contain the other");
        }
        return dataDir;
    }

    /** Adds the settings that every kind of manifest has, and checks all of them. */
    private void complete(Map<String, Object> config, String secretFile, Optional<String> own) {
        config.put("cluster-secret-file", secretFile);
        if (options.failoverProfile != null) {
            config.put("failover-profile", options.failoverProfile);
        }
        if (options.bgpPeers != null) {
            config.put("bgp-peers", options.bgpPeers);
        }
        if (options.bgpPorts != null) {
            config.put("bgp-ports", options.bgpPorts);
        }
        inspect(config, own);
    }

    /** Has the agent's own loader look at it. What this machine has, or has in its environment, does not count. */
    private void inspect(Map<String, Object> config, Optional<String> own) {
        Map<ConfigKey, String> flags = new EnumMap<>(ConfigKey.class);
        for (ConfigKey key : ConfigKey.values()) {
            Object value = config.get(key.yaml());
            if (value != null && key != ConfigKey.CLUSTER_SECRET_FILE) {
                flags.put(
                        key,
                        value instanceof List<?> list
                                ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
                                : value.toString());
            }
        }
        own.ifPresent(ip -> flags.put(ConfigKey.BIND_CLUSTER, inUrl(ip) + ":" + CLUSTER_PORT));
        ConfigInspection seen =
                new AgentConfigLoader(Map.of(), () -> "node").inspect(new ConfigFlags(flags, Optional.empty()));
        seen.problems().forEach(problem -> problems.add(option(problem.key()), problem.reason()));
        seen.warnings().forEach(warning -> problems.warn(option(warning.key()), warning.reason()));
    }

    private static String option(String key) {
        return switch (key) {
            case "bind-cluster" -> "--node-ip";
            case "iface" -> "--interface";
            case "initial-peers" -> "--peers";
            default -> "--" + key;
        };
    }

    private List<String> addresses(String option, @Nullable List<String> texts) {
        List<String> addresses = new ArrayList<>();
        if (texts != null) {
            texts.forEach(text -> address(option, text).ifPresent(addresses::add));
        }
        return addresses;
    }

    /** Only makes sure that it is an address. The loader knows which addresses an agent can use. */
    private Optional<String> address(String option, @Nullable String text) {
        if (text == null) {
            return Optional.empty();
        }
        try {
            IpText.parse(IpText.withoutBrackets(text.strip()));
            return Optional.of(text.strip());
        } catch (IllegalArgumentException e) {
            problems.add(option, "'" + text + "' is not an IP address: specify an address without a port");
            return Optional.empty();
        }
    }

    private String directory(String option, @Nullable String given, String otherwise) {
        if (given == null || DIRECTORY.matcher(given).matches()) {
            return given == null ? otherwise : given;
        }
        problems.add(
                option,
                "'" + given
                        + "' must be an absolute path that uses only letters, digits, '.', '_' and '-'. A directory "
                        + "name must not start with '.', and the path must not end with '/'");
        return otherwise;
    }

    private static boolean isWithin(String inner, String outer) {
        return (inner + "/").startsWith(outer + "/");
    }

    private static List<String> endpoints(List<String> addresses) {
        return addresses.stream().map(ip -> inUrl(ip) + ":" + CLUSTER_PORT).toList();
    }

    private static String inUrl(String ip) {
        return ip.contains(":") ? "[" + ip + "]" : ip;
    }
}
