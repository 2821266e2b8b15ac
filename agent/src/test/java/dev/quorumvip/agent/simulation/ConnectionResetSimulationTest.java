package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.protocol.Clients;
import dev.quorumvip.agent.serving.connection.ConnectionTable;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client has a connection to a VIP that moves. */
class ConnectionResetSimulationTest {
    private final AdministeredCluster cluster = AdministeredCluster.of(3).form();
    private final InetAddress vip = cluster.world.wishes.addresses().getFirst().ip();
    private final Clients.Connection connection =
            new Clients.Connection(vip, 5432, InetAddress.ofLiteral("192.0.2.7"), 40_000);
    private final SimulatedMachine first = holder().orElseThrow();

    @BeforeEach
    void connect() {
        first.connections.entries.add(new ConnectionTable.Socket(connection, SimulatedKernel.INDEX, 1));
        cluster.world.time.pass(Duration.ofSeconds(10));
    }

    @Test
    void nothingHappensWhileTheVipStays() {
        assertThat(first.connections.entries).hasSize(1);
        assertThat(cluster.world.machines()).allMatch(machine -> machine.connections.tickled.isEmpty());
    }

    @Test
    void afterACrashTheNewHolderNotifiesTheClient() {
        first.kill();

        expectNotified();
    }

    @Test
    void aStoppingHolderEndsItsSideOfTheConnection() {
        first.terminate();

        expectNotified();
        cluster.expect("the agent ends", () -> !first.runs());
        assertThat(first.connections.entries).isEmpty();
    }

    @Test
    void aHolderThatWasCutOffKeepsItsSocketUntilItLearnsOfTheMove() {
        cluster.partition(Set.of(first));
        expectNotified();
        assertThat(first.connections.entries).hasSize(1);

        cluster.partition(Set.of());
        cluster.expect("the socket is closed", first.connections.entries::isEmpty);
    }

    private void expectNotified() {
        cluster.expect(
                "the new holder tickles the client",
                () -> holder().filter(next -> next != first && next.connections.tickled.contains(connection))
                        .isPresent());
    }

    private Optional<SimulatedMachine> holder() {
        return cluster.world.machines().stream()
                .filter(machine -> machine.kernel.serves(vip))
                .findFirst();
    }
}
