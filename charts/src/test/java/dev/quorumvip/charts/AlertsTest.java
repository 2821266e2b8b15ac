package dev.quorumvip.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Prometheus' own promtool evaluates the chart's alerts. The series are written by hand, in promtool's notation, with a
 * sample each minute: {@code 1x70} is 71 times 1, and {@code 0+1x70} rises by 1.
 */
@EnabledIfEnvironmentVariable(
        named = "PROMTOOL",
        matches = ".+",
        disabledReason = "needs promtool: export PROMTOOL=$(bin/lib/promtool-asset)")
class AlertsTest {
    private static final Path PLAIN = Path.of("quorum-vip/prometheus/alerts.yaml");

    private static final String ONE = "1x70";
    private static final String ZERO = "0x70";
    private static final String GONE = "_x70";
    private static final String IN_30_DAYS = "2592000x70";
    private static final String IN_A_YEAR = "31536000x70";

    private static final String UP_A = "up{job='quorum-vip/quorum-vip-agent',node='a'}";
    private static final String UP_ON_MACHINE = "up{job='quorumvip',instance='a:9900'}";
    private static final String VERDICT = "quorumvip_verdict{node='a'}";
    private static final String VERDICT_B = "quorumvip_verdict{node='b'}";
    private static final String QUORUM_A = "quorumvip_quorum{node='a'}";
    private static final String QUORUM_B = "quorumvip_quorum{node='b'}";
    private static final String TOLERANCE = "quorumvip_failure_tolerance{node='a'}";
    private static final String TOLERANCE_OF_SPARE = "quorumvip_failure_tolerance{node='b'}";
    private static final String HOLDER_A = "quorumvip_vip_holder{node='a',vip='web'}";
    private static final String HOLDER_B = "quorumvip_vip_holder{node='b',vip='web'}";
    private static final String KEPT = "quorumvip_vip_kept_without_quorum{node='a',vip='web'}";
    private static final String EXPIRIES = "quorumvip_lease_expiries_total{node='a'}";
    private static final String CONFLICTS = "quorumvip_conflicts_total{node='a',kind='probe'}";
    private static final String FENCE = "quorumvip_fence_layer_armed{node='a',layer='nftables'}";
    private static final String PROVEN = "quorumvip_proven{node='a'}";
    private static final String SYNC = "quorumvip_disk_sync_seconds{node='a'}";
    private static final String DISTANT = "quorumvip_distant_voters{node='a'}";
    private static final String BAD_SEALS = "quorumvip_datagrams_dropped_total{node='a',reason='bad_seal'}";
    private static final String CERTIFICATE = "quorumvip_tls_certificate_expiry_timestamp_seconds{node='a'}";
    private static final String OPERATOR_CERTIFICATE = "quorumvip_operator_tls_expiry_seconds";
    private static final String FREE = "quorumvip_operator_pool_free_addresses{pool='lan',family='IPv4'}";
    private static final String RECONCILES = "quorumvip_operator_reconciles_total";

    private static final Map<String, String> HEALTHY = Map.ofEntries(
            Map.entry(UP_A, ONE),
            Map.entry(UP_ON_MACHINE, ONE),
            Map.entry(VERDICT, "0x66 1 2 0 0"),
            Map.entry(VERDICT_B, "NaN ".repeat(71).strip()),
            Map.entry(QUORUM_A, ONE),
            Map.entry(QUORUM_B, ONE),
            Map.entry(TOLERANCE, ONE),
            Map.entry(TOLERANCE_OF_SPARE, "NaN ".repeat(71).strip()),
            Map.entry(HOLDER_A, ONE),
            Map.entry(HOLDER_B, ZERO),
            Map.entry(KEPT, ZERO),
            Map.entry(EXPIRIES, ZERO),
            Map.entry(CONFLICTS, ZERO),
            Map.entry(FENCE, ONE),
            Map.entry(PROVEN, ONE),
            Map.entry(SYNC, "0.002x65 0.8 0.002x4"),
            Map.entry(DISTANT, ZERO),
            Map.entry(BAD_SEALS, ZERO),
            Map.entry(CERTIFICATE, IN_A_YEAR),
            Map.entry(OPERATOR_CERTIFICATE, IN_A_YEAR),
            Map.entry(FREE, ONE),
            Map.entry(RECONCILES, ONE));

    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private final Path directory;

    AlertsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    static Stream<Arguments> faults() {
        return Stream.of(
                arguments("AgentDown", Map.of(UP_A, ZERO, UP_ON_MACHINE, ZERO)),
                arguments("VerdictWarning", Map.of(VERDICT, ONE)),
                arguments("VerdictCritical", Map.of(VERDICT, "2x70", VERDICT_B, ONE)),
                arguments("AllAgentsDown", Map.of(QUORUM_A, GONE, QUORUM_B, GONE)),
                arguments("NoQuorum", Map.of(QUORUM_A, ZERO, QUORUM_B, ZERO)),
                arguments("SurvivesNoFailure", Map.of(TOLERANCE, ZERO)),
                arguments("NodeWithoutQuorum", Map.of(QUORUM_B, ZERO)),
                arguments("LeaseKeepsExpiring", Map.of(EXPIRIES, "0x65 1 2 3 3 3")),
                arguments("WithoutHolder", Map.of(HOLDER_A, ZERO)),
                arguments("TwoHolders", Map.of(HOLDER_B, ONE)),
                arguments("KeptWithoutQuorum", Map.of(KEPT, ONE)),
                arguments("Conflict", Map.of(CONFLICTS, "0x69 1")),
                arguments("FenceNotArmed", Map.of(FENCE, ZERO)),
                arguments("NodeUnproven", Map.of(PROVEN, ZERO)),
                arguments("DiskSlow", Map.of(SYNC, "0.2x70")),
                arguments("VoterDistant", Map.of(DISTANT, ONE)),
                arguments("SecretsDiffer", Map.of(BAD_SEALS, "0+60x70")),
                arguments("CertificateExpires", Map.of(CERTIFICATE, IN_30_DAYS)),
                arguments("OperatorCertificateExpires", Map.of(OPERATOR_CERTIFICATE, IN_30_DAYS)),
                arguments("PoolExhausted", Map.of(FREE, ZERO)),
                arguments("OperatorDown", Map.of(RECONCILES, GONE)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void aFaultFiresItsAlertAndNoOther(String alert, Map<String, String> series) throws Exception {
        assertFiring(List.of("QuorumVip" + alert), series);
    }

    /** The file of the packages has all alerts but the operator's. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void thePlainFileFiresTheSameForAnAgent(String alert, Map<String, String> series) throws Exception {
        boolean ofOperator = series.keySet().stream().allMatch(name -> name.startsWith("quorumvip_operator_"));
        assertFiringWith(Files.readString(PLAIN), ofOperator ? List.of() : List.of("QuorumVip" + alert), series);
    }

    @Test
    void clustersWithTheSameVipNameAreKeptApart() throws Exception {
        assertFiringWith(
                Files.readString(PLAIN),
                List.of("QuorumVipNoQuorum"),
                Map.of("quorumvip_vip_holder{cluster='x',vip='web'}", ONE, "quorumvip_quorum{cluster='y'}", ZERO));
    }

    @Test
    void eachAlertHasAFault() {
        assertThat(Pattern.compile("alert: \"?QuorumVip(\\w+)").matcher(rules()).results())
                .extracting(found -> found.group(1))
                .containsExactlyInAnyOrderElementsOf(
                        faults().map(fault -> (String) fault.get()[0]).toList());
    }

    @Test
    void aFailoverFiresNone() throws Exception {
        // In the last scrape the new holder is seen, and the old one still is.
        assertFiring(List.of(), Map.of(HOLDER_B, "0x69 1", EXPIRIES, "0x69 1"));
    }

    @Test
    void certManagerHasTimeToRenewBeforeAnAlertFires() throws Exception {
        assertFiring(
                List.of(), Map.of(CERTIFICATE, IN_30_DAYS, OPERATOR_CERTIFICATE, IN_30_DAYS), "tls.mode=cert-manager");
    }

    /** Asserts which alerts fire after 70 minutes, if these series differ from those of a healthy cluster. */
    private void assertFiring(List<String> alerts, Map<String, String> differing, String... values)
            throws IOException, InterruptedException {
        assertFiringWith(rules(values), alerts, differing);
    }

    private void assertFiringWith(String rules, List<String> alerts, Map<String, String> differing)
            throws IOException, InterruptedException {
        Map<String, String> series = new HashMap<>(HEALTHY);
        series.putAll(differing);
        String input = series.entrySet().stream()
                .map(each -> "{series: \"%s\", values: \"%s\"}".formatted(each.getKey(), each.getValue()))
                .collect(Collectors.joining(", "));
        String expected = alerts.stream()
                .map("{labels: \"{alertname='%s'}\", value: 1}"::formatted)
                .collect(Collectors.joining(", "));
        Files.writeString(directory.resolve("rules.yaml"), rules);
        Files.writeString(directory.resolve("test.yaml"), """
                rule_files: [rules.yaml]
                tests:
                  - interval: 1m
                    input_series: [%s]
                    promql_expr_test:
                      - expr: count by (alertname) (ALERTS{alertstate="firing"})
                        eval_time: 70m
                        exp_samples: [%s]
                """.formatted(input, expected));

        Path output = directory.resolve("output");
        Process promtool = new ProcessBuilder(System.getenv("PROMTOOL"), "test", "rules", "test.yaml")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(promtool.waitFor(2, TimeUnit.MINUTES))
                    .as("promtool ends")
                    .isTrue();
            assertThat(promtool.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            promtool.destroyForcibly();
        }
    }

    /** The chart's alerts as a rule file of Prometheus. */
    private static String rules(String... values) {
        String[] enabled = Stream.concat(Stream.of("metrics.prometheusRule.enabled=true"), Stream.of(values))
                .toArray(String[]::new);
        GenericKubernetesResource rule = Chart.render(enabled).custom("PrometheusRule", "quorum-vip");
        return YAML.asYaml(Objects.requireNonNull(rule.<Object>get("spec")));
    }
}
