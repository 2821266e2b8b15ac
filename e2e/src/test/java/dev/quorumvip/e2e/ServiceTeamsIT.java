package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.app.HttpApplication;
import dev.quorumvip.e2e.app.HttpApplication.Manner;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services that come from another load balancer, and teams that share a cluster. */
class ServiceTeamsIT extends ServiceFixture {
    private String kubectl(String command) {
        return kubernetes.kubectl().run(command.split(" ", -1));
    }

    private void pool(String name, String spec) {
        applyAll("{apiVersion: quorumvip.io/v1alpha1, kind: VirtualIPPool, metadata: {name: %s}, spec: {%s}}"
                .formatted(name, spec));
        awaitPool(name, "Accepted", "True");
    }

    private void serviceIn(String namespace, String name, String annotations, int port) {
        applyAll("""
                {apiVersion: v1, kind: Service, metadata: {namespace: %s, name: %s, annotations: {%s}},
                 spec: {type: LoadBalancer, loadBalancerClass: quorumvip.io/vip, ports: [{port: %d}]}}
                """.formatted(namespace, name, annotations, port));
    }

    private void awaitIn(String namespace, String what, String text) {
        awaitTrue(
                what + " in " + namespace + " show " + text,
                () -> kubectl("-n " + namespace + " get " + what).contains(text));
    }

    private void awaitEvent(String about, String reason, String text) {
        awaitTrue(
                about + " has the Event " + reason,
                () -> events(about, reason).stream().anyMatch(note -> note.contains(text)));
    }

    private void foreignService(String name, String address) {
        service(name, WITHOUT_CLASS);
        kubectl("patch service " + name
                + " --subresource=status --type=merge -p {\"status\":{\"loadBalancer\":{\"ingress\":[{\"ip\":\""
                + address + "\"}]}}}");
    }

    private void awaitBound(String address) {
        awaitTrue("a node has " + address, () -> nodes().stream().anyMatch(node -> hasAddress(node, address)));
    }

    @Test
    void migratedServicesKeepTheirAddressesAlsoAtTheEndsOfACidr() throws Exception {
        foreignService("first", "10.77.0.80");
        foreignService("second", "10.77.0.81");
        foreignService("last", "10.77.0.87");
        foreignService("outside", "10.77.0.99");
        pool("metallb", "addresses: [10.77.0.80/29], priority: 1");

        kubectl("annotate service first quorumvip.io/addresses=10.77.0.80");
        patch("first", "{\"spec\": {\"type\": \"ClusterIP\"}}");
        patch("first", "{\"spec\": {\"type\": \"LoadBalancer\", \"loadBalancerClass\": \"quorumvip.io/vip\"}}");
        service("new", OURS);
        awaitIngress("first", "10.77.0.80");
        awaitIngress("new", "10.77.0.82");

        restartOperator("--services-without-class", "true");
        awaitBound("10.77.0.81");
        awaitBound("10.77.0.87");
        awaitIngress("outside", "10.77.0.83");
        awaitEvent("outside", "AddressChanged", "cannot keep 10.77.0.99");
        assertThat(ingress("second")).extracting(LoadBalancerIngress::getIp).containsExactly("10.77.0.81");
        assertThat(ingress("last")).extracting(LoadBalancerIngress::getIp).containsExactly("10.77.0.87");

        kubectl("delete service first second last outside new --timeout=30s");
        kubectl("delete vippool metallb");
        restartOperator();
    }

    @Test
    void theImportPredictsWhichServicesKeepTheirAddresses(@TempDir Path directory) throws Exception {
        foreignService("pooled", "10.77.0.120");
        foreignService("fixed", "10.77.0.130");
        foreignService("other", "10.77.0.121");
        kubectl("annotate service fixed kube-vip.io/loadbalancerIPs=10.77.0.130");
        kubectl("annotate service other kube-vip.io/loadbalancerIPs=10.77.0.122");
        kubectl("create configmap kubevip --from-literal=cidr-default=10.77.0.120/29");
        Path old =
                Files.writeString(directory.resolve("old.yaml"), kubectl("get configmaps,services,nodes -A -o yaml"));
        Path pools = directory.resolve("pools.yaml");

        Programs.Outcome report = Programs.attempt(
                List.of(
                        "sh",
                        "-c",
                        "\"$0\" import kube-vip \"$1\" > \"$2\"",
                        Launcher.path().toString(),
                        old.toString(),
                        pools.toString()),
                Cluster.PATIENCE);
        assertThat(report.output())
                .containsPattern("default/pooled +10.77.0.120 +kept")
                .containsPattern("default/fixed +10.77.0.130 +kept")
                .containsPattern("default/other +10.77.0.121 +NOT KEPT");
        assertThat(report.exitCode()).isEqualTo(1);
        applyAll(Files.readString(pools));
        restartOperator("--services-without-class", "true");

        awaitBound("10.77.0.120");
        awaitBound("10.77.0.130");
        awaitIngress("other", "10.77.0.122");
        assertThat(ingress("pooled")).extracting(LoadBalancerIngress::getIp).containsExactly("10.77.0.120");
        assertThat(ingress("fixed")).extracting(LoadBalancerIngress::getIp).containsExactly("10.77.0.130");

        kubectl("delete service pooled fixed other --timeout=30s");
        kubectl("delete vippool cidr-default kept-default");
        kubectl("delete configmap kubevip");
        restartOperator();
    }

    @Test
    void servicesShareByALaterKeyByKubeVipsAnnotationAndAcrossNamespacesIfThePoolAllowsIt() {
        kubectl("create namespace guest");
        pool("shared", "addresses: [10.77.0.90-10.77.0.91], priority: 1");
        serviceIn("default", "dns", "", 53);
        awaitIngress("dns", "10.77.0.90");
        kubectl("annotate service dns quorumvip.io/allow-shared-ip=late");
        serviceIn("default", "web", "quorumvip.io/allow-shared-ip: late", 80);
        awaitIngress("web", "10.77.0.90");
        awaitEvent("web", "AddressShared", "bound by");
        kubectl("annotate service dns quorumvip.io/addresses=10.77.0.90");
        kubectl("annotate service web quorumvip.io/addresses=198.51.100.1");
        awaitEvent("web", "AddressOutsidePools", "keeps 10.77.0.90 for now");
        assertThat(ingress("web")).extracting(LoadBalancerIngress::getIp).containsExactly("10.77.0.90");

        serviceIn("default", "smtp", "kube-vip.io/loadbalancerIPs: 10.77.0.91", 25);
        awaitIngress("smtp", "10.77.0.91");
        serviceIn("guest", "imap", "kube-vip.io/loadbalancerIPs: 10.77.0.91", 143);
        awaitIn("guest", "events", "shareAcrossNamespaces");
        pool("shared", "addresses: [10.77.0.90-10.77.0.91], priority: 1, shareAcrossNamespaces: true");
        awaitIn("guest", "services", "10.77.0.91");
        awaitTrue(
                "both ports are open",
                () -> vipsOf("smtp").getFirst().getSpec().ports().size() == 2);

        kubectl("delete service dns web smtp --timeout=30s");
        awaitBound("10.77.0.91");
        kubectl("-n guest delete service imap --timeout=30s");
        kubectl("delete vippool shared");
    }

    @Test
    void aConfinedNamespaceUsesOnlyItsOwnPool() {
        pool("team", "addresses: [10.77.0.92/32], namespaceSelector: {team: blue}, confineNamespaces: true");
        applyAll("{apiVersion: v1, kind: Namespace, metadata: {name: blue, labels: {team: blue}}}");
        serviceIn("blue", "one", "", 80);
        awaitIn("blue", "services", "10.77.0.92");
        serviceIn("blue", "two", "", 80);
        awaitIn("blue", "events", "no IPv4 address is left in the VirtualIPPool 'team'");

        kubectl("label namespace blue team-");
        awaitIn("blue", "services", FIRST);

        kubectl("-n blue delete service one two --timeout=30s");
        kubectl("delete vippool team");
    }

    @Test
    void anAddressPrefersANodeAndLeavesItWhileItsNetworkIsUnavailable() {
        Node preferred = node(2);
        service("typo", "type: LoadBalancer, loadBalancerClass: quorum-vip.io/vip, ports: [{port: 80}]");
        service("shop", "quorumvip.io/preferred-nodes: " + preferred.name() + ", quorumvip.io/pol: lan", OURS);
        awaitEvent("shop", "Bound", "bound by " + preferred.name());
        awaitEvent("shop", "SettingIgnored", "quorumvip.io/pol'");
        String vip = vipsOf("shop").getFirst().getMetadata().getName();

        networkUnavailable(preferred, "True");
        awaitEvent("shop", "NetworkUnavailable", "moving from " + preferred.name());
        awaitTrue("another node has it", () -> allBut(preferred).stream().anyMatch(node -> hasAddress(node, FIRST)));
        assertThat(events("shop", "EditReverted")).isEmpty();
        networkUnavailable(preferred, "False");
        awaitTrue("the preferred node has it again", () -> hasAddress(preferred, FIRST));

        kubectl("patch vip " + vip + " --type=merge -p {\"spec\":{\"lockDelay\":\"9s\"}}");
        awaitEvent("shop", "EditReverted", vip);
        awaitEvent("typo", "UnknownLoadBalancerClass", "quorum-vip.io/vip");
        kubectl("delete service shop typo --timeout=30s");
    }

    @Test
    void anEventWhoseNoteIsShortenedArrives() {
        service("long", "quorumvip.io/pool: \"" + "\\u00e9".repeat(1_000) + "\"", OURS);

        awaitEvent("long", "NoSuchPool", "\u00e9\u2026");
        delete("long");
    }

    /** kube-proxy answers only in the Service's family. */
    @Test
    void aLocalServiceOfTheNodesOtherFamilyIsServed() throws Exception {
        String address = "fd00:77::60";
        int port = 31_998;
        pool("six", "addresses: ['" + address + "/128']");
        try (HttpApplication proxy = HttpApplication.start(node(2).namespace(), node(2).address6(), port)) {
            proxy.answers(Manner.status(200));
            service("six", OURS + ", ipFamilies: [IPv6], externalTrafficPolicy: Local, healthCheckNodePort: " + port);

            awaitIngress("six", address);
            assertThat(hasAddress(node(2), address)).isTrue();
        }
        delete("six");
        kubectl("delete vippool six");
    }

    /** kube-proxy listens on loopback on k3s, and on all addresses with kubeadm. */
    @Test
    void theManualsCheckOfKubeProxyWorksOnK3sAndWithKubeadm() throws Exception {
        String address = "10.77.0.93";
        List<String> recipe =
                Files.readAllLines(Launcher.path().resolveSibling("../docs/kubernetes/LOAD-BALANCER.md")).stream()
                        .filter(line -> line.contains("healthChecks: [{name: kube-proxy"))
                        .toList();
        assertThat(recipe).hasSize(1);
        pool("checked", "addresses: [" + address + "/32], priority: 1, template: {" + recipe.getFirst() + "}");
        try (HttpApplication k3s = HttpApplication.start(node(2).namespace(), "127.0.0.1", 10_256);
                HttpApplication kubeadm = HttpApplication.start(node(3).namespace(), "0.0.0.0", 10_256)) {
            k3s.answers(Manner.status(200));
            kubeadm.answers(Manner.status(503));
            service("checked", OURS);
            awaitTrue("the node of k3s has it", () -> hasAddress(node(2), address));

            kubeadm.answers(Manner.status(200));
            k3s.refuse();
            awaitTrue("the node of kubeadm has it", () -> hasAddress(node(3), address));
        }
        delete("checked");
        kubectl("delete vippool checked");
    }

    private void networkUnavailable(Node node, String status) {
        kubectl("patch node " + node.name()
                + " --subresource=status -p {\"status\":{\"conditions\":[{\"type\":\"NetworkUnavailable\",\"status\":\""
                + status + "\"}]}}");
    }

    @Test
    void addressesThatCameUpOnOneNodeAreSpreadByThemselvesAndOnRequest() {
        List<String> addresses =
                IntStream.range(110, 116).mapToObj(host -> "10.77.0." + host).toList();
        Node crowded = node(1);
        String range = "addresses: [10.77.0.110-10.77.0.115], priority: 1";
        pool("many", range + ", template: {preferredNodes: [" + crowded.name() + "]}");
        IntStream.range(0, 6).forEach(i -> service("s" + i, OURS));
        awaitTrue("one node has all", () -> count(crowded, addresses) == 6);

        pool("many", range);
        awaitTrue("they are spread", () -> isSpread(addresses));

        kubectl("annotate vip -l quorumvip.io/pool=many quorumvip.io/move-to=" + node(2).name());
        awaitTrue("another node has all", () -> count(node(2), addresses) == 6);
        kubectl("annotate vip -l quorumvip.io/pool=many quorumvip.io/rebalance=now");
        awaitTrue("they are spread again", () -> isSpread(addresses));
        awaitTrue("the annotations are gone", () -> !kubectl("get vip -o yaml").contains("quorumvip.io/rebalance: "));

        kubectl("delete service s0 s1 s2 s3 s4 s5 --timeout=30s");
        kubectl("delete vippool many");
    }

    /** The fixture's own VIP counts too, so one node may have three. */
    private boolean isSpread(List<String> addresses) {
        List<Long> counts = nodes().stream().map(node -> count(node, addresses)).toList();
        return counts.stream().mapToLong(Long::longValue).sum() == addresses.size()
                && counts.stream().allMatch(count -> count >= 1 && count <= 3);
    }

    private long count(Node node, List<String> addresses) {
        return addresses.stream().filter(address -> hasAddress(node, address)).count();
    }
}
