package dev.quorumvip.e2e.kube;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.crd.VirtualIPStatus;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.Relay;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.kubetesting.ApiServer;
import dev.quorumvip.kubetesting.ApiServerOptions;
import dev.quorumvip.kubetesting.KubeAssets;
import dev.quorumvip.kubetesting.Kubectl;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Kubernetes API server on the observer's address of a test network, with our resources and the operator's rights. There
 * are no kubelets: nodes and agents' Pods are told to it as kubelets would.
 */
public final class TestApiServer implements AutoCloseable {
    public static final String NAMESPACE = "quorum-vip";

    /** The Helm release that agents' Pods belong to. Its objects have other names than those installed here. */
    public static final String RELEASE = "test";

    public static final int KUBEADM_PORT = 6443;

    private static final String SERVICE_ACCOUNT = "quorum-vip-operator";

    private final NetworkNamespace namespace;
    private final Path directory;
    private Path logs;
    private final ApiServer server;
    private final Relay relay;
    private final KubernetesClient client;

    private TestApiServer(
            NetworkNamespace namespace, Path directory, ApiServer server, Relay relay, KubernetesClient client) {
        this.namespace = namespace;
        this.directory = directory;
        this.logs = directory;
        this.server = server;
        this.relay = relay;
        this.client = client;
    }

    /** Starts one, and installs what our chart would. */
    public static TestApiServer start(TestNetwork network, KubeAssets assets, Path directory) throws IOException {
        NetworkNamespace namespace = network.observer();
        ApiServer server = ApiServer.start(
                new ApiServerOptions(assets, directory).inNamespace(namespace.name(), TestNetwork.OBSERVER_ADDRESS));
        URI url = URI.create(server.url());
        Relay relay = Relay.to(namespace, new InetSocketAddress(url.getHost(), url.getPort()));
        Config config = new ConfigBuilder(
                        Config.fromKubeconfig(server.adminKubeconfig().toFile()))
                .withMasterUrl("https://127.0.0.1:" + relay.port())
                // The certificate is for the address inside.
                .withTrustCerts(true)
                .withDisableHostnameVerification(true)
                .withWatchReconnectInterval(100)
                .withRequestRetryBackoffLimit(0)
                // As long as the server itself allows. The client's ten seconds are too few on a busy machine.
                .withRequestTimeout(60_000)
                .build();
        KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build();
        TestApiServer plane = new TestApiServer(namespace, directory, server, relay, client);
        try {
            plane.install();
            return plane;
        } catch (RuntimeException e) {
            plane.close();
            throw e;
        }
    }

    private void install() {
        client.namespaces()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        Path home = Launcher.path().resolveSibling("..").normalize();
        kubectl()
                .run(
                        "create",
                        "--filename=" + home.resolve("charts/quorum-vip/crds"),
                        "--filename=" + home.resolve("e2e/src/main/resources/kube/rbac.yaml"));
        kubectl().awaitServed("virtualips.quorumvip.io", "virtualippools.quorumvip.io");
    }

    /** Where operators that are started from now on write their logs. */
    public void keepLogsIn(Path other) {
        logs = other;
    }

    /** Deletes what tests and operators have created, without waiting for finalizers. No operator may run. */
    public void deleteAll() {
        Stream.<List<? extends HasMetadata>>of(
                        client.resources(VirtualIP.class).list().getItems(),
                        client.resources(VirtualIPPool.class).list().getItems(),
                        client.services()
                                .inNamespace("default")
                                .withoutField("metadata.name", "kubernetes")
                                .list()
                                .getItems(),
                        client.nodes().list().getItems(),
                        client.pods().inAnyNamespace().list().getItems(),
                        client.configMaps().inNamespace(NAMESPACE).list().getItems(),
                        client.secrets().inNamespace(NAMESPACE).list().getItems(),
                        client.secrets().inNamespace("kube-system").list().getItems(),
                        client.leases().inNamespace(NAMESPACE).list().getItems())
                .flatMap(List::stream)
                .forEach(this::delete);
        client.discovery().v1().endpointSlices().inNamespace("default").delete();
        List.of("default", NAMESPACE)
                .forEach(name -> client.v1().events().inNamespace(name).delete());
    }

    private void delete(HasMetadata object) {
        if (!object.getFinalizers().isEmpty()) {
            client.resource(object)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
        }
        client.resource(object).withGracePeriod(0).delete();
    }

    /** For a test. */
    public KubernetesClient client() {
        return client;
    }

    /** Whether the API server says that it is ready. */
    public boolean serves() {
        try {
            return "ok".equals(client.raw("/readyz"));
        } catch (KubernetesClientException e) {
            return false;
        }
    }

    /**
     * {@code kubectl apply} of a VirtualIP.
     *
     * @param spec in YAML, on one line
     */
    public Kubectl.Outcome apply(String name, String spec) {
        return kubectl().attempt("""
                        apiVersion: quorumvip.io/v1alpha1
                        kind: VirtualIP
                        metadata: {name: %s}
                        spec: %s
                        """.formatted(name, spec), "apply", "-f", "-");
    }

    /** The VirtualIP as the API server has it; empty if it has none, or does not answer. */
    public Optional<VirtualIP> virtualIp(String name) {
        try {
            return Optional.ofNullable(
                    client.resources(VirtualIP.class).withName(name).get());
        } catch (KubernetesClientException e) {
            return Optional.empty();
        }
    }

    /** Its status, if there is any. */
    public Optional<VirtualIPStatus> status(String name) {
        return virtualIp(name).flatMap(vip -> Optional.ofNullable(vip.getStatus()));
    }

    /** Writes an administrator's kubeconfig for libraries in this JVM, which cannot reach the server's own address. */
    public Path relayedKubeconfig() throws IOException {
        return viaPort(server.adminKubeconfig(), relay.port(), directory.resolve("relayed.kubeconfig"));
    }

    /** The certificate is for the server's own address. */
    private static Path viaPort(Path direct, int port, Path file) throws IOException {
        return Files.writeString(
                file,
                Files.readString(direct)
                        .replaceFirst("server: .*", "server: https://127.0.0.1:" + port)
                        .replaceFirst("certificate-authority-data: .*", "insecure-skip-tls-verify: true"));
    }

    public Kubectl kubectl() {
        return server.kubectl();
    }

    /** Stops the API server and its etcd, as a crash would. */
    public void stop() {
        server.stop();
    }

    /** Starts them again; returns when they serve. */
    public void restart() {
        server.restart();
    }

    /** Starts a replica of the operator, with its own rights. */
    public OperatorReplica operator(String identity, String... arguments) throws IOException {
        return operatorOf(Launcher.path().resolveSibling("..").normalize(), identity, arguments);
    }

    /** Starts a replica of another checkout's operator. */
    public OperatorReplica operatorOf(Path home, String identity, String... arguments) throws IOException {
        return OperatorReplica.start(
                home, namespace, operatorKubeconfig(), logs.resolve(identity + ".log"), identity, arguments);
    }

    /** Runs the DaemonSet's init container, with its own rights. */
    public Programs.Outcome prepareData(Path dataDir) throws IOException {
        String account = "quorum-vip-agent";
        Path kubeconfig = kubeconfigOf(account, directory.resolve("agent.kubeconfig"));
        Path token = Files.writeString(
                directory.resolve("agent.token"),
                String.valueOf(Config.fromKubeconfig(kubeconfig.toFile()).getAutoOAuthToken()));
        return namespace.attempt(
                List.of(
                        "env",
                        "KUBECONFIG=" + kubeconfig,
                        Launcher.path().resolveSibling("quorumvip-operator").toString(),
                        "prepare-data",
                        "--data-dir=" + dataDir,
                        "--namespace=" + NAMESPACE,
                        "--token-file=" + token),
                Cluster.PATIENCE);
    }

    /** A way to the API server that can be closed. */
    public Relay way() throws IOException {
        URI url = URI.create(server.url());
        try {
            return Relay.within(namespace, new InetSocketAddress(url.getHost(), url.getPort()));
        } catch (Exception e) {
            throw new IOException("no way to the API server", e);
        }
    }

    /** Makes it answer on port 6443 of a node, as if it ran there. */
    public Relay serveOn(Node node) throws Exception {
        URI url = URI.create(server.url());
        return Relay.onPort(node.namespace(), KUBEADM_PORT, new InetSocketAddress(url.getHost(), url.getPort()));
    }

    /** A kubeconfig with the rights of kubeadm's {@code controller-manager.conf}, for use with {@link #serveOn}. */
    public Path controllerManagerKubeconfig() throws IOException {
        String account = "controller-manager";
        Path file = directory.resolve(account + ".kubeconfig");
        if (!Files.exists(file)) {
            kubectl()
                    .run(
                            "create",
                            "clusterrolebinding",
                            account,
                            "--clusterrole=system:kube-controller-manager",
                            "--serviceaccount=" + NAMESPACE + ":" + account);
        }
        return viaPort(kubeconfigOf(account, file), KUBEADM_PORT, file);
    }

    /** Starts a replica of the operator that knows no other way to the API server. */
    public OperatorReplica operator(String identity, Relay way, String... arguments) throws IOException {
        Path file = viaPort(operatorKubeconfig(), way.port(), directory.resolve(identity + ".kubeconfig"));
        Path home = Launcher.path().resolveSibling("..").normalize();
        return OperatorReplica.start(home, namespace, file, logs.resolve(identity + ".log"), identity, arguments);
    }

    private Path operatorKubeconfig() throws IOException {
        return kubeconfigOf(SERVICE_ACCOUNT, directory.resolve("operator.kubeconfig"));
    }

    /** By kubectl, which runs inside: this JVM has no way to the server's own address. */
    private Path kubeconfigOf(String account, Path file) throws IOException {
        if (!Files.exists(file)) {
            kubectl().run("create", "serviceaccount", account, "--namespace=" + NAMESPACE);
            String token = kubectl()
                    .run("create", "token", account, "--namespace=" + NAMESPACE, "--duration=12h")
                    .strip();
            String admins = Files.readString(server.adminKubeconfig());
            Files.writeString(file, admins.replaceFirst("token: .*", "token: " + token));
        }
        return file;
    }

    /** Tells of a node, and of the agent's Pod on it, as a DaemonSet makes it. */
    public void register(Node node) {
        registerNode(node);
        registerPod(node, NAMESPACE, RELEASE, Map.of());
    }

    /** Tells of a node, and of a static Pod on it, which is in another namespace than all else of ours. */
    public void registerStatic(Node node) {
        registerNode(node);
        registerPod(node, "kube-system", "control-plane", Map.of("kubernetes.io/config.mirror", "hash"));
    }

    /** Tells of a node alone. */
    public void registerNode(Node node) {
        client.nodes()
                .resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName(node.name())
                        .addToLabels("kubernetes.io/hostname", node.name())
                        .addToLabels("kubernetes.io/os", "linux")
                        .endMetadata()
                        .withNewSpec()
                        .withPodCIDR(podNetwork(node))
                        .withPodCIDRs(podNetwork(node))
                        .endSpec()
                        .build())
                .create();
    }

    private void registerPod(Node node, String podNamespace, String instance, Map<String, String> annotations) {
        Pod pod = client.pods()
                .inNamespace(podNamespace)
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withName("quorum-vip-agent-" + node.name())
                        .addToLabels("app.kubernetes.io/name", "quorum-vip")
                        .withAnnotations(annotations)
                        .addToLabels("app.kubernetes.io/instance", instance)
                        .addToLabels("app.kubernetes.io/component", "agent")
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName(node.name())
                        .withHostNetwork(true)
                        .addNewContainer()
                        .withName("agent")
                        .withImage("quorum-vip")
                        .addNewPort()
                        .withName("rest")
                        .withContainerPort(StartOptions.HTTP_PORT)
                        .endPort()
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
        pod.setStatus(new io.fabric8.kubernetes.api.model.PodStatusBuilder()
                .withPhase("Running")
                .withHostIP(node.address())
                .withPodIP(node.address())
                .build());
        client.pods().inNamespace(podNamespace).resource(pod).updateStatus();
    }

    /** The network that a cluster of kubeadm gives a node's Pods. */
    public static String podNetwork(Node node) {
        return "10.244." + node.number() + ".0/24";
    }

    /** Sets a Node's condition Ready: to Unknown, as the node controller does if the kubelet is silent, or back to True. */
    public void setReachable(Node node, boolean reachable) {
        client.nodes()
                .withName(node.name())
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"status\":{\"conditions\":[{\"type\":\"Ready\",\"status\":\"%s\"}]}}"
                                .formatted(reachable ? "True" : "Unknown"));
    }

    /** The node is gone for good, and its Pod with it. */
    public void remove(Node node) {
        client.nodes().withName(node.name()).delete();
        client.pods()
                .inNamespace(NAMESPACE)
                .withName("quorum-vip-agent-" + node.name())
                .withGracePeriod(0)
                .delete();
    }

    @Override
    public void close() throws IOException {
        client.close();
        relay.close();
        server.close();
    }
}
