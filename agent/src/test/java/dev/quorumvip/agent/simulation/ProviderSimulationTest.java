package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.Preemption;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.testkit.NoLogging;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The placement of VIPs that a provider attaches, with the default durations. */
@ExtendWith(NoLogging.class)
class ProviderSimulationTest {
    private static final InetAddress WEB = InetAddress.ofLiteral("203.0.113.5");
    private static final InetAddress FIRST = InetAddress.ofLiteral("2001:db8:ff:1::5");
    private static final InetAddress SECOND = InetAddress.ofLiteral("2001:db8:ff:1::6");

    private final CalmCluster cluster = new CalmCluster(3, FailoverProfile.BALANCED, Optional::of);
    private final SingleHolderSimulation world = cluster.world;
    private final SimulatedCloud cloud = world.cloud;

    ProviderSimulationTest() {
        cluster.form(3);
        pass(5);
    }

    @ParameterizedTest(name = "down for {0} s, cut for {1} s, all machines: {2}")
    @CsvSource({"0, 4, true", "0, 4, false", "200, 4, false", "0, 200, false"})
    void staysWhereItWorksWhileTheApiIsDown(int downBefore, int cutFor, boolean all) {
        SimulatedMachine holder = define("web", WEB, 1);
        cloud.broken.addAll(world.machines());
        pass(downBefore);

        for (SimulatedMachine machine : all ? world.machines() : List.of(holder)) {
            world.network.split(Set.of(machine), SimulatedNetwork.Split.BOTH_WAYS, Duration.ofSeconds(cutFor));
        }
        pass(cutFor + 10);

        for (int second = 0; second < 200; second++) {
            assertThat(works(WEB)).as("after %d s\n%s", second, cluster.story()).isTrue();
            pass(1);
        }
    }

    @Test
    void aDrainWaitsUntilTheApiIsBack() {
        SimulatedMachine holder = define("web", WEB, 1);
        cloud.broken.addAll(world.machines());
        pass(35);
        cluster.drain(holder.number);
        pass(5);
        assertThat(works(WEB)).isTrue();

        cloud.broken.clear();
        pass(35);
        assertThat(works(WEB)).isTrue();
        assertThat(cloud.target(WEB).orElseThrow()).isNotSameAs(holder);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aFailoverAvoidsTheStandbyWhoseProgramIsBroken(int broken) {
        SimulatedMachine holder = define("web", WEB, 1);
        cloud.broken.add(cluster.machine(broken));
        pass(35);
        long grants = world.grants();

        world.network.split(Set.of(holder), SimulatedNetwork.Split.BOTH_WAYS, Duration.ofDays(1));
        pass(3);

        assertThat(cloud.target(WEB)).contains(cluster.machine(2 - broken));
        assertThat(world.grants() - grants).isLessThanOrEqualTo(1);
    }

    @Test
    void aHolderThatWronglyCountsOnItsFormerAttachmentLosesTheVip() {
        SimulatedMachine first = define("web", WEB, 1);
        cloud.broken.add(first);
        world.network.split(Set.of(first), SimulatedNetwork.Split.BOTH_WAYS, Duration.ofSeconds(5));
        pass(15);
        assertThat(first.kernel.serves(WEB)).as("it has preempted").isTrue();
        assertThat(works(WEB)).isFalse();

        pass(140);

        assertThat(works(WEB)).isTrue();
    }

    @Test
    void vipsInOneSubnetStayTogether() {
        SimulatedMachine holder = define("a", FIRST, 1);
        define("b", SECOND, 2);
        pass(60);
        assertThat(List.of(FIRST, SECOND)).allMatch(this::works);
        assertThat(cloud.moves).isEqualTo(1);

        cluster.drain(holder.number);
        pass(3);
        assertThat(List.of(FIRST, SECOND)).allMatch(this::works);
        pass(60);
        assertThat(cloud.moves).isEqualTo(2);
    }

    @Test
    void aFightThatTheProgramDoesNotForetellBacksOff() {
        cloud.tellsOfSubnets = false;
        define("a", FIRST, 1);
        define("b", SECOND, 2);
        pass(300);
        assertThat(cloud.moves).isBetween(4, 16);
    }

    /** Defines a VIP that prefers a machine, and returns the machine that then gets its traffic. */
    private SimulatedMachine define(String name, InetAddress ip, int preferred) {
        String node = cluster.state()
                .member(cluster.machine(preferred).node)
                .orElseThrow()
                .name();
        VipDefinition vip = VipDefinition.of(new VipAddress(ip, ip.getAddress().length * Byte.SIZE))
                .placed(new TreeMap<>(), new TreeMap<>(Map.of(node, 150)), new Preemption.Always())
                .advertisedBy(Advertise.PROVIDER);
        world.raft.append(List.of(new Command.SetVip(name, vip)));
        pass(5);
        return cloud.target(ip).orElseThrow(() -> new AssertionError(cluster.story()));
    }

    private boolean works(InetAddress ip) {
        return cloud.target(ip).filter(machine -> machine.kernel.serves(ip)).isPresent();
    }

    private void pass(int seconds) {
        world.time.pass(Duration.ofSeconds(seconds));
    }
}
