package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.net.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** SIGHUP, and the log lines of a move, on a voter and a spare. */
class ReloadIT extends ClusterFixture {
    private static final String LABEL = "labels: {zone: a}\n";
    private static final String COMMAND = "allowed-check-commands: [/bin/true]\n";

    @Override
    int nodeCount() {
        return 2;
    }

    @Override
    void startAgents() {
        for (Node node : nodes()) {
            write(node, "");
            cluster.start(
                    node,
                    cluster.optionsAlone(node)
                            .foundedBy(nodes())
                            .with("--config", file(node).toString()));
        }
    }

    @Test
    void appliesWhatItCanAndMovesNoVip() throws IOException {
        Node holder = holder();
        Node other = allBut(holder).getFirst();
        Instant begun = Instant.now();
        Path state = cluster.directory().resolve("state");
        String hook = "hooks: {default: {notify: [/bin/sh, -c, 'echo $3 >> " + state + "', notify]}}\n";

        reload(holder, LABEL + COMMAND + hook, "changed=\"labels, allowed-check-commands, hooks\"");
        awaitMembers(other, "zone");
        awaitTrue("the new hook has run", () -> state.toFile().length() > 0);

        // The other machine lacks both the label and the command.
        awaitDefined("""
                        {"address": "%s", "nodeSelector": {"zone": "a"}, "ifNoneHealthy": "stay",
                         "healthChecks": [{"name": "up", "exec": {"command": ["/bin/true"]}, "timeout": "10s"}]}""".formatted(cidr()));
        reload(other, LABEL, "changed=\"labels\"");
        awaitHealth(other, "not allowed");
        reload(other, LABEL + COMMAND, "changed=\"allowed-check-commands\"");
        awaitHealth(other, "PASSING");
        // A reload goes by the status, which a spare has from the leader.
        awaitTrue(
                holder + " knows the definition",
                () -> !rest(holder).status().at("/vips/0/spec/healthChecks").isEmpty());

        reload(holder, "labels: {zone: b}\nlog-level: loud\n", "not reloaded: log-level");
        reload(holder, COMMAND, "this node holds virtual IP default, whose nodeSelector");
        reload(
                holder,
                LABEL,
                "this node holds virtual IP default, and 'allowed-check-commands' no longer allows its health check 'up'");

        reload(holder, LABEL + COMMAND + hook + "max-voters: 3\nlog-format: json\n", "restart: max-voters, log-format");

        assertThat(verdictSince(begun).holdings()).hasSize(1);
        assertThat(holder()).isEqualTo(holder);
        assertThat(Files.readAllLines(state)).containsExactly("MASTER");

        moveAndExpectLine(holder, other);
        moveAndExpectLine(other, holder);

        int before = log(other).length();
        reload(other, LABEL + COMMAND + "log-level: warn\nmax-voters: 3\n", "restart: max-voters");
        assertThat(log(other).substring(before)).doesNotContain("configuration reloaded");
        reload(other, LABEL + COMMAND, "changed=\"log-level\"");
    }

    private void moveAndExpectLine(Node from, Node to) {
        move("default", to);
        awaitTrue(
                to + " logs why it has the VIP",
                () -> log(to).lines()
                        .anyMatch(line ->
                                line.contains("VIP bound") && line.contains("reason=\"MOVED\" from=\"" + from + "\"")));
    }

    private void reload(Node node, String settings, String expected) {
        int before = log(node).length();
        write(node, settings);
        cluster.agent(node).reload();
        awaitTrue(node + " logs " + expected, () -> log(node).indexOf(expected, before) >= 0);
    }

    private void awaitMembers(Node node, String text) {
        awaitTrue(
                "the members have " + text,
                () -> rest(node).get("/v1/members").body().contains(text));
    }

    private void awaitHealth(Node node, String text) {
        awaitTrue(
                node + "'s health has " + text,
                () -> rest(node).get("/v1/health").body().contains(text));
    }

    private String log(Node node) {
        return cluster.agent(node).output();
    }

    private void write(Node node, String settings) {
        try {
            Files.writeString(file(node), settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path file(Node node) {
        return cluster.directory().resolve(node + ".yaml");
    }
}
