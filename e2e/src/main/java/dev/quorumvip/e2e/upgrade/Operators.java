package dev.quorumvip.e2e.upgrade;

import dev.quorumvip.crd.HolderStatus;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.kube.OperatorReplica;
import dev.quorumvip.e2e.kube.TestApiServer;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.kubetesting.KubeAssets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** The operator of one release founds a cluster of the other's agents, and gives it a virtual IP and takes it away. */
final class Operators {
    /** Two API servers, operators and agents start at the same time. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final String NAME = "web";
    private static final String ADDRESS = "10.77.0.50/24";

    private final KubeAssets assets;
    private final Path directory;
    private final Report report;

    Operators(KubeAssets assets, Path directory, Report report) {
        this.assets = assets;
        this.directory = directory;
        this.report = report;
    }

    /** What goes wrong between them; empty if nothing does. */
    Optional<String> meet(Release operators, Release agents) throws IOException {
        Path place = directory.resolve("operator-of-" + operators.home().getFileName());
        try (TestNetwork network = TestNetwork.create(1);
                Cluster cluster = Cluster.on(network, place);
                TestApiServer kubernetes = TestApiServer.start(network, assets, place)) {
            Node node = cluster.nodes().getFirst();
            cluster.install(node, agents.launcher());
            cluster.start(
                    node,
                    cluster.optionsAlone(node)
                            .servingOn("0.0.0.0:" + StartOptions.HTTP_PORT)
                            .with("--http-access", "anyone")
                            .with("--await-founding", "true", "--failover-profile", "conservative"));
            kubernetes.register(node);
            try (OperatorReplica operator = kubernetes.operatorOf(operators.home(), "operator")) {
                kubernetes.apply(NAME, "{addresses: [" + ADDRESS + "]}");
                boolean held = Cluster.await(LIMIT, () -> holder(kubernetes).equals(node.name()));
                kubernetes.kubectl().run("delete", "virtualip", NAME, "--timeout=30s");
                boolean gone = cluster.rest(node).get("/v1/vips/" + NAME).status() == 404;
                if (held && gone && operator.isAlive()) {
                    report.say("the operator of %s works with agents of %s", operators, agents);
                    return Optional.empty();
                }
                return Optional.of("the operator of " + operators + " with agents of " + agents + ": held " + held
                        + ", gone " + gone + "; logs in " + place);
            }
        }
    }

    private static String holder(TestApiServer kubernetes) {
        return kubernetes
                .status(NAME)
                .flatMap(status -> Optional.ofNullable(status.holder()))
                .map(HolderStatus::node)
                .orElse("");
    }
}
