package dev.quorumvip.bench.pods;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.kubetesting.Kubectl;
import java.nio.file.Path;
import java.util.List;

/** What a contender runs as a Pod on each node. */
interface Workload {
    /** Creates what the Pods expect to find, in the API server and on the nodes. */
    default void install(Kubectl kubectl, List<Node> nodes) {}

    /** The program with its arguments, for this node. */
    List<String> command(Node node, Path kubeconfig);
}
