package dev.quorumvip.crd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.kubetesting.ApiServerExtension;
import dev.quorumvip.kubetesting.Kubectl;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The definition of pools, as an API server takes it. */
@Tag("kubernetes")
class VirtualIPPoolIT {
    @RegisterExtension
    static final ApiServerExtension KUBE = new ApiServerExtension();

    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static String saidAtInstallation = "";

    @BeforeAll
    static void install() {
        saidAtInstallation = Definition.installPools(KUBE.server());
    }

    @AfterEach
    void deleteAll() {
        KUBE.admin().resources(VirtualIPPool.class).delete();
    }

    private static Kubectl.Outcome create(String name, String spec) {
        String object = "{apiVersion: quorumvip.io/v1alpha1, kind: VirtualIPPool, metadata: {name: " + name
                + "}, spec: " + spec + "}";
        return KUBE.server().kubectl().attempt(object, "create", "-f", "-");
    }

    @Test
    void isTakenWithoutAWarning() {
        assertThat(saidAtInstallation)
                .isEqualTo("customresourcedefinition.apiextensions.k8s.io/virtualippools.quorumvip.io"
                        + " serverside-applied\n");
    }

    @Test
    void fillsInTheDefaultsThatTheJavaTypesHave() {
        create("main", "{addresses: [192.0.2.96/28]}");

        String json = KUBE.server().kubectl().run("get", "vippool", "main", "-o", "jsonpath={.spec}");

        assertThat((Object) YAML.unmarshal(json, Map.class)).isEqualTo(YAML.unmarshal("""
                addresses: [192.0.2.96/28]
                autoAssign: true
                confineNamespaces: false
                priority: 0
                shareAcrossNamespaces: false
                template:
                  announcement: {count: 5, interval: 100ms, refresh: 10s}
                  conflictPolicy: Refuse
                  ifNoneHealthy: Release
                  interfaceBySubnet: false
                  lockDelay: 1s
                  onQuorumLoss: Release
                  preemption: {policy: Never}
                """, Map.class));
        assertThat(YAML.unmarshal(json, VirtualIPPoolSpec.class))
                .isEqualTo(YAML.unmarshal("addresses: [192.0.2.96/28]", VirtualIPPoolSpec.class));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{addresses: [192.0.2.0/24, 192.0.2.5/32, 192.0.2.100-192.0.2.120, 192.0.2.9-192.0.2.9]}",
                "{addresses: [\"2001:db8::/64\", \"2001:db8::100-2001:db8::1ff\"]}",
                "{addresses: [\"2001:db8::9-2001:db8::1\"]}",
                "{addresses: [192.0.2.0/24], namespaceSelector: {team: a}, confineNamespaces: true, priority: -5, shareAcrossNamespaces: true}",
                "{addresses: [9.255.255.255-10.0.0.0], autoAssign: false, serviceNamespaces: [web, db], serviceSelector: {tier: front}}",
                "{addresses: [192.0.2.0/24], template: {interface: \"eth*\", failover: {profile: Fast}, healthChecks: [{name: proxy, http: {port: 10256, path: /healthz}}]}}",
            })
    void takesWhatIsRightOrWhatOnlyTheOperatorCanJudge(String spec) {
        assertThat(create("main", spec).output()).isEqualTo("virtualippool.quorumvip.io/main created\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{autoAssign: true}|spec.addresses: Required value",
                "{addresses: [192.0.2.0/24], confineNamespaces: true}|spec.confineNamespaces: Forbidden: requires serviceNamespaces or namespaceSelector",
                "{addresses: []}|spec.addresses in body should have at least 1 items",
                "{addresses: [192.0.2.5]}|'192.0.2.5' is neither a CIDR, such as 192.0.2.96/28, nor a range",
                "{addresses: [192.0.2.0/24, web]}|'web' is neither a CIDR",
                "{addresses: [192.0.2.5-]}|'192.0.2.5-' is neither a CIDR",
                "{addresses: [192.0.2.5-192.0.2.6-192.0.2.7]}|'192.0.2.5-192.0.2.6-192.0.2.7' is neither a CIDR",
                "{addresses: [\"192.0.2.5-2001:db8::1\"]}|'192.0.2.5-2001:db8::1' is neither a CIDR",
                "{addresses: [192.0.2.5/24]}|'192.0.2.5/24' is an address and not a network",
                "{addresses: [192.0.2.20-192.0.2.3]}|'192.0.2.20-192.0.2.3' begins after its end",
                "{addresses: [10.0.0.0-9.255.255.255]}|'10.0.0.0-9.255.255.255' begins after its end",
                "{addresses: [224.0.0.0/24]}|'224.0.0.0/24' contains invalid host addresses",
                "{addresses: [0.0.0.0/0]}|'0.0.0.0/0' contains invalid host addresses",
                "{addresses: [127.0.0.1-127.0.0.5]}|'127.0.0.1-127.0.0.5' contains invalid host addresses",
                "{addresses: [\"ff02::/64\"]}|'ff02::/64' contains invalid host addresses",
                "{addresses: [192.0.2.0/24], serviceNamespaces: [a.b]}|each entry must be a namespace name",
                "{addresses: [192.0.2.0/24], serviceSelector: {a: \"b c\"}}|each value must be a label value",
                "{addresses: [192.0.2.0/24], template: {interface: eth0, interfaceBySubnet: true}}|spec.template.interfaceBySubnet: Forbidden",
                "{addresses: [192.0.2.0/24], template: {preemption: {policy: Delayed}}}|spec.template.preemption.delay: Required value",
                "{addresses: [192.0.2.0/24], template: {healthChecks: [{name: local-endpoints, tcp: {port: 80}}]}}|the name 'local-endpoints' is reserved for the check of Services",
                "{addresses: [192.0.2.0/24], template: {paused: true}}|unknown field \"spec.template.paused\"",
            })
    void refusesWhatCanNeverBeAndSaysWhy(String spec, String message) {
        Kubectl.Outcome outcome = create("main", spec);

        assertThat(outcome.output()).contains(message);
        assertThat(outcome.exitCode()).isNotZero();
    }

    @Test
    void refusesANameThatIsNoLabel() {
        assertThat(create("main.example", "{addresses: [192.0.2.0/24]}").output())
                .contains("metadata.name must be 1 to 63 lower-case letters, digits and hyphens");
    }

    @Test
    void takesTheLargestThereCanBe() {
        String addresses = IntStream.range(0, 64)
                .mapToObj(i -> "\"2001:0db8:aaaa:bbbb:cccc:dddd:%04x:0000-2001:0db8:aaaa:bbbb:cccc:dddd:%04x:ffff\""
                        .formatted(i, i))
                .collect(Collectors.joining(", "));
        String namespaces =
                IntStream.range(10, 74).mapToObj(i -> "n" + i + "n".repeat(60)).collect(Collectors.joining(", "));

        assertThat(create("main", "{addresses: [" + addresses + "], serviceNamespaces: [" + namespaces + "]}")
                        .output())
                .isEqualTo("virtualippool.quorumvip.io/main created\n");
    }

    @Test
    void showsWhatIsLeftInColumns() {
        create("main", "{addresses: [192.0.2.96/28, \"2001:db8::/64\"]}");
        VirtualIPPool pool =
                KUBE.admin().resources(VirtualIPPool.class).withName("main").get();
        pool.setStatus(new VirtualIPPoolStatus(
                1L,
                "192.0.2.96/28,2001:db8::/64",
                3L,
                11L,
                Long.MAX_VALUE,
                List.of(new ConditionBuilder()
                        .withType(ConditionType.ACCEPTED)
                        .withStatus("True")
                        .withReason("Accepted")
                        .withMessage("")
                        .withLastTransitionTime("2026-01-01T10:00:00Z")
                        .build()),
                null));
        KUBE.admin().resource(pool).updateStatus();

        assertThat(KUBE.server().kubectl().run("get", "vippool", "-o", "wide"))
                .matches("NAME +ADDRESSES +AUTO-ASSIGN +ASSIGNED +FREE-IPV4 +FREE-IPV6 +AGE +ACCEPTED\n"
                        + "main +192\\.0\\.2\\.96/28,2001:db8::/64 +true +3 +11 +9223372036854775807 +[0-9]+s +True\n");
    }
}
