package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.net.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Programs that a machine runs when the VIP comes to it or goes. */
class HooksIT extends ClusterFixture {
    @Override
    void startAgents() {
        for (Node node : nodes()) {
            Path config = cluster.directory().resolve(node + ".yaml");
            try {
                Files.writeString(config, """
                        hooks:
                          default:
                            notify: [/bin/sh, -c, 'echo "$*" >> %s', notify]
                        """.formatted(said(node)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            cluster.start(node, cluster.optionsAlone(node).foundedBy(nodes()).with("--config", config.toString()));
        }
    }

    @Test
    void tellEachMachineWhatBecameOfTheVip() {
        Node first = holder();
        awaitSaid(first, "BACKUP", "MASTER");
        for (Node other : allBut(first)) {
            awaitSaid(other, "BACKUP");
        }

        cluster.terminate(first);
        Node second = awaitMovedFrom(first);
        awaitSaid(first, "BACKUP", "MASTER", "STOP");
        awaitSaid(second, "BACKUP", "MASTER");

        assertThat(cluster.awaitEnd(first, PATIENCE)).hasValue(0);
        cluster.restart(first);
        awaitAllReady();
        awaitSaid(first, "BACKUP", "MASTER", "STOP", "BACKUP");

        cluster.kill(second);
        Node third = awaitMovedFrom(second);
        awaitLast(third, "MASTER");
        assertThat(states(second)).as("nobody was left to tell it").containsExactly("BACKUP", "MASTER");
        cluster.restart(second);
        awaitSaid(second, "BACKUP", "MASTER", "BACKUP");

        awaitAllReady();
        network.unplug(third);
        awaitLast(third, "FAULT");
        // Otherwise it could get the VIP again.
        awaitMovedFrom(third);
        network.replug(third);
        awaitLast(third, "BACKUP");
    }

    private void awaitSaid(Node node, String... states) {
        awaitTrue(node + " was told " + List.of(states), () -> states(node).equals(List.of(states)));
    }

    private void awaitLast(Node node, String state) {
        awaitTrue(
                node + " was told " + state + " last",
                () -> state.equals(states(node).getLast()));
    }

    private List<String> states(Node node) {
        Path said = said(node);
        try {
            return Files.exists(said)
                    ? Files.readAllLines(said).stream()
                            .map(line -> line.replaceFirst("INSTANCE default (\\w+) 100", "$1"))
                            .toList()
                    : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path said(Node node) {
        return cluster.directory().resolve(node + ".said");
    }
}
