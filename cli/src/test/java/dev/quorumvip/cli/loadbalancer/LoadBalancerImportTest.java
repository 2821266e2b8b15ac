package dev.quorumvip.cli.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorumvip.cli.Execution;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadBalancerImportTest {
    private static final String LAN = pool("lan", "addresses: [192.0.2.240/29]");
    private static final String ANNOUNCED = "---\n{kind: L2Advertisement, metadata: {name: all}}\n";

    private final Path directory;

    LoadBalancerImportTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void convertsAListAsKubectlPrintsIt() throws IOException {
        Execution run = run("metallb", """
                apiVersion: v1
                items:
                - apiVersion: metallb.io/v1beta1
                  kind: IPAddressPool
                  metadata:
                    name: first-pool
                    namespace: metallb-system
                  spec:
                    addresses:
                    - 192.0.2.243/29
                    - 192.0.2.10 - 192.0.2.19
                    - 2001:DB8:0::/124
                    autoAssign: false
                    avoidBuggyIPs: false
                - apiVersion: metallb.io/v1beta1
                  kind: L2Advertisement
                  metadata:
                    name: example
                  spec:
                    ipAddressPools:
                    - first-pool
                    interfaces:
                    - eth3
                    nodeSelectors:
                    - matchLabels:
                        rack: "010"
                - apiVersion: v1
                  kind: Service
                  metadata:
                    name: web
                    namespace: shop
                  spec:
                    type: LoadBalancer
                  status:
                    loadBalancer:
                      ingress:
                      - ip: 192.0.2.240
                      - ip: 2001:db8::1
                - apiVersion: v1
                  kind: Service
                  metadata:
                    name: internal
                  spec:
                    type: ClusterIP
                kind: List
                """);

        run.succeeded();
        assertThat(run.out()).startsWith("---\napiVersion: quorumvip.io/v1alpha1\nkind: VirtualIPPool\n");
        assertSpecs(run, """
                first-pool:
                  addresses: [192.0.2.240/29, 192.0.2.10-192.0.2.19, "2001:db8::/124"]
                  autoAssign: false
                  template: {interface: eth3, nodeSelector: {rack: "010"}}
                """);
        assertThat(run.err().lines())
                .containsExactly(
                        "SERVICE   ADDRESSES                RESULT", "shop/web  192.0.2.240,2001:db8::1  kept");
    }

    @Test
    void renamesAPoolWhoseNameWouldBeRefused() throws IOException {
        Execution run = run(
                "metallb",
                ANNOUNCED
                        + pool("a.b", "addresses: [192.0.2.0/28]")
                        + pool("a-b", "addresses: [192.0.2.16/28]")
                        + service("n".repeat(63), "web", "192.0.2.99", "", ""));

        assertThat(specs(run)).containsOnlyKeys("a-b-2", "a-b", "kept-" + "n".repeat(53));
        assertThat(run.err()).contains("pool a.b: it is named a-b-2");
    }

    @Test
    void reversesTheOrderOfPriorities() throws IOException {
        Execution run = run(
                "metallb",
                ANNOUNCED
                        + pool("a", "addresses: [192.0.2.0/28], serviceAllocation: {priority: 50, namespaces: [x]}")
                        + pool(
                                "b",
                                "addresses: [192.0.2.16/28], serviceAllocation: {priority: 10, namespaceSelectors: [{matchLabels: {team: b}}]}")
                        + pool(
                                "c",
                                "addresses: [192.0.2.32/28], serviceAllocation: {serviceSelectors: [{matchExpressions: [{key: app, operator: In, values: [c]}]}]}"));

        assertSpecs(run, """
                a: {addresses: [192.0.2.0/28], priority: 1, serviceNamespaces: [x]}
                b: {addresses: [192.0.2.16/28], priority: 2, namespaceSelector: {team: b}}
                c: {addresses: [192.0.2.32/28], serviceSelector: {app: c}}
                """);
    }

    @Test
    void selectorsWithoutACounterpartNeverOpenAPoolToOthers() throws IOException {
        String notTest = "[{matchExpressions: [{key: stage, operator: NotIn, values: [test]}]}]";
        Execution run = run(
                "metallb",
                ANNOUNCED
                        + pool(
                                "a",
                                "addresses: [192.0.2.0/28], serviceAllocation: {namespaceSelectors: " + notTest + "}")
                        + pool(
                                "b",
                                "addresses: [192.0.2.16/28], serviceAllocation: {serviceSelectors: " + notTest + "}")
                        + "---\n{kind: Namespace, metadata: {name: lab, labels: {stage: test}}}\n"
                        + "---\n{kind: Namespace, metadata: {name: shop}}\n");

        assertSpecs(run, """
                a: {addresses: [192.0.2.0/28], serviceNamespaces: [shop]}
                b: {addresses: [192.0.2.16/28], autoAssign: false}
                """);
        assertThat(run.err())
                .contains("note: IPAddressPool a: namespaceSelectors", "note: IPAddressPool b: serviceSelectors");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            L2Advertisement  | nodeSelectors: [{matchLabels: {h: a}}, {matchLabels: {h: b}}] | {nodeExpressions: [{key: h, operator: In, values: [a, b]}]} | No Service
            L2Advertisement  | nodeSelectors: [{matchLabels: {h: a}}, {matchLabels: {r: b}}] |                           | every node may announce
            L2Advertisement  | interfaces: [eth0, eth1]                                      | {interfaceBySubnet: true} | interfaces:
            L2Advertisement  | ipAddressPoolSelectors: [{matchLabels: {zone: b}}]            |                           | no listed advertisement
            L2Advertisement  | ipAddressPools: [lan]                                         |                           | only on the nodes' default interface
            BGPAdvertisement | ipAddressPools: [lan]                                         | {advertise: Route}        | advertised only by BGP
            """)
    void convertsAdvertisements(String kind, String spec, String template, String note) throws IOException {
        Execution run =
                run("metallb", LAN + "---\n{kind: %s, metadata: {name: ad}, spec: {%s}}\n".formatted(kind, spec));

        assertSpecs(
                run, "lan: {addresses: [192.0.2.240/29]" + (template == null ? "" : ", template: " + template) + "}");
        assertThat(run.err()).contains(note);
    }

    @Test
    void allowsOnlyTheSharingAcrossNamespacesThatIsInUse() throws IOException {
        String key = "metallb.universe.tf/allow-shared-ip: dns";
        Execution run = run(
                "metallb",
                LAN
                        + ANNOUNCED
                        + service("a", "tcp", "192.0.2.241", key, "ports: [{port: 53}]")
                        + service("b", "udp", "192.0.2.241", key, "ports: [{port: 53, protocol: UDP}]"));

        run.succeeded();
        assertSpecs(run, """
                lan: {addresses: [192.0.2.240/29]}
                shared-a: {addresses: [192.0.2.241/32], serviceNamespaces: [a, b], shareAcrossNamespaces: true, priority: 1, autoAssign: false}
                """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            192.0.2.242 | metallb.io/loadBalancerIPs: 192.0.2.243 |                              | it requests 192.0.2.243
            192.0.2.242 | kube-vip.io/loadbalancerIPs: 0.0.0.0    |                              | quorumvip.io/addresses to 192.0.2.242
            192.0.2.242 | metallb.io/address-pool: other          |                              | it requests the pool other
            192.0.2.242 | metallb.io/loadBalancerIPs: nonsense    |                              | it requests nonsense
            192.0.2.242 |                                         | ipFamilies: [IPv6]           | do not include IPv4
            192.0.2.242 |                                         | ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv4, IPv6] | requires two IP families
            169.254.1.1 |                                         |                              | is not a valid host address
            192.0.2.11  |                                         |                              | is the address of a node
            192.0.2.241 | metallb.io/allow-shared-ip: key         |                              | with a/old: give both the same annotation
            192.0.2.241 |                                         | ports: [{port: 80}]          | different ports
            192.0.2.241 |                                         | externalTrafficPolicy: Local | the same externalTrafficPolicy
            192.0.2.241 |                                         |                              | give both the same annotation
            """)
    void saysWhichServiceWouldLoseItsAddress(String ip, String annotation, String spec, String reason)
            throws IOException {
        Execution run = run(
                "metallb",
                LAN + ANNOUNCED + "---\n{kind: Node, status: {addresses: [{address: 192.0.2.11}]}}\n"
                        + service("a", "old", "192.0.2.241", "", "ports: [{port: 80}]")
                        + service("a", "new", ip, annotation == null ? "" : annotation, spec == null ? "" : spec));

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err())
                .containsPattern("a/old +192.0.2.241 +kept\n")
                .containsPattern("a/new +" + ip + " +NOT KEPT: .*" + reason)
                .contains("error: 1 of 2 Services would lose an address");
        assertSpecs(run, "lan: {addresses: [192.0.2.240/29]}");
    }

    @Test
    void convertsTheConfigMapOfKubeVip() throws IOException {
        Execution run = run(
                "kube-vip",
                """
                kind: ConfigMap
                metadata: {name: kubevip, namespace: kube-system}
                data:
                  cidr-global: 192.0.2.220/29,2001:db8::/124
                  cidr-team: 192.0.2.32/28
                  range-lab: 192.0.2.64-192.0.2.70
                  cidr-home: 0.0.0.0/32
                  interface-team: eth1
                  allow-share-global: "true"
                  search-order: desc
                """
                        + service("team", "own", "192.0.2.33", "kube-vip.io/serviceInterface: eth1", "")
                        + service(
                                "team",
                                "fixed",
                                "192.0.2.217",
                                "kube-vip.io/egress: 'true'",
                                "loadBalancerClass: kube-vip.io/kube-vip-class"));

        run.succeeded();
        assertSpecs(run, """
                cidr-global: {addresses: [192.0.2.216/29, "2001:db8::/124"]}
                cidr-team: {addresses: [192.0.2.32/28], serviceNamespaces: [team], confineNamespaces: true, template: {interface: eth1}}
                range-lab: {addresses: [192.0.2.64-192.0.2.70], serviceNamespaces: [lab], autoAssign: false}
                kept-team: {addresses: [192.0.2.217/32], serviceNamespaces: [team], autoAssign: false}
                """);
        assertThat(run.err())
                .contains(
                        "DHCP",
                        "allow-share-global",
                        "search-order",
                        "kube-vip uses cidr-global",
                        "quorumvip.io/egress=true")
                .contains("kept, once you have replaced its class kube-vip.io/kube-vip-class")
                .doesNotContain("serviceInterface");
    }

    @Test
    void keepsAnAddressThatANarrowerPoolReservesForAnotherNamespace() throws IOException {
        Execution run = run(
                "kube-vip",
                "{kind: ConfigMap, data: {cidr-global: 192.0.2.0/24, cidr-team: 192.0.2.32/28}}\n"
                        + service("shop", "web", "192.0.2.33", "", ""));

        run.succeeded();
        assertSpecs(run, """
                cidr-global: {addresses: [192.0.2.0/24]}
                cidr-team: {addresses: [192.0.2.32/28], serviceNamespaces: [team], confineNamespaces: true}
                kept-shop: {addresses: [192.0.2.33/32], serviceNamespaces: [shop], autoAssign: false}
                """);
    }

    @ParameterizedTest
    @CsvSource({"'kube-vip.io/loadbalancerIPs: 192.0.2.7', kept", "'', NOT KEPT: .*give both the same annotation"})
    void sharingWithoutAKeyNeedsKubeVipsAnnotation(String annotation, String result) throws IOException {
        Execution run = run(
                "kube-vip",
                service("a", "old", "192.0.2.7", annotation, "loadBalancerIP: 192.0.2.7, ports: [{port: 80}]")
                        + service(
                                "a", "new", "192.0.2.7", annotation, "loadBalancerIP: 192.0.2.7, ports: [{port: 53}]"));

        assertThat(run.err()).containsPattern("a/new +192.0.2.7 +" + result);
    }

    @Test
    void keepsAddressesThatOnlyAnnotationsGave() throws IOException {
        Execution run = run(
                "kube-vip",
                IntStream.rangeClosed(1, 65)
                        .mapToObj(n ->
                                service("a", "s" + n, "192.0.2." + n, "kube-vip.io/loadbalancerIPs: 192.0.2." + n, ""))
                        .collect(Collectors.joining()));

        run.succeeded();
        assertThat(specs(run)).containsOnlyKeys("kept-a", "kept-a-2");
        assertThat(specs(run).values())
                .extracting(spec -> spec.path("addresses").size())
                .containsExactly(64, 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ""                                                                                       | 1 | Pass the output of: kubectl get
            {kind: List, items: []}                                                                  | 1 | found neither a pool
            NAME AUTO ASSIGN                                                                         | 2 | is not the output of 'kubectl get -o yaml'
            {kind: [                                                                                 | 2 | is not valid YAML
            {kind: IPAddressPool, metadata: {name: a}, spec: {addresses: [192.0.2/24]}}              | 2 | IPAddressPool a: spec.addresses:
            {kind: IPAddressPool, metadata: {name: a}, spec: {addresses: [192.0.2.9-192.0.2.1]}}     | 2 | begins after its end
            {kind: IPAddressPool, metadata: {name: a}, spec: {addresses: [169.254.1.0/24]}}          | 2 | invalid host addresses
            """)
    void refusesOtherInput(String input, int code, String message) throws IOException {
        Execution run = run("metallb", input);

        assertThat(run.code()).isEqualTo(code);
        assertThat(run.err()).contains(message);
        assertThat(run.out()).isEmpty();
    }

    @Test
    void kubeVipsAutomaticInterfaceIsChosenBySubnet() throws IOException {
        Execution run = run(
                "kube-vip",
                "{kind: ConfigMap, metadata: {name: kubevip}, data: {cidr-global: 192.0.2.0/28, interface-global: auto}}\n"
                        + service("a", "web", "192.0.2.1", "kube-vip.io/serviceInterface: auto", ""));

        assertThat(specs(run).values())
                .extracting(spec -> spec.path("template").toString())
                .containsExactly("{\"interfaceBySubnet\":true}");
        assertThat(run.err()).doesNotContain("serviceInterface");
    }

    @Test
    void readsWhatPowerShellRedirects() throws IOException {
        Path file = directory.resolve("windows.yaml");
        Files.writeString(file, "\uFEFF" + (LAN + ANNOUNCED).replace("\n", "\r\n"), StandardCharsets.UTF_16LE);

        assertThat(Execution.of("import", "metallb", file.toString())).isEqualTo(run("metallb", LAN + ANNOUNCED));
    }

    @Test
    void refusesInputBeyondItsLimit() {
        InputStream large = new ByteArrayInputStream(new byte[(Resource.MOST_MEBIBYTES << 20) + 1]);

        assertThatThrownBy(() -> Resource.read(large)).hasMessageContaining("is larger than 64 MiB");
        assertThat(Execution.of(
                                "import",
                                "metallb",
                                directory.resolve("missing").toString())
                        .err())
                .contains("missing (No such file or directory)");
    }

    private static String pool(String name, String spec) {
        return "---\n{kind: IPAddressPool, metadata: {name: %s}, spec: {%s}}\n".formatted(name, spec);
    }

    private static String service(String namespace, String name, String ip, String annotation, String spec) {
        return """
                ---
                kind: Service
                metadata: {namespace: %s, name: %s, annotations: {%s}}
                spec: {type: LoadBalancer, %s}
                status: {loadBalancer: {ingress: [{ip: %s}]}}
                """.formatted(namespace, name, annotation, spec, ip);
    }

    private Execution run(String from, String resources) throws IOException {
        return Execution.of(
                "import",
                from,
                Files.writeString(directory.resolve("in.yaml"), resources).toString());
    }

    private static void assertSpecs(Execution run, String expected) throws IOException {
        YAMLMapper yaml = new YAMLMapper();
        assertThat(yaml.<JsonNode>valueToTree(specs(run))).as(run.err()).isEqualTo(yaml.readTree(expected));
    }

    private static Map<String, JsonNode> specs(Execution run) throws IOException {
        Map<String, JsonNode> specs = new LinkedHashMap<>();
        Resource.read(new ByteArrayInputStream(run.out().getBytes(StandardCharsets.UTF_8)))
                .forEach(pool -> specs.put(pool.name(), pool.spec()));
        return specs;
    }
}
