package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/** Measures a cluster of some size: while it forms, at rest, while its log grows, and in failovers. */
final class LargeCluster {
    private static final int FOUNDERS = 3;
    private static final int FAILOVERS = 3;

    /** Long enough for the leader to become calm, and to hand leadership over if it holds the VIP. */
    private static final Duration SETTLE = Duration.ofSeconds(11);

    private static final Duration IDLE = Duration.ofSeconds(5);
    private static final Duration BUSY = Duration.ofSeconds(6);

    /**
     * Loads are those of the busiest voter. Only CPU times depend on the machine that simulates.
     *
     * @param join until all members have a session, when all but three start at once
     * @param entries in the log when the voters have stopped changing
     * @param datagrams a second, at rest
     * @param idleCpu a second, at rest
     * @param answerBytes a second, to spares, while the log grows by ten entries a second
     * @param failover the longest from the holder's last renewal until another machine serves
     * @param longestStep of an agent during the failovers
     * @param tenthCpu to expire a tenth of the members, which die at once
     */
    record Figures(
            int members,
            Duration join,
            int entries,
            long datagrams,
            Duration idleCpu,
            long answerBytes,
            Duration failover,
            Duration longestStep,
            Duration tenthCpu) {
        static final String HEAD =
                "members  join ms  entries  datagrams/s  CPU ms/s  to spares kB/s  failover ms  longest step ms  a tenth dies, CPU ms";

        String row() {
            return "%7d  %7d  %7d  %11d  %8.1f  %14.1f  %11d  %15.1f  %20d"
                    .formatted(
                            members,
                            join.toMillis(),
                            entries,
                            datagrams,
                            idleCpu.toNanos() / 1e6,
                            answerBytes / 1e3,
                            failover.toMillis(),
                            longestStep.toNanos() / 1e6,
                            tenthCpu.toMillis());
        }
    }

    private final CalmCluster cluster;
    private final SingleHolderSimulation world;
    private long holderRenewals;

    private LargeCluster(int members) {
        cluster = new CalmCluster(members, FailoverProfile.BALANCED, Optional::of);
        world = cluster.world;
        world.raft.replicateToGroupOnly(this::answer);
        world.network.filter(this::countRenewal);
    }

    static Figures measure(int members) {
        return new LargeCluster(members).measure();
    }

    private Figures measure() {
        int members = world.machines().size();
        cluster.form(FOUNDERS);
        cluster.join(FOUNDERS, members - 1);
        Duration join = until(() -> openSessions() == members);
        cluster.awaitRest();
        int entries = world.raft.log.lastIndex();
        world.time.pass(SETTLE);

        resetLoads();
        world.time.pass(IDLE);
        long datagrams = most(load -> load.datagrams) / IDLE.toSeconds();
        Duration idleCpu = Duration.ofNanos(most(load -> load.cpuNanos) / IDLE.toSeconds());

        growLog(); // A leader sends each spare the whole state once.
        resetLoads();
        growLog();
        long answerBytes = most(load -> load.answerBytes) / BUSY.toSeconds();

        resetLoads();
        Duration failover = longestFailover();
        Duration longestStep = Duration.ofNanos(most(load -> load.longestStepNanos));

        resetLoads();
        loseATenth();
        Duration tenthCpu = Duration.ofNanos(most(load -> load.cpuNanos));
        return new Figures(members, join, entries, datagrams, idleCpu, answerBytes, failover, longestStep, tenthCpu);
    }

    private void growLog() {
        for (int entry = 0; entry < 10 * BUSY.toSeconds(); entry++) {
            world.raft.append(List.of(new Command.LabelMember(
                    cluster.machine(0).node, new TreeMap<>(Map.of("entry", String.valueOf(entry))))));
            world.time.pass(Duration.ofMillis(100));
        }
    }

    private Duration longestFailover() {
        List<Duration> failovers = new ArrayList<>();
        for (int trial = 0; trial < FAILOVERS; trial++) {
            until(() -> !leads(holder()));
            long before = holderRenewals;
            until(() -> holderRenewals > before);
            SimulatedMachine holder = holder();
            holder.kill();
            failovers.add(until(() -> cluster.servesWithout(holder.number)));
            holder.start(cluster.state().voters().orElseThrow());
            cluster.awaitRest();
        }
        return failovers.stream().max(Duration::compareTo).orElseThrow();
    }

    private void loseATenth() {
        int members = world.machines().size();
        List<SimulatedMachine> lost = world.machines().stream()
                .filter(machine -> !leads(machine))
                .toList()
                .reversed()
                .subList(0, Math.ceilDiv(members, 10));
        lost.forEach(SimulatedMachine::kill);
        until(() -> openSessions() == members - lost.size());
    }

    private Optional<Message.InCluster> countRenewal(Message.InCluster message) {
        if (message instanceof Message.Renew renew && !renew.holding().isEmpty()) {
            holderRenewals++;
        }
        return Optional.of(message);
    }

    private Optional<byte[]> answer(byte[] question) {
        return world.machines().stream()
                .filter(LargeCluster::leads)
                .findFirst()
                .map(SimulatedMachine::life)
                .map(leader -> leader.answer(question));
    }

    private static boolean leads(SimulatedMachine machine) {
        SimulatedLife life = machine.life();
        return life != null && life.replica().leadership().leading();
    }

    private SimulatedMachine holder() {
        return world.machines().stream()
                .filter(machine -> cluster.state().isHolder(machine.node))
                .findFirst()
                .orElseThrow();
    }

    private long openSessions() {
        return cluster.state().members().values().stream().filter(Member::open).count();
    }

    private Duration until(BooleanSupplier condition) {
        long began = world.time.now();
        if (!cluster.await(condition, Duration.ofMillis(1))) {
            throw new AssertionError("not in time\n" + cluster.story());
        }
        return Duration.ofNanos(world.time.now() - began);
    }

    private void resetLoads() {
        world.machines().forEach(machine -> {
            machine.load = new MachineLoad();
            machine.measuresCpu = cluster.state().isVoter(machine.node);
        });
    }

    private long most(ToLongFunction<MachineLoad> figure) {
        return world.machines().stream()
                .mapToLong(machine -> figure.applyAsLong(machine.load))
                .max()
                .orElseThrow();
    }
}
