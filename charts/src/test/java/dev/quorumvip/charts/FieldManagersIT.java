package dev.quorumvip.charts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorumvip.kubetesting.ApiServerExtension;
import dev.quorumvip.kubetesting.Kubectl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every shipped object comes back from the API server as it was sent, apart from defaults. So Helm and a GitOps tool can both apply
 * it. That requires the defaults inside atomic values, such as {@code fieldRef.apiVersion}, to be spelled out.
 *
 * <p>Objects of cert-manager and the Prometheus Operator are left out, because this API server lacks their CRDs.
 */
@Tag("kubernetes")
class FieldManagersIT {
    @RegisterExtension
    static final ApiServerExtension KUBE = new ApiServerExtension();

    @BeforeAll
    static void installCrds() {
        Kubectl kubectl = KUBE.server().kubectl();
        kubectl.attempt("", "create", "namespace", Chart.NAMESPACE);
        kubectl.run(
                "delete",
                "--ignore-not-found",
                "-f",
                Chart.DIRECTORY.resolve("crds").toString());
        kubectl.run(
                "apply", "--server-side", "-f", Chart.DIRECTORY.resolve("crds").toString());
        kubectl.awaitServed("virtualips.quorumvip.io", "virtualippools.quorumvip.io");
    }

    static Stream<Path> manifests() throws IOException {
        try (Stream<Path> examples = Files.list(Path.of("../docs/examples/kubernetes"))) {
            return Stream.concat(
                    Stream.of(Path.of("../deploy/install.yaml")),
                    examples.filter(file -> file.toString().endsWith(".yaml")))
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("manifests")
    void aManifest(Path file) throws IOException {
        applyTwice(Files.readString(file));
    }

    @Test
    void theChartWithEveryOptionalPart() throws IOException {
        applyTwice(Chart.render(
                        "agent.hostPID=true",
                        "agent.drainOnStop=true",
                        "bgp.localAs=65001",
                        "bgp.peerAs=65000",
                        "bgp.peers[0]=192.0.2.1",
                        "bgp.passwordSecret=bgp",
                        "metrics.dashboard.enabled=true",
                        "networkPolicy.enabled=true",
                        "operator.hostNetwork=true",
                        "operator.podDisruptionBudget.enabled=true",
                        "pools.all.addresses[0]=192.0.2.100-192.0.2.120",
                        "services.egressExcept[0]=10.0.0.0/8")
                .yaml());
    }

    private static void applyTwice(String yaml) throws IOException {
        List<JsonNode> sent = new YAMLMapper()
                .readerFor(JsonNode.class).<JsonNode>readValues(yaml).readAll().stream()
                        .filter(object -> object.has("kind"))
                        .toList();
        try {
            kubectl(yaml, "apply", "--server-side", "--field-manager=helm");
            JsonNode answer = new ObjectMapper()
                    .readTree(kubectl(yaml, "apply", "--server-side", "--field-manager=gitops", "--output=json"));
            List<JsonNode> stored =
                    answer.has("items") ? answer.get("items").valueStream().toList() : List.of(answer);
            assertThat(stored).hasSameSizeAs(sent);
            List<String> changed = new ArrayList<>();
            for (int i = 0; i < sent.size(); i++) {
                compare(sent.get(i).path("kind").asText(), sent.get(i), stored.get(i), changed);
            }
            assertThat(changed).isEmpty();
        } finally {
            // Other classes use the same server.
            String own = sent.stream()
                    .filter(object -> !object.path("kind").asText().matches("Namespace|CustomResourceDefinition"))
                    .map(JsonNode::toString)
                    .collect(Collectors.joining("\n"));
            kubectl(own, "delete", "--ignore-not-found", "--wait=false");
        }
    }

    private static void compare(String path, JsonNode sent, JsonNode stored, List<String> changed) {
        if (sent.isObject() && stored.isObject()) {
            sent.properties()
                    .forEach(field -> compare(
                            path + "." + field.getKey(), field.getValue(), stored.path(field.getKey()), changed));
        } else if (sent.isArray() && stored.isArray() && sent.size() == stored.size()) {
            for (int i = 0; i < sent.size(); i++) {
                compare(path + "[" + i + "]", sent.get(i), stored.get(i), changed);
            }
        } else if ((sent.isNumber() && stored.isNumber())
                ? sent.doubleValue() != stored.doubleValue()
                : !sent.equals(stored)) {
            changed.add(path + " was sent as " + sent + ", and came back as " + stored);
        }
    }

    private static String kubectl(String yaml, String... arguments) {
        String[] all =
                Stream.concat(Stream.of(arguments), Stream.of("--filename=-")).toArray(String[]::new);
        Kubectl.Outcome outcome = KUBE.server().kubectl().attempt(yaml, all);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output().replaceAll("(?m)^Warning: .*\n", "");
    }
}
