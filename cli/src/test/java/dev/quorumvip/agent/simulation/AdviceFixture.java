package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.lifecycle.NodeSettings;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Three machines on which no agent runs yet, and their administrator. The founder defines the VIP {@code web}. */
@SuppressWarnings("NullAway.Init") // JUnit calls begin
abstract class AdviceFixture {
    private static final Logger AGENT = (Logger) LoggerFactory.getLogger("dev.quorumvip.agent");

    final AdministeredCluster cluster = AdministeredCluster.of(3);
    final SimulatedMachine n0 = cluster.world.machines().get(0);
    final SimulatedMachine n1 = cluster.world.machines().get(1);
    final SimulatedMachine n2 = cluster.world.machines().get(2);
    Administrator admin;

    @BeforeEach
    void begin(@TempDir Path directory) {
        AGENT.setLevel(Level.OFF);
        admin = new Administrator(cluster, directory);
    }

    @AfterEach
    void end() {
        admin.close();
        AGENT.setLevel(null);
    }

    /** Waits until every machine serves or stands by. Unlike {@link AdministeredCluster#form}, it defines no further VIP. */
    void form() {
        cluster.found(n0);
        cluster.world.machines().forEach(cluster::start);
        cluster.expect("the cluster is formed", cluster::isWhole);
        holder();
    }

    /** The machine that serves {@code web}. */
    SimulatedMachine holder() {
        InetAddress ip = cluster.world.wishes.addresses().getFirst().ip();
        cluster.expect(
                "web is served",
                () -> cluster.world.machines().stream().anyMatch(machine -> machine.kernel.serves(ip)));
        return cluster.world.machines().stream()
                .filter(machine -> machine.kernel.serves(ip))
                .findFirst()
                .orElseThrow();
    }

    SimulatedMachine standby() {
        return holder() == n2 ? n1 : n2;
    }

    /** Runs {@code quorumvip COMMAND} on the first machine. */
    void run(String command) {
        admin.type(n0, "quorumvip " + command);
    }

    /** Changes the settings of the next agents on one machine, and undoes earlier changes. */
    void configure(SimulatedMachine machine, UnaryOperator<NodeSettings> change) {
        cluster.settings = (started, usual) -> started == machine ? change.apply(usual) : usual;
    }

    static String name(SimulatedMachine machine) {
        return "n" + machine.number;
    }

    void propose(Command command) {
        assertThat(cluster.await(cluster.node(n0).orElseThrow().propose(command)))
                .contains(true);
    }
}
