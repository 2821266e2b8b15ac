package dev.quorumvip.bench.pods;

import dev.quorumvip.bench.contender.Contender;
import dev.quorumvip.bench.contender.Standing;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.kubetesting.KubeAssets;
import dev.quorumvip.kubetesting.Kubectl;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * MetalLB's speakers in layer 2 mode, for one Service. Its controller is not needed: the Service gets its address here.
 *
 * <p>A speaker binds no address, and only answers ARP. So every node takes the VIP's packets, as with kube-proxy in IPVS
 * mode and {@code strictARP}, and the holder is the node that answers ARP.
 *
 * @param crds a file or directory with MetalLB's CustomResourceDefinitions
 */
public record MetalLb(Path speaker, Path crds, KubeAssets assets) implements Contender, Workload {
    private static final String NAMESPACE = "metallb-system";

    /** memberlist probes a member each second, and gives one that is suspected 4 s among three. */
    private static final Duration FAULT = Duration.ofSeconds(13);

    private static final Pattern VERSION = Pattern.compile("\"version\":\"([^\"]+)\"");

    private static final String SERVICE = """
            {apiVersion: v1, kind: Namespace, metadata: {name: %1$s}}
            ---
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: bench, namespace: %1$s}
            spec: {addresses: [%2$s/32]}
            ---
            {apiVersion: metallb.io/v1beta1, kind: L2Advertisement, metadata: {name: bench, namespace: %1$s}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: bench, namespace: %1$s}
            spec: {type: LoadBalancer, ports: [{port: 80}]}
            ---
            apiVersion: discovery.k8s.io/v1
            kind: EndpointSlice
            metadata: {name: bench, namespace: %1$s, labels: {kubernetes.io/service-name: bench}}
            addressType: IPv4
            endpoints: [{addresses: [10.244.0.2], conditions: {ready: true}}]
            """.formatted(NAMESPACE, VIP);

    private static final String NODE = """
            {apiVersion: v1, kind: Node, metadata: {name: %2$s}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: speaker-%2$s, namespace: %1$s, labels: {app: metallb, component: speaker}}
            spec: {nodeName: %2$s, hostNetwork: true, containers: [{name: speaker, image: speaker}]}
            """;

    @Override
    public String label() {
        return "MetalLB";
    }

    @Override
    public boolean ours() {
        return false;
    }

    @Override
    public Duration faultLasts() {
        return FAULT;
    }

    @Override
    public Standing start(TestNetwork network, Path directory) throws IOException {
        return PodCluster.start(network, directory, assets, this);
    }

    @Override
    public void install(Kubectl kubectl, List<Node> nodes) {
        kubectl.run("create", "--filename=" + crds);
        kubectl.run("wait", "--for=condition=Established", "crd", "--all", "--timeout=30s");
        create(kubectl, SERVICE);
        setStatus(kubectl, "service/bench", "{loadBalancer: {ingress: [{ip: %s}]}}".formatted(VIP));
        for (Node node : nodes) {
            create(kubectl, NODE.formatted(NAMESPACE, node.name()));
            setStatus(kubectl, "pod/speaker-" + node.name(), "{phase: Running, podIP: %s}".formatted(node.address()));
            takePackets(node);
        }
    }

    private static void create(Kubectl kubectl, String objects) {
        Kubectl.Outcome outcome = kubectl.attempt("---\n" + objects, "create", "--filename=-");
        if (outcome.exitCode() != 0) {
            throw new IllegalStateException("the API server refuses what MetalLB needs: " + outcome.output());
        }
    }

    private static void setStatus(Kubectl kubectl, String object, String status) {
        kubectl.run(
                "patch",
                object,
                "--namespace=" + NAMESPACE,
                "--subresource=status",
                "--type=merge",
                "--patch=status: " + status);
    }

    private static void takePackets(Node node) {
        String strictArp = "cd /proc/sys/net/ipv4/conf/all && echo 1 > arp_ignore && echo 2 > arp_announce";
        Programs.run(node.namespace().inside(List.of("sh", "-c", strictArp)));
        node.namespace().ip("address", "add", VIP + "/32", "dev", "lo");
    }

    @Override
    public List<String> command(Node node, Path kubeconfig) {
        return List.of(
                "env",
                "KUBECONFIG=" + kubeconfig,
                speaker.toString(),
                "--namespace=" + NAMESPACE,
                "--node-name=" + node.name(),
                "--pod-name=speaker-" + node.name(),
                "--ml-bindaddr=" + node.address(),
                "--ml-labels=app=metallb,component=speaker");
    }

    /** A speaker without a node's name logs its version, and ends before it opens any socket. */
    public String version() {
        List<String> command = List.of(speaker.toString(), "--namespace=" + NAMESPACE, "--node-name=");
        Matcher version = VERSION.matcher(
                Programs.attempt(command, Duration.ofSeconds(30)).output());
        return "MetalLB " + (version.find() ? version.group(1) : "of an unknown version");
    }
}
