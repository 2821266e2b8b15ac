package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.crd.NoneHealthyPolicy;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.e2e.app.HttpApplication;
import dev.quorumvip.e2e.app.HttpApplication.Manner;
import dev.quorumvip.e2e.net.Node;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Everyday changes of pools and Pods keep a Service's address, or its Events explain why not, with advice that works. */
class ServiceChangesIT extends ServiceFixture {
    private static final String LOCAL = OURS + ", externalTrafficPolicy: Local";
    private static final String EXCLUDED = "node.kubernetes.io/exclude-from-external-load-balancers";

    /** A pool that takes precedence over the fixture's pools, by its name. */
    private void pool(String name, String spec) {
        applyAll("{apiVersion: quorumvip.io/v1alpha1, kind: VirtualIPPool, metadata: {name: %s}, spec: {%s}}"
                .formatted(name, spec));
        String generation = kubernetes.kubectl().run("get", "vippool", name, "-o", "jsonpath={.metadata.generation}");
        awaitTrue(
                "the operator has seen the pool",
                () -> poolStatus(name)
                        .filter(status -> generation.strip().equals(String.valueOf(status.observedGeneration())))
                        .isPresent());
    }

    /** Waits until {@code kubectl describe} shows an Event, and returns its line. */
    private String awaitDescribed(String service, String reason, String text) {
        List<String> found = new ArrayList<>();
        awaitTrue(
                service + " has the Event " + reason + " with: " + text,
                () -> found.addAll(kubernetes
                        .kubectl()
                        .run("describe", "service", service)
                        .lines()
                        .filter(line -> line.contains(" " + reason + " ") && line.contains(text))
                        .toList()));
        return found.getFirst();
    }

    /** Runs the first kubectl command that an Event recommends. */
    private void follow(String event) {
        Matcher command = Pattern.compile("'kubectl ([^']+)'").matcher(event);
        assertThat(command.find()).as(event).isTrue();
        kubernetes.kubectl().run(command.group(1).split(" ", -1));
    }

    private VirtualIP vip(String service) {
        return vipsOf(service).getFirst();
    }

    private void assertServed(String service, String address) {
        assertThat(ingress(service)).extracting(LoadBalancerIngress::getIp).containsExactly(address);
        assertThat(vip(service).getSpec().addresses()).containsExactly(address + "/32");
        assertThat(nodes()).anyMatch(node -> hasAddress(node, address));
    }

    /** There is no controller for EndpointSlices, so this does its work. */
    private void endpoints(String service, String... nodes) {
        applyAll("""
                apiVersion: discovery.k8s.io/v1
                kind: EndpointSlice
                metadata: {name: %1$s, labels: {kubernetes.io/service-name: %1$s}}
                addressType: IPv4
                endpoints: [%2$s]
                """.formatted(
                        service,
                        Stream.of(nodes)
                                .map(node -> "{addresses: [10.244.1.7], nodeName: " + node + "}")
                                .collect(Collectors.joining(", "))));
    }

    @Test
    void aMistypedRangeRenumbersNoServiceAndAFreedAddressIsReusedLast() throws Exception {
        String range = "addresses: [10.77.0.70-10.77.0.73]";
        pool("a-typo", range);
        List<String> names = List.of("gone", "one", "two");
        for (int i = 0; i < names.size(); i++) {
            service(names.get(i), OURS);
            awaitIngress(names.get(i), "10.77.0.7" + i);
        }
        delete("gone");

        pool("a-typo", "addresses: [10.77.20.70-10.77.20.73]");
        awaitDescribed("one", "AddressKept", "10.77.0.71 is no longer in the VirtualIPPool 'a-typo'");
        restartOperator();
        pool("a-typo", range);
        service("new", OURS);

        awaitIngress("new", "10.77.0.73");
        assertServed("one", "10.77.0.71");
        assertServed("two", "10.77.0.72");
        service("last", OURS);
        awaitIngress("last", "10.77.0.70");
        delete("new");
        delete("last");

        pool("a-typo", "addresses: [10.77.0.74-10.77.0.75]");
        follow(awaitDescribed("one", "AddressKept", "10.77.0.71"));
        awaitIngress("one", "10.77.0.74");
        assertServed("two", "10.77.0.72");
        delete("one");

        kubernetes.kubectl().run("delete", "vippool", "a-typo");
        awaitIngress("two", FIRST);
        delete("two");
    }

    @Test
    void aMistypedTemplateInterruptsNoAddress() throws Exception {
        String range = "addresses: [10.77.0.76/32], template: ";
        pool("a-template", range + "{}");
        service("site", OURS);
        awaitIngress("site", "10.77.0.76");
        String name = vip("site").getMetadata().getName();

        pool("a-template", range + "{interface: eht0}");
        awaitDescribed("site", "TemplateNotApplied", "the interface 'eht0'");
        pool("a-template", range + "{healthChecks: [{name: app, tcp: {port: 8099}, interval: 200ms}]}");
        awaitDescribed("site", "TemplateNotApplied", "no node passes the health checks");
        assertServed("site", "10.77.0.76");
        assertThat(events(name, "Released")).isEmpty();

        pool("a-template", range + "{nodeSelector: {rack: one}}");
        awaitDescribed("site", "TemplateNotApplied", "matches its nodeSelector");
        assertServed("site", "10.77.0.76");
        kubernetes.kubectl().run("label", "node", node(2).name(), "rack=one");
        awaitTrue(
                "the template applies",
                () -> !vip("site").getSpec().nodeSelector().isEmpty());
        awaitReadyOn(name, node(2));
        assertThat(vip("site").getSpec().ifNoneHealthy()).isEqualTo(NoneHealthyPolicy.RELEASE);

        pool("a-template", range + "{failover: {profile: Fast}}");
        awaitDescribed("site", "VirtualIPNotAccepted", "correct the template of the VirtualIPPool 'a-template'");
        assertServed("site", "10.77.0.76");
        pool("a-template", range + "{}");
        awaitDescribed("site", "AddressServed", name);

        delete("site");
        kubernetes.kubectl().run("label", "node", node(2).name(), "rack-");
        kubernetes.kubectl().run("delete", "vippool", "a-template");
    }

    @Test
    void aLocalServiceNamesTheReasonWhyItsPodsNodeCannotHoldTheAddress() throws Exception {
        Node node = node(3);
        kubernetes.kubectl().run("label", "node", node.name(), EXCLUDED + "=");
        service("lonely", LOCAL);
        awaitDescribed("lonely", "NoReadyEndpoints", "its Pods are ready");
        endpoints("lonely", "agentless");
        awaitDescribed("lonely", "NoEligibleEndpoint", "Node agentless has no agent");

        endpoints("lonely", node.name());
        String event = awaitDescribed("lonely", "NoEligibleEndpoint", node.name() + " has the label " + EXCLUDED);
        String name = vip("lonely").getMetadata().getName();
        awaitStatus(
                name,
                "names the label",
                status -> message(status, ConditionType.READY).contains(EXCLUDED)
                        && message(status, ConditionType.HEALTHY).contains(EXCLUDED)
                        && !message(status, ConditionType.HEALTHY).contains("nodeSelector"));
        follow(event);

        int port = service("lonely").getSpec().getHealthCheckNodePort();
        awaitDescribed("lonely", "NoEligibleEndpoint", "kube-proxy answers there on the healthCheckNodePort " + port);
        try (HttpApplication proxy = HttpApplication.start(node.namespace(), node.address(), port)) {
            proxy.answers(Manner.status(200));
            awaitIngress("lonely", FIRST);
            awaitDescribed("lonely", "AddressServed", name);
        }
        delete("lonely");
        kubernetes.kubectl().run("delete", "endpointslice", "lonely");
    }

    @Test
    void aRefusedWriteShowsOnTheService() {
        String policy = """
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: no-vips}
                spec:
                  matchConstraints:
                    resourceRules: [{apiGroups: [quorumvip.io], apiVersions: ["*"], operations: [CREATE], resources: [virtualips]}]
                  validations: [{expression: "false", message: ask the network team}]
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicyBinding
                metadata: {name: no-vips}
                spec: {policyName: no-vips, validationActions: [Deny]}
                """;
        String trial = "{apiVersion: quorumvip.io/v1alpha1, kind: VirtualIP, metadata: {name: trial},"
                + " spec: {addresses: [10.77.0.77/24]}}";
        applyAll(policy);
        try {
            awaitTrue(
                    "the policy is in effect",
                    () -> kubernetes
                            .kubectl()
                            .attempt(trial, "create", "--dry-run=server", "-f", "-")
                            .output()
                            .contains("ask the network team"));
            service("denied", OURS);
            awaitDescribed("denied", "RequestFailed", "ask the network team");
        } finally {
            kubernetes.kubectl().attempt(policy, "delete", "-f", "-");
        }
        awaitIngress("denied", FIRST);
        delete("denied");
    }

    @Test
    void aRolloutExpeditesTheChecksOnItsNodes() throws Exception {
        service("rolling", LOCAL);
        endpoints("rolling", node(1).name());
        int port = service("rolling").getSpec().getHealthCheckNodePort();
        try (HttpApplication before = HttpApplication.start(node(1).namespace(), node(1).address(), port);
                HttpApplication after = HttpApplication.start(node(2).namespace(), node(2).address(), port)) {
            after.answers(Manner.status(503));
            before.answers(Manner.status(200));
            awaitIngress("rolling", FIRST);
            List<Long> start = nodes().stream().map(this::runs).toList();

            endpoints("rolling", node(2).name());
            after.answers(Manner.status(200));
            before.answers(Manner.status(503));

            awaitTrue("the address follows the Pod", wire.answersFromNowOn(node(2).mac()::equals));
            // The third node runs the check at its usual interval, and thus serves as a clock.
            for (int i = 0; i < 2; i++) {
                int index = i;
                awaitTrue(
                        "more runs on " + nodes().get(index),
                        () -> runs(nodes().get(index)) - start.get(index) > runs(node(3)) - start.get(2) + 5);
            }
        }
        delete("rolling");
        kubernetes.kubectl().run("delete", "endpointslice", "rolling");
    }

    private long runs(Node node) {
        JsonNode check =
                Objects.requireNonNull(rest(node).get("/v1/health").json().at("/vips/0/checks/0"));
        return check.path("passed").asLong() + check.path("failed").asLong();
    }
}
