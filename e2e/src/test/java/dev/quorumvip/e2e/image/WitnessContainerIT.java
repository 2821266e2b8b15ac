package dev.quorumvip.e2e.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.AgentProcess;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.packaging.Shipped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The manual's commands for a witness in a container. {@link UnpackedImage} does what the engine's options ask for. */
@Tag("thorough")
class WitnessContainerIT {
    private static final String VIP = TestNetwork.SUBNET + "50";
    private static final String DIRECTORY = "/srv/quorumvip";

    private static final String ENGINE =
            "docker run -d --restart always --stop-timeout 45 --network host --cap-add NET_ADMIN --cap-add NET_RAW"
                    + " -v " + DIRECTORY + ":/var/lib/quorumvip IMAGE ";

    @Test
    @Timeout(value = Shipped.LIMIT_MINUTES, unit = TimeUnit.MINUTES)
    void givesAPairItsThirdVote(@TempDir Path directory) throws IOException {
        UnpackedImage image = UnpackedImage.of(Shipped.image(), directory);
        try (TestNetwork network = TestNetwork.create(3);
                Cluster cluster = Cluster.withLongLease(network, getClass().getSimpleName())) {
            List<Node> pair = cluster.nodes().subList(0, 2);
            Node first = pair.getFirst();
            Node nas = cluster.nodes().getLast();
            cluster.start(first, cluster.optionsAlone(first));
            cluster.start(pair.getLast(), cluster.optionsAlone(pair.getLast()).joining(List.of(first)));
            assertThat(cluster.awaitReady(pair, Cluster.PATIENCE))
                    .as("the pair is ready")
                    .isTrue();
            cluster.awaitAccepted(() -> cluster.rest(first).putVip(VIP + "/24"));

            List<String> commands = commandsOfTheManual();
            Path data = directory.resolve("data");
            String token = Files.readString(cluster.directory().resolve("cluster.secret"))
                    .strip();
            for (String command : commands.subList(0, commands.size() - 1)) {
                Programs.run(
                        "sh", "-c", command.replace(DIRECTORY, data.toString()).replace("TOKEN", token));
            }
            assertThat(commands.getLast()).startsWith(ENGINE);
            String[] arguments = commands.getLast()
                    .substring(ENGINE.length())
                    .replace("192.0.2.11", first.address())
                    .replace("192.0.2.13", nas.address())
                    .split(" ");
            AgentProcess witness = AgentProcess.startCommand(
                    nas, image.command(UnpackedImage.AGENT_RIGHTS, data, arguments), cluster.log(nas));
            try {
                assertThat(cluster.awaitReady(cluster.nodes(), Cluster.PATIENCE))
                        .as(witness.output())
                        .isTrue();
                cluster.awaitTrue(
                        "all three vote",
                        () -> pair.stream()
                                .allMatch(node -> cluster.rest(node).voters().size() == 3));
                Node holder = cluster.awaitPresent(
                        "a holder",
                        () -> pair.stream().filter(WitnessContainerIT::hasVip).findFirst());

                cluster.agent(holder).kill();

                Node other = holder.equals(first) ? pair.getLast() : first;
                cluster.awaitTrue("the other machine has the VIP", () -> hasVip(other));
            } finally {
                witness.kill();
            }
        }
    }

    private static boolean hasVip(Node node) {
        return node.namespace().ip("addr", "show", "dev", Node.INTERFACE).contains(VIP + "/");
    }

    private static List<String> commandsOfTheManual() throws IOException {
        return Files.readString(Path.of("../docs/getting-started/INSTALL.md"))
                .replaceAll(" \\\\\n +", " ")
                .lines()
                .filter(line -> line.startsWith("    ") && line.contains(DIRECTORY))
                .map(String::strip)
                .toList();
    }
}
