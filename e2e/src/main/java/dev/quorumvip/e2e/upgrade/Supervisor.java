package dev.quorumvip.e2e.upgrade;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import java.util.Optional;

/** Restarts an agent of a former release that has exited by a known bug, as systemd does, and counts the restarts. */
final class Supervisor {
    private final Cluster cluster;
    private final Report report;
    private int restarts;

    Supervisor(Cluster cluster, Report report) {
        this.cluster = cluster;
        this.report = report;
    }

    /** Restarts the node's agent if it has exited by a known bug of its release. Any other exit remains a failure. */
    void check(Node node, Release release) {
        if (exitedByKnownBug(node, release)) {
            cluster.start(node);
        }
    }

    /** Counts such an exit. The caller starts the node's next agent. */
    boolean exitedByKnownBug(Node node, Release release) {
        if (cluster.runs(node)) {
            return false;
        }
        Optional<String> bug = release.knownExit(cluster.agent(node).output());
        if (bug.isPresent()) {
            restarts++;
            report.say("the agent of %s on %s exited with '%s', a known bug", release, node, bug.get());
        }
        return bug.isPresent();
    }

    int restarts() {
        return restarts;
    }
}
