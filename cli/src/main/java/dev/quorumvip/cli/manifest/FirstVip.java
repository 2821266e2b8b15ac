package dev.quorumvip.cli.manifest;

import dev.quorumvip.agent.app.config.ConfigDraft;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.Subnets;
import dev.quorumvip.agent.model.definition.VipAddressText;
import dev.quorumvip.agent.model.definition.VipName;
import dev.quorumvip.agent.runtime.FileErrors;
import dev.quorumvip.agent.runtime.files.SavedText;
import dev.quorumvip.api.ControlPlaneVip;
import dev.quorumvip.api.MemberLabels;
import dev.quorumvip.api.VipAddressException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The virtual IP that the cluster is to begin with. */
final class FirstVip {

    /** kubeadm's certificates have this name, and not 127.0.0.1, which is asked. */
    private static final String API_SERVER = "kubernetes";

    private static final String KUBEADM_PORT = "6443";

    private final ManifestOptions options;
    private final CommandSpec command;
    private final SetupProblems problems;

    FirstVip(ManifestOptions options, CommandSpec command, SetupProblems problems) {
        this.options = options;
        this.command = command;
        this.problems = problems;
    }

    /**
     * Definitions by name: one, or none if the machine joins a cluster.
     *
     * @param machines addresses that no virtual IP may have
     */
    Map<String, Object> read(boolean joins, Set<String> machines) {
        if (joins) {
            refuseGiven("--vip", "has no effect with --join: the cluster already has its virtual IPs");
            refuseGiven("--advertise", "has no effect with --join: the cluster already has its virtual IPs");
            refuseGiven("--health-check-", "has no effect with --join: the cluster already has its virtual IPs");
            return Map.of();
        }
        return define(options.healthCheckPort, Map.of(), machines);
    }

    /** The definition by name, for the static Pod that is the same on every machine. The operator recognises its selector. */
    Map<String, Object> ofKubeadm() {
        return define(
                options.healthCheckPort == null ? KUBEADM_PORT : options.healthCheckPort,
                Map.of(MemberLabels.CONTROL_PLANE, "true"),
                Set.of());
    }

    private Map<String, Object> define(@Nullable String port, Map<String, String> selector, Set<String> machines) {
        List<Map<String, Object>> checks = checks(port, !selector.isEmpty());
        String name = options.vipName == null ? ControlPlaneVip.NAME : options.vipName;
        VipName.problemOf("name", name).ifPresent(problem -> problems.add("--vip-name", problem.message()));
        if (options.vips == null) {
            problems.add("--vip", "is required: specify the virtual IP as ADDRESS/PREFIX, such as 192.0.2.5/24");
            return Map.of();
        }
        Map<String, Object> definition = new LinkedHashMap<>();
        definition.put("addresses", options.vips);
        if (!selector.isEmpty()) {
            definition.put("nodeSelector", selector);
        }
        if ("route".equals(options.advertise)) {
            definition.put("advertise", options.advertise);
        } else if (options.advertise != null && !options.advertise.equals("layer2")) {
            problems.add("--advertise", "'" + options.advertise + "' is neither layer2 nor route");
        }
        if (!checks.isEmpty()) {
            definition.put("healthChecks", checks);
            // etcd without a quorum makes every API server unwell: no reason to move the address, or to take it away.
            definition.put("ifNoneHealthy", "stay");
        }
        ConfigDraft.problemsOf(definition).forEach(problem -> problems.add(option(problem.field()), problem.message()));
        refuseMachines(machines);
        return Map.of(name, definition);
    }

    private void refuseGiven(String beginning, String reason) {
        command.options().stream()
                .filter(option -> option.longestName().startsWith(beginning) && option.getValue() != null)
                .forEach(option -> problems.add(option.longestName(), reason));
    }

    /** One check finds an API server that has ended within 0.1 s. The other finds one that hangs within 1.6 s. */
    private List<Map<String, Object>> checks(@Nullable String portOption, boolean hasToken) {
        if (portOption == null) {
            refuseGiven("--health-check-", "has no effect without --health-check-port");
            return List.of();
        }
        int port = port(portOption);
        Map<String, Object> listening = new LinkedHashMap<>();
        listening.put("name", "listening");
        listening.put("listening", Map.of("port", port));

        Map<String, Object> http = new LinkedHashMap<>();
        http.put("port", port);
        http.put("scheme", "https");
        http.put("path", options.healthCheckPath == null ? "/readyz" : options.healthCheckPath);
        if (!hasToken) {
            // With --anonymous-auth=false, 401 is the only answer that a check without a token can get.
            http.put("statuses", List.of("200-299", "401"));
        }
        http.put("tls", trust());
        Map<String, Object> ready = new LinkedHashMap<>();
        ready.put("name", "apiserver");
        ready.put("http", http);
        ready.put("interval", "500ms");
        ready.put("timeout", "500ms");
        // One slow answer moves nothing.
        ready.put("failures", 2);
        return List.of(listening, ready);
    }

    private int port(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            problems.add("--health-check-port", "'" + text + "' is not a number from 1 to 65535");
            return 1;
        }
    }

    /** It asks 127.0.0.1, where only a program of this machine can answer; who that is, kubeadm's CA could not tell yet. */
    private Map<String, Object> trust() {
        if (options.healthCheckCa == null) {
            return Map.of("skipVerify", true);
        }
        Map<String, Object> trust = new LinkedHashMap<>();
        try {
            trust.put("ca", SavedText.read(Path.of(options.healthCheckCa)));
        } catch (IOException | IllegalArgumentException e) {
            problems.add("--health-check-ca", options.healthCheckCa + " cannot be read: " + FileErrors.cause(e));
            return Map.of("skipVerify", true);
        }
        trust.put("serverName", API_SERVER);
        return trust;
    }

    private static String option(String field) {
        if (field.startsWith("address")) {
            return "--vip";
        }
        if (field.equals("advertise")) {
            return "--advertise";
        }
        if (field.endsWith(".port")) {
            return "--health-check-port";
        }
        if (field.endsWith(".path")) {
            return "--health-check-path";
        }
        return field.contains(".tls") ? "--health-check-ca" : field;
    }

    private void refuseMachines(Set<String> machines) {
        Set<InetAddress> taken = machines.stream().map(InetAddress::ofLiteral).collect(Collectors.toSet());
        for (String text : Optional.ofNullable(options.vips).orElse(List.of())) {
            try {
                if (taken.contains(VipAddressText.parse(text, new InterfaceChoice.NodeDefault(), Subnets.NONE)
                        .ip())) {
                    problems.add(
                            "--vip", text + " is a machine's own address: choose an unused address for the virtual IP");
                }
            } catch (VipAddressException e) {
                // The reader of definitions has reported it.
            }
        }
    }
}
