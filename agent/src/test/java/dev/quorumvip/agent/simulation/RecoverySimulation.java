package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Three or five voters lose their majority, are recovered up to four times, and come back, in virtual time. The recovery
 * protocol is the real one. Leases are abstract, since {@link SingleHolderSimulation} covers them. The administrator
 * keeps their word as in {@code model/recover.pml}.
 *
 * <p>It checks that two machines never serve, that a cluster with a majority is never replaced, that grants go on rising, and that in the end one
 * machine serves and all others have retired.
 */
final class RecoverySimulation {
    static final UUID LOST = new UUID(7, 7);

    /** A cluster that had a majority was replaced. */
    static final class NeedlessRecoveryError extends AssertionError {
        private static final long serialVersionUID = 1L;

        NeedlessRecoveryError(String message) {
            super(message);
        }
    }

    final Random random;
    final RecoverySabotage sabotage;
    final VirtualTime time = new VirtualTime(this::neverTwo);
    final Duration lease;
    final RecoveryGrants grants;

    private final long seed;
    private final List<RecoveryMachine> machines;
    private final boolean probesAreAnswered;
    private int recoveries;

    RecoverySimulation(long seed, RecoverySabotage sabotage) {
        this.seed = seed;
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.sabotage = sabotage;
        this.grants = new RecoveryGrants(random);
        this.lease = Duration.ofMillis(random.nextInt(300, 10_000));
        this.probesAreAnswered = random.nextInt(4) == 0;
        this.machines = IntStream.rangeClosed(1, random.nextBoolean() ? 3 : 5)
                .mapToObj(number -> new RecoveryMachine(this, number))
                .toList();
    }

    void run() {
        machines.forEach(RecoveryMachine::boot);
        time.every(Duration.ofMillis(50), () -> machines.forEach(RecoveryMachine::tick));
        List<RecoveryMachine> order = new ArrayList<>(machines);
        Collections.shuffle(order, random);
        // Also while the agents start, when none has a lease yet.
        pass(2_000);
        recoverOn(order.getFirst());
        recoverBesideSignsOfLife(order.getLast());
        if (probesAreAnswered) {
            recoverWhileCutOff(order);
        } else {
            loseMajority(order);
            comeBack();
        }
        endFaults();
        for (int again = random.nextInt(3); again > 0; again--) {
            loseFounder();
            endFaults();
        }
    }

    /** The machine that recovers next may have the definitions of the founder's cluster, or have only heard of it. */
    private void loseFounder() {
        RecoveryMachine founder =
                machines.stream().filter(RecoveryMachine::serves).findFirst().orElseThrow();
        List<RecoveryMachine> others =
                machines.stream().filter(m -> m != founder).toList();
        RecoveryMachine survivor = others.get(random.nextInt(others.size()));
        if (random.nextBoolean()) {
            survivor.definitions = grants.knownOf(founder.cluster);
        }
        founder.crash();
        recoverOn(survivor);
        time.pass(Duration.ofSeconds(1));
    }

    private void endFaults() {
        for (RecoveryMachine machine : machines) {
            machine.deaf = false;
            machine.cutOff = false;
            machine.boot();
        }
        time.pass(lease.plusSeconds(10));
        if (machines.stream().filter(RecoveryMachine::serves).count() != 1
                || !machines.stream().allMatch(m -> m.isRetired() || (m.isFounder() && m.serves()))) {
            throw new NotInPlaceError(describe());
        }
    }

    /** The others run and serve, but this machine cannot read their datagrams. The recovery must be refused. */
    private void recoverBesideSignsOfLife(RecoveryMachine alone) {
        alone.cutOff = true;
        alone.hasOtherSecret = random.nextBoolean();
        alone.passesTcp = !alone.hasOtherSecret;
        recoverOn(alone);
        time.pass(lease.plusSeconds(3));
        alone.cutOff = false;
        alone.hasOtherSecret = false;
        alone.passesTcp = false;
    }

    boolean runs(ClusterAddress address) {
        return machines.get(addresses().indexOf(address)).runs();
    }

    /** The administrator is wrong: the others run, and one of them serves. */
    private void recoverWhileCutOff(List<RecoveryMachine> order) {
        RecoveryMachine alone =
                order.stream().filter(m -> !m.serves()).findFirst().orElseThrow();
        alone.cutOff = true;
        recoverOn(alone);
        time.pass(lease.plusSeconds(3));
    }

    private void loseMajority(List<RecoveryMachine> order) {
        int survivors = 1 + random.nextInt(machines.size() / 2);
        for (RecoveryMachine lost : order.subList(survivors, order.size())) {
            lost.crash();
            pass(300);
        }
        RecoveryMachine founder = order.getFirst();
        recoverOn(founder);
        pass(3_000);
        if (random.nextInt(3) == 0) {
            founder.crash();
            founder.boot();
        } else if (random.nextBoolean()) {
            machines.forEach(RecoveryMachine::crash);
            order.getLast().boot();
            recoverOn(order.getLast());
        }
    }

    /** Machines boot and crash while a founder runs. One of them may hear nothing. */
    private void comeBack() {
        RecoveryMachine deaf = any();
        deaf.deaf = !deaf.isFounder() && random.nextBoolean();
        for (int step = 0; step < 15; step++) {
            RecoveryMachine machine = any();
            if (!machine.runs()) {
                machine.boot();
            } else if (!machine.isFounder()) {
                machine.crash();
            }
            pass(random.nextBoolean() ? 300 : 4_000);
        }
    }

    private void recoverOn(RecoveryMachine machine) {
        machine.recover();
        time.pass(Duration.ofMillis(2_200));
    }

    private RecoveryMachine any() {
        return machines.get(random.nextInt(machines.size()));
    }

    private void pass(int atMostMillis) {
        time.pass(Duration.ofMillis(random.nextInt(atMostMillis)));
    }

    List<ClusterAddress> addresses() {
        return machines.stream().map(machine -> machine.address).toList();
    }

    /** One datagram in twenty is lost. */
    void send(RecoveryMachine from, ClusterAddress to, Message message) {
        NodeId sender = from.node;
        if (!from.cutOff && random.nextInt(20) > 0) {
            RecoveryMachine recipient = machines.get(addresses().indexOf(to));
            time.after(
                    Duration.ofMillis(random.nextInt(1, 50)), () -> recipient.arrived(sender, from.address, message));
        }
    }

    boolean lostClusterHasMajority() {
        return machines.stream()
                        .filter(m -> m.votesInLostCluster() && !m.cutOff)
                        .count()
                > machines.size() / 2;
    }

    boolean hasOtherLease(RecoveryMachine asker) {
        return machines.stream().anyMatch(m -> m != asker && !m.isFounder() && m.serves());
    }

    boolean answersProbe(RecoveryMachine asker) {
        return probesAreAnswered && machines.stream().anyMatch(m -> m != asker && m.serves());
    }

    void recovered(boolean wasNotLost) {
        recoveries++;
        if (wasNotLost) {
            throw new NeedlessRecoveryError(describe());
        }
    }

    int recoveries() {
        return recoveries;
    }

    private void neverTwo() {
        if (machines.stream().filter(RecoveryMachine::serves).count() > 1) {
            throw new TwoHoldersError(describe());
        }
    }

    String describe() {
        return "seed " + seed + " at " + Duration.ofNanos(time.now()) + ": " + machines;
    }
}
