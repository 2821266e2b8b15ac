package dev.quorumvip.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.app.PostgreSql;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.probe.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The documentation's example with real PostgreSQL: a primary, a replica, and a third machine that only votes. */
@Tag("thorough")
@SuppressWarnings("NullAway.Init") // acquire() fills it in
class PostgreSqlIT extends ClusterFixture {
    private static final Path EXAMPLE =
            Path.of(requireNonNull(System.getProperty("quorumvip.home")), "docs/examples/postgresql");

    private PostgreSql database;

    @Override
    void acquire() throws Exception {
        super.acquire();
        database = new PostgreSql(cluster.directory());
    }

    @Override
    void release(boolean intact) throws Exception {
        try {
            database.close();
        } finally {
            super.release(intact);
        }
    }

    @Override
    void form() throws Exception {
        String config = adapted("quorumvip.yaml").toString();
        for (Node node : nodes()) {
            var options = cluster.optionsAlone(node).foundedBy(nodes()).with("--config", config);
            cluster.start(node, node.equals(node(3)) ? options.on("none") : options);
        }
        database.startPrimary(node(1));
        database.startReplica(node(2), node(1));
        awaitFounded();
        awaitTrue("all vote", () -> haveSettled(nodeCount()));
        Programs.Outcome set = cluster.cli(
                node(1), "vip", "set", "default", "--file", adapted("vip.yaml").toString());
        assertThat(set.exitCode()).as(set.output()).isZero();
    }

    /** The example's file with this test's address, program and socket. */
    private Path adapted(String name) throws IOException {
        return Files.writeString(
                cluster.directory().resolve(name),
                Files.readString(EXAMPLE.resolve(name))
                        .replace("192.0.2.7/24", CIDR)
                        .replace("/usr/bin/psql", database.psql().toString())
                        .replace("dbname=", "host=" + PostgreSql.SOCKET + " dbname="));
    }

    @Test
    void clientsNeverReachAFormerPrimaryThatReturns() throws Exception {
        Node former = node(1);
        Node promoted = node(2);
        assertThat(awaitServed(Instant.now())).isEqualTo(former);
        awaitRows("CREATE TABLE orders AS SELECT generate_series(1, 229); SELECT count(*) FROM orders", "229");
        awaitTrue(
                "the replica has the rows",
                () -> database.query(promoted.namespace(), PostgreSql.SOCKET, "TABLE orders")
                        .succeeded());
        awaitTrue("one primary and a replica are no finding", () -> findings().isEmpty());

        cluster.kill(former);
        database.stop(former);
        database.promote(promoted);
        assertThat(awaitMovedFrom(former)).isEqualTo(promoted);
        awaitRows("INSERT INTO orders SELECT generate_series(230, 1059); SELECT count(*) FROM orders", "1059");
        Instant since = Instant.now();
        // Until it applies the failover, the third node shows a conflict with the killed agent's last report.
        awaitTrue(
                "the third node knows of the failover",
                () -> vipIn(rest(node(3)).status())
                        .at("/lastTransition/to")
                        .asText()
                        .equals(promoted.name()));

        database.start(former);
        cluster.start(former);
        awaitTrue("two primaries are critical", () -> findings().contains("CRITICAL ROLE_CONFLICT"));
        Programs.Outcome move = cluster.cli(node(3), "vip", "move", "default", "--to", former.name());
        assertThat(move.succeeded()).isFalse();
        assertThat(move.output()).contains("has the role, but so does another node");

        cluster.terminate(promoted);
        cluster.awaitEnd(promoted, Cluster.PATIENCE);
        awaitTrue(
                "the VIP waits for its last holder",
                () -> vipIn(rest(node(3)).status()).path("obstacles").toString().contains("ROLE_DISPUTED"));
        cluster.start(promoted);
        awaitRows("SELECT count(*) FROM orders", "1059");

        database.stop(former);
        database.startReplica(former, promoted);
        awaitTrue("the conflict is over", () -> findings().isEmpty());
        assertThat(probe.recording(since, Instant.now()).answers())
                .extracting(Answer::mac)
                .containsOnly(promoted.mac());
    }

    /** Runs the statements at the VIP, as soon as a client can connect. */
    private void awaitRows(String sql, String expected) {
        awaitTrue(
                "a client connects",
                () -> database.query(node(3).namespace(), vip(), "SELECT 1").succeeded());
        assertThat(database.query(node(3).namespace(), vip(), sql).output().strip())
                .isEqualTo(expected);
    }

    /** The warnings and worse about the VIP. */
    private List<String> findings() {
        return rest(node(3))
                .status()
                .path("findings")
                .valueStream()
                .filter(finding -> finding.path("vips")
                        .valueStream()
                        .anyMatch(vip -> vip.asText().equals("default")))
                .filter(finding -> !finding.path("severity").asText().equals("INFO"))
                .map(finding -> finding.path("severity").asText() + " "
                        + finding.path("code").asText())
                .toList();
    }
}
