package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Another program holds the kernel's lock for addresses and links. Machine 0 has the VIP at first. The simulation itself fails as
 * soon as two machines serve it.
 */
class LockedKernelSimulationTest {
    private static final Duration SAMPLE = Duration.ofMillis(10);
    private static final Duration LOCKED = Duration.ofSeconds(10);
    private static final int NOBODY = -1;

    private final CalmCluster cluster = new CalmCluster(3, FailoverProfile.BALANCED, Optional::of);

    /** Who served the VIP at each sample. */
    private final List<Integer> servers = new ArrayList<>();

    @BeforeEach
    void form() {
        cluster.form(3);
        cluster.world.time.every(SAMPLE, () -> servers.add(server()));
    }

    @Test
    void noLeaseExpiresWhileAllMachinesWait() {
        long grants = cluster.world.grants();
        IntStream.range(0, 3).forEach(machine -> makeWait(machine, LOCKED));
        pass(LOCKED.multipliedBy(2));

        assertThat(servers).as(cluster.story()).containsOnly(0);
        assertThat(cluster.world.grants()).isEqualTo(grants);
        assertThat(cluster.world.chance.counts()).containsEntry(Happening.WAITED_FOR_THE_KERNEL, 3);
    }

    /** The locked machine's vote is needed, and it may be the leader or the first choice for the VIP. */
    @ParameterizedTest
    @CsvSource({"1, true", "2, true", "1, false", "2, false"})
    void aFailoverPassesOverALockedMachine(int locked, boolean waitsAlready) {
        if (waitsAlready) {
            makeWait(locked, LOCKED);
        } else {
            cluster.machine(locked).kernel.lock(LOCKED);
        }
        cluster.world.time.after(Duration.ofSeconds(3), cluster.machine(0)::kill);
        pass(LOCKED.multipliedBy(2));

        assertThat(from(Duration.ofSeconds(5))).as(cluster.story()).containsOnly(3 - locked);
    }

    @Test
    void aPlannedMoveFromAWaitingHolderKeepsTheAddressServed() {
        makeWait(0, LOCKED);
        cluster.world.time.after(Duration.ofSeconds(1), () -> moveTo(1));
        pass(LOCKED.multipliedBy(2));

        assertThat(servers.subList(0, samples(LOCKED) - 1)).as(cluster.story()).containsOnly(0);
        assertThat(from(LOCKED.plusSeconds(1))).containsOnly(1);
    }

    @Test
    void aPlannedMoveToAWaitingMachineWaits() {
        makeWait(1, LOCKED);
        cluster.world.time.after(Duration.ofSeconds(1), () -> moveTo(1));
        pass(LOCKED);

        assertThat(servers.subList(0, samples(LOCKED) - 1)).as(cluster.story()).containsOnly(0);
    }

    @Test
    void anAddressThatIsAddedAfterItsReleaseIsNeverServed() {
        SimulatedKernel kernel = cluster.machine(1).kernel;
        kernel.beforeNextBind(() -> kernel.lock(LOCKED));
        moveTo(1);
        pass(LOCKED.plusSeconds(1));

        assertThat(cluster.world.chance.counts()).containsKey(Happening.WAITED_FOR_THE_KERNEL);
        assertThat(from(Duration.ofSeconds(1))).as(cluster.story()).doesNotContain(NOBODY, 1);
    }

    @Test
    void aWaitingHolderThatIsCutOffFallsSilent() {
        makeWait(0, LOCKED);
        cluster.world.time.after(Duration.ofSeconds(1), () -> cluster.cutOff(0));
        pass(LOCKED.multipliedBy(2));

        assertThat(from(Duration.ofSeconds(3))).as(cluster.story()).doesNotContain(NOBODY, 0);
    }

    @Test
    void aHolderWhoseKernelHangsLosesItsVip() {
        makeWait(0, Duration.ofMinutes(1));
        pass(Duration.ofMinutes(1));

        assertThat(from(Duration.ofSeconds(33))).as(cluster.story()).doesNotContain(NOBODY, 0);
    }

    /** An event about the link makes the agent list the interfaces. */
    private void makeWait(int machine, Duration span) {
        cluster.machine(machine).kernel.lock(span);
        cluster.world.time.after(Duration.ZERO, () -> cluster.machine(machine).setCarrier(true));
    }

    private void moveTo(int machine) {
        cluster.world.raft.append(List.of(new Command.MoveVip(VipWishes.name(0), cluster.machine(machine).node)));
    }

    private void pass(Duration span) {
        cluster.world.time.pass(span);
    }

    private List<Integer> from(Duration since) {
        return servers.subList(samples(since), servers.size());
    }

    private static int samples(Duration span) {
        return (int) span.dividedBy(SAMPLE);
    }

    private int server() {
        return IntStream.range(0, 3)
                .filter(machine -> cluster.servesWithout((machine + 1) % 3, (machine + 2) % 3))
                .findFirst()
                .orElse(NOBODY);
    }
}
