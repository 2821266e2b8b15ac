package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.crd.Egress;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.e2e.app.HttpApplication;
import dev.quorumvip.e2e.app.HttpApplication.Manner;
import dev.quorumvip.e2e.kube.TestApiServer;
import dev.quorumvip.e2e.net.Node;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Services of type LoadBalancer: what the cluster gives them answers on the wire. */
class ServiceIT extends ServiceFixture {
    @Test
    void aServicesAddressAnswersUntilTheServiceIsDeleted() throws Exception {
        service("shop", OURS);
        awaitIngress("shop", FIRST);
        assertThat(ingress("shop").getFirst().getIpMode()).isEqualTo("VIP");
        Node holder = answering();
        assertThat(hasAddress(holder, FIRST)).isTrue();
        assertThat(kubernetes.kubectl().run("get", "vip", "-l", "quorumvip.io/service-name=shop"))
                .contains(FIRST + "/32");
        awaitTrue(
                "an Event in the Service's namespace",
                () -> events("shop", "AddressAssigned").stream()
                        .anyMatch(note -> note.startsWith("assigned " + FIRST + " ")));

        delete("shop");

        assertSilent();
        assertThat(vipsOf("shop")).isEmpty();
    }

    @Test
    void aServiceOfAnotherTypeGivesItsAddressBack() throws Exception {
        service("shop", OURS);
        awaitIngress("shop", FIRST);
        answering();

        kubernetes
                .kubectl()
                .run("patch", "service", "shop", "--type=merge", "-p", "{\"spec\":{\"type\":\"ClusterIP\"}}");

        awaitTrue(
                "our finalizer is gone",
                () -> service("shop").getMetadata().getFinalizers().isEmpty());
        assertThat(ingress("shop")).isEmpty();
        assertSilent();
        delete("shop");
    }

    @Test
    void withTheLocalPolicyItIsWhereEndpointsAreThoughTheApiServerIsDead() throws Exception {
        int port = 31_999;
        Map<Node, HttpApplication> proxies = new LinkedHashMap<>();
        try {
            for (Node node : nodes()) {
                // In its nftables mode kube-proxy serves them on the node's own address alone.
                HttpApplication proxy = HttpApplication.start(node.namespace(), node.address(), port);
                proxy.answers(Manner.status(node.equals(node(3)) ? 503 : 200));
                proxies.put(node, proxy);
            }
            service("shop", OURS + ", externalTrafficPolicy: Local, healthCheckNodePort: " + port);
            awaitIngress("shop", FIRST);
            Node holder = answering();
            assertThat(holder).isNotEqualTo(node(3));
            Node other = allBut(holder, node(3)).getFirst();
            String vip = vipsOf("shop").getFirst().getMetadata().getName();
            kubernetes.stop();

            Objects.requireNonNull(proxies.get(holder)).answers(Manner.status(503));

            awaitTrue("the address is on the other node with endpoints", wire.answersFromNowOn(other.mac()::equals));
            kubernetes.restart();
            awaitReadyOn(vip, other);
            awaitTrue(
                    "the Service has an Event of the failover",
                    () -> events("shop", "FailedOver").stream()
                            .anyMatch(note -> note.contains("from " + holder.name() + " to " + other.name())));
            delete("shop");
        } finally {
            for (HttpApplication proxy : proxies.values()) {
                proxy.close();
            }
        }
    }

    /** By the guide's commands; the other load balancer is not there, and would leave a Service of another class alone. */
    @ParameterizedTest
    @CsvSource({
        "metallb.io/loadBalancerIPs, " + SECOND + ", " + SECOND,
        "kube-vip.io/loadbalancerIPs, " + SECOND + ", " + SECOND,
        "metallb.io/address-pool, elsewhere, " + ELSEWHERE
    })
    void aServiceThatComesFromElsewhereHasTheAddressItAskedForThereAndItsClusterIp(
            String annotation, String value, String address) {
        service("shop", annotation + ": " + value, WITHOUT_CLASS);
        String clusterIp = service("shop").getSpec().getClusterIP();

        patch("shop", "{\"spec\": {\"type\": \"ClusterIP\"}}");
        patch("shop", "{\"spec\": {\"type\": \"LoadBalancer\", \"loadBalancerClass\": \"quorumvip.io/vip\"}}");

        awaitIngress("shop", address);
        assertThat(service("shop").getSpec().getClusterIP()).isEqualTo(clusterIp);
        delete("shop");
    }

    @Test
    void aServiceWithoutAClassKeepsTheAddressItHadElsewhereForAsLongAsTheSwitchIsOn() throws Exception {
        service("shop", WITHOUT_CLASS);
        kubernetes
                .kubectl()
                .run(
                        "patch",
                        "service",
                        "shop",
                        "--subresource=status",
                        "--type=merge",
                        "-p",
                        "{\"status\": {\"loadBalancer\": {\"ingress\": [{\"ip\": \"" + SECOND + "\"}]}}}");

        restartOperator("--services-without-class", "true");

        awaitTrue("a node has it", () -> nodes().stream().anyMatch(node -> hasAddress(node, SECOND)));
        assertThat(ingress("shop")).extracting(LoadBalancerIngress::getIp).containsExactly(SECOND);

        restartOperator();

        awaitTrue("it is taken away", () -> ingress("shop").isEmpty());
        awaitTrue("from the node too", () -> nodes().stream().noneMatch(node -> hasAddress(node, SECOND)));
        delete("shop");
    }

    @Test
    void servicesThatShareAnAddressHaveItUntilTheLastOneIsDeleted() throws Exception {
        String shared = "metallb.io/allow-shared-ip: dns";
        String ours = "type: LoadBalancer, loadBalancerClass: quorumvip.io/vip, ports: ";
        service("dns", shared, ours + "[{port: 53, protocol: UDP}]");
        service("dns-tcp", shared, ours + "[{port: 53, protocol: TCP}]");
        awaitIngress("dns", FIRST);
        awaitIngress("dns-tcp", FIRST);
        service("late", shared, ours + "[{port: 53, protocol: TCP}]");
        awaitTrue(
                "a warning",
                () -> events("late", "AddressNotShared").stream()
                        .anyMatch(note -> note.contains("'dns-tcp': they need different ports, but both use 53/TCP")));
        delete("late");
        Node holder = answering();

        delete("dns");

        assertThat(answering()).isEqualTo(holder);
        assertThat(ingress("dns-tcp")).extracting(LoadBalancerIngress::getIp).containsExactly(FIRST);
        delete("dns-tcp");
        assertSilent();
    }

    @Test
    void aChangeOfOneServiceNeverCutsOffTheOtherThatSharesItsAddress() throws Exception {
        String shared = "quorumvip.io/allow-shared-ip: dns";
        String ours = "type: LoadBalancer, loadBalancerClass: quorumvip.io/vip, selector: {app: dns}, ports: ";
        service("dns", shared, ours + "[{port: 53, protocol: UDP}]");
        service("dns-tcp", shared, ours + "[{port: 53, protocol: TCP}]");
        awaitIngress("dns", FIRST);
        awaitIngress("dns-tcp", FIRST);
        awaitTrue(
                "the VirtualIP records that dns-tcp shares it",
                () -> sharedVip()
                        .getMetadata()
                        .getAnnotations()
                        .getOrDefault("quorumvip.io/shared-by", "")
                        .contains("dns-tcp:"));

        // The older one, which would win by age.
        for (String change : List.of(
                "externalTrafficPolicy: Local, " + ours + "[{port: 53, protocol: UDP}]",
                ours + "[{port: 53, protocol: TCP}]")) {
            changeSpec("dns", change);
            awaitTrue("the changed Service is pending", () -> ingress("dns").isEmpty());
            awaitTrue(
                    "only the other's port is left",
                    () -> sharedVip().getSpec().ports().equals(List.of("53/TCP")));
            assertThat(ingress("dns-tcp"))
                    .extracting(LoadBalancerIngress::getIp)
                    .containsExactly(FIRST);
            assertThat(sharedVip().getSpec().healthChecks()).isEmpty();
            answering();
            changeSpec("dns", ours + "[{port: 53, protocol: UDP}]");
            awaitIngress("dns", FIRST);
        }
        delete("dns");
        delete("dns-tcp");
    }

    /** A merge patch replaces the list of ports, which {@code kubectl apply} merges by number alone. */
    private void changeSpec(String name, String spec) {
        String policy = spec.contains("externalTrafficPolicy") ? "" : "externalTrafficPolicy: Cluster, ";
        kubernetes.kubectl().run("patch", "service", name, "--type=merge", "-p", "spec: {" + policy + spec + "}");
    }

    private VirtualIP sharedVip() {
        return kubernetes
                .client()
                .resources(VirtualIP.class)
                .withLabel("quorumvip.io/pool", "lan")
                .list()
                .getItems()
                .getFirst();
    }

    private void awaitRecorded(String name, String address) {
        awaitTrue(
                name + " records " + address,
                () -> address.equals(
                        service(name).getMetadata().getAnnotations().get("quorumvip.io/assigned-addresses")));
    }

    @Test
    void localServicesWithOneSelectorShareAnAddress() throws Exception {
        String shared = "quorumvip.io/allow-shared-ip: dns";
        String ours =
                "type: LoadBalancer, loadBalancerClass: quorumvip.io/vip, externalTrafficPolicy: Local, selector: {app: dns}, ports: ";
        service("dns", shared, ours + "[{port: 53, protocol: UDP}]");
        service("dns-tcp", shared, ours + "[{port: 53, protocol: TCP}]");
        int port = service("dns").getSpec().getHealthCheckNodePort();
        try (HttpApplication proxy = HttpApplication.start(node(2).namespace(), node(2).address(), port)) {
            proxy.answers(Manner.status(200));
            awaitIngress("dns", FIRST);
            awaitIngress("dns-tcp", FIRST);
            assertThat(answering()).isEqualTo(node(2));
        }
        delete("dns-tcp");
        delete("dns");
    }

    @Test
    void servicesExchangeTheirAddresses() {
        service("a", "quorumvip.io/addresses: " + FIRST, OURS);
        service("b", "quorumvip.io/addresses: " + SECOND, OURS);
        awaitIngress("a", FIRST);
        awaitIngress("b", SECOND);

        service("a", "quorumvip.io/addresses: " + SECOND, OURS);
        service("b", "quorumvip.io/addresses: " + FIRST, OURS);

        awaitIngress("a", SECOND);
        awaitIngress("b", FIRST);
        delete("a");
        delete("b");
    }

    /** Backups of 0.2.0 lack the annotation. Without either, the operator would give the Service the pool's first address. */
    @ParameterizedTest
    @CsvSource({"VirtualIP, true", "Service, true", "Service, false"})
    void aRestoredServiceGetsItsAddressBack(String restoredFirst, boolean annotated) {
        service("a", OURS);
        awaitIngress("a", FIRST);
        service("b", OURS);
        awaitIngress("b", SECOND);
        awaitRecorded("b", SECOND);
        Service service = service("b");
        VirtualIP vip = vipsOf("b").getFirst();
        delete("a");
        delete("b");
        service.setStatus(null);
        vip.setStatus(null);
        // As a restore does. The API server frees these only after the deletion is visible.
        service.getSpec().setClusterIP(null);
        service.getSpec().setClusterIPs(List.of());
        service.getSpec().getPorts().forEach(port -> port.setNodePort(null));
        if (!annotated) {
            service.getMetadata().setAnnotations(Map.of());
        }
        List<HasMetadata> backup = restoredFirst.equals("Service") ? List.of(service, vip) : List.of(vip, service);
        backup.forEach(object -> object.setMetadata(new ObjectMetaBuilder(object.getMetadata())
                .withUid(null)
                .withResourceVersion(null)
                .withCreationTimestamp(null)
                .withManagedFields(List.of())
                .build()));

        kubernetes.client().resource(backup.getFirst()).create();
        // Once this one is served, the operator has seen what was restored.
        service("witness", "quorumvip.io/pool: elsewhere", OURS);
        awaitIngress("witness", ELSEWHERE);
        if (backup.getFirst() instanceof Service && annotated) {
            assertThat(vipsOf("b"))
                    .as("the operator has made it again, and a restore skips what exists")
                    .hasSize(1);
        } else {
            kubernetes.client().resource(backup.getLast()).create();
        }

        awaitIngress("b", SECOND);
        delete("b");
        delete("witness");
    }

    @Test
    void aReservedPoolInsideAGeneralOneKeepsItsAddresses() {
        applyAll("""
                apiVersion: quorumvip.io/v1alpha1
                kind: VirtualIPPool
                metadata: {name: general}
                spec: {addresses: [10.77.0.66-10.77.0.67]}
                ---
                apiVersion: quorumvip.io/v1alpha1
                kind: VirtualIPPool
                metadata: {name: reserved}
                spec: {addresses: [10.77.0.66/32], autoAssign: false}
                """);
        awaitPool("general", ConditionType.OVERLAPPING, "True");
        awaitPool("reserved", ConditionType.OVERLAPPING, "True");

        service("anybody", OURS);
        awaitIngress("anybody", "10.77.0.67");
        service("chosen", "quorumvip.io/pool: reserved", OURS);
        awaitIngress("chosen", "10.77.0.66");

        delete("anybody");
        delete("chosen");
        kubernetes.kubectl().run("delete", "vippool", "reserved");
        awaitPool("general", ConditionType.OVERLAPPING, "False");
        kubernetes.kubectl().run("delete", "vippool", "general");
    }

    @Test
    void anAddressOutsideTheHoldersSubnetsGetsAWarning() {
        applyAll("""
                apiVersion: quorumvip.io/v1alpha1
                kind: VirtualIPPool
                metadata: {name: dmz}
                spec: {addresses: [198.51.100.0/24], autoAssign: false}
                """);
        service("far", "quorumvip.io/pool: dmz", OURS);
        apply("example", "{addresses: [192.0.2.5/24]}");
        awaitIngress("far", "198.51.100.1");

        for (String vip :
                List.of("example", vipsOf("far").getFirst().getMetadata().getName())) {
            awaitTrue(
                    "a warning for " + vip,
                    () -> events(vip, "OutsideSubnet").stream().anyMatch(note -> note.contains("interfaceBySubnet")));
        }
        awaitTrue(
                "a warning on the Service",
                () -> !events("far", "OutsideSubnet").isEmpty());
        assertThat(events(NAME, "OutsideSubnet")).isEmpty();
        delete("far");
        kubernetes.kubectl().run("delete", "vip/example", "vippool/dmz", "--timeout=30s");
    }

    @Test
    void aServiceThatNobodyServesGetsOneHint() {
        service("classless", WITHOUT_CLASS);

        awaitTrue("a hint", () -> !events("classless", "NoLoadBalancerClass").isEmpty());

        assertThat(events("classless", "NoLoadBalancerClass"))
                .singleElement()
                .asString()
                .contains("loadBalancerClass: quorumvip.io/vip");
        delete("classless");
    }

    @Test
    void aNewServiceKeepsOffNodesThatNoLoadBalancerIsToUse() {
        String label = "node.kubernetes.io/exclude-from-external-load-balancers";
        // It has a VIP already, and would get the next one last.
        Node only = holder();
        allBut(only).forEach(node -> kubernetes.kubectl().run("label", "node", node.name(), label + "="));

        service("shop", OURS);

        awaitIngress("shop", FIRST);
        awaitTrue("the address is on " + only, wire.answersFromNowOn(only.mac()::equals));
        delete("shop");
        allBut(only).forEach(node -> kubernetes.kubectl().run("label", "node", node.name(), label + "-"));
    }

    /** From a pool of its own: for a while nobody is given that address. */
    @Test
    void anAddressThatAnotherMachineHasIsNeverShownAndTheNextOneIsTaken() {
        String taken = "10.77.0.62";
        network.observer().ip("address", "add", taken + "/32", "dev", Node.INTERFACE);
        applyAll("""
                apiVersion: quorumvip.io/v1alpha1
                kind: VirtualIPPool
                metadata: {name: contested}
                spec: {addresses: [%s-10.77.0.63], serviceSelector: {pool: contested}}
                """.formatted(taken));
        // A Service that the operator sees before this pool would get an address of another, and keep it.
        awaitPool("contested", ConditionType.ACCEPTED, "True");
        applyAll("{apiVersion: v1, kind: Service, metadata: {name: late, labels: {pool: contested}}, spec: {%s}}"
                .formatted(OURS));
        awaitTrue("a warning", () -> events("late", "AddressConflict").stream().anyMatch(note -> note.contains(taken)));
        // By now it may show the next one.
        assertThat(ingress("late")).extracting(LoadBalancerIngress::getIp).doesNotContain(taken);

        awaitIngress("late", "10.77.0.63");

        network.observer().ip("address", "del", taken + "/32", "dev", Node.INTERFACE);
        delete("late");
        kubernetes.kubectl().run("delete", "vippool", "contested");
    }

    /** There is no controller for EndpointSlices: this one is as it would make it. */
    @Test
    void theAddressesOfAServicesPodsAreInItsVirtualIpWhereTheLabelAsksForIt() {
        service("shop", OURS);
        awaitIngress("shop", FIRST);
        assertThat(vipsOf("shop").getFirst().getSpec().egress()).isNull();

        applyAll("""
                apiVersion: discovery.k8s.io/v1
                kind: EndpointSlice
                metadata: {name: shop-1, labels: {kubernetes.io/service-name: shop, quorumvip.io/egress: "true"}}
                addressType: IPv4
                endpoints: [{addresses: [10.244.1.7]}, {addresses: [10.244.2.3], conditions: {ready: false}}]
                """);
        awaitTrue(
                "the VirtualIP names the Pods",
                () -> egress("shop").from().equals(List.of("10.244.1.7", "10.244.2.3")));
        assertThat(egress("shop").except())
                .containsAll(nodes().stream().map(TestApiServer::podNetwork).toList());
        awaitTrue(
                "the agents know them",
                () -> rest(node(1)).get("/v1/vips").body().contains("10.244.2.3"));

        kubernetes.kubectl().run("delete", "endpointslice", "shop-1");
        awaitTrue("it names none", () -> egress("shop").from().isEmpty());
        delete("shop");
    }

    private Egress egress(String service) {
        return Optional.ofNullable(vipsOf(service).getFirst().getSpec().egress())
                .orElse(new Egress(List.of(), List.of()));
    }

    @Test
    void anExhaustedPoolSaysSoAndGivesWhatComesBack() throws Exception {
        service("shop", OURS);
        awaitIngress("shop", FIRST);
        service("db", OURS + ", loadBalancerIP: " + SECOND);
        awaitIngress("db", SECOND);
        service("late", OURS);
        awaitTrue(
                "an Event",
                () -> events("late", "NoAddressLeft").stream()
                        .anyMatch(note ->
                                note.startsWith("no IPv4 address is left in the VirtualIPPools 'lan', 'overflow'.")));
        awaitTrue(
                "the pool says so",
                () -> poolStatus("lan")
                        .filter(status ->
                                Objects.equals(status.assigned(), 1L) && Objects.equals(status.availableIPv4(), 0L))
                        .isPresent());
        assertThat(ingress("late")).isEmpty();

        delete("shop");

        awaitIngress("late", FIRST);
        answering();
        delete("late");
        delete("db");
    }
}
