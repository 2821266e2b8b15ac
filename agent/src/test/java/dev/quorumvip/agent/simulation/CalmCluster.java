package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.definition.Preemption;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.NoneHealthyPolicy;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.status.ClusterStatusReport;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.agent.status.VipFindings;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.Finding;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A simulated cluster with one VIP, to which only that happens which a test asks for. Machines are numbered from 0, the founder. */
final class CalmCluster {
    /** Longer than a lost voter is waited for, and two changes of voters. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Duration STEP = Duration.ofMillis(100);

    final SingleHolderSimulation world;
    private final InetAddress vip;

    /** @param mail what becomes of each message; empty if it is lost */
    CalmCluster(int machines, FailoverProfile profile, Function<Message.InCluster, Optional<Message.InCluster>> mail) {
        this(machines, profile, mail, Sabotage.NONE);
    }

    CalmCluster(
            int machines,
            FailoverProfile profile,
            Function<Message.InCluster, Optional<Message.InCluster>> mail,
            Sabotage sabotage) {
        StormPlan plan = new StormPlan(
                Collections.nCopies(machines, new StormPlan.Machine(profile.timing(), true, 1, "a")),
                1,
                true,
                false,
                Duration.ofSeconds(1),
                1,
                1,
                false,
                new StormPlan.Wire(0, 0, 0, 0));
        world = new SingleHolderSimulation(1, sabotage, random -> plan);
        world.network.filter(mail);
        world.raft.requireMajority();
        world.raft.requireLinks((from, to) -> world.network.passesTcp(machineOf(from), machineOf(to)));
        world.raft.requireDisks(node -> machineOf(node).medium.state().isWritable());
        world.found();
        vip = state().vip(VipWishes.name(0))
                .orElseThrow()
                .definition()
                .addresses()
                .getFirst()
                .ip();
        world.machines().forEach(machine -> world.time.every(SingleHolderSimulation.TICK, machine::tick));
        world.raft.start();
    }

    ClusterState state() {
        return world.raft.log.newest();
    }

    SimulatedMachine machine(int number) {
        return world.machines().get(number);
    }

    private SimulatedMachine machineOf(NodeId node) {
        return world.machines().stream()
                .filter(machine -> machine.node.equals(node))
                .findFirst()
                .orElseThrow();
    }

    String name(int number) {
        return state().member(machine(number).node).orElseThrow().name();
    }

    /** The machine to which the log has assigned the VIP. */
    int holder() {
        return machineOf(state().vip(VipWishes.name(0)).orElseThrow().holder().orElseThrow()).number;
    }

    /** Redefines the VIP, so that this machine preempts. */
    void prefer(int number, List<HealthCheck> checks) {
        VipDefinition definition = state().vip(VipWishes.name(0))
                .orElseThrow()
                .definition()
                .placed(new TreeMap<>(), new TreeMap<>(Map.of(name(number), 150)), new Preemption.Always())
                .checked(checks, NoneHealthyPolicy.RELEASE);
        world.raft.append(List.of(new Command.SetVip(VipWishes.name(0), definition)));
    }

    boolean clientReaches() {
        return world.segment.clientReaches(vip);
    }

    /** The cluster as each voter's status shows it. */
    List<View> views() {
        List<View> views = new ArrayList<>();
        for (SimulatedMachine machine : world.machines()) {
            SimulatedLife life = machine.life();
            if (life != null) {
                ClusterStatusReport report = life.report(life.replica());
                life.member()
                        .filter(report::canAnswer)
                        .ifPresent(member -> views.add(report.view(member, machine.clock())));
            }
        }
        return views;
    }

    /** The codes of the findings about VIPs. */
    static List<String> findings(View view) {
        return VipFindings.of(view.vips(), view.members(), Set.of()).stream()
                .map(Finding::code)
                .toList();
    }

    /** Starts the machines from {@code first} to {@code last}. */
    void join(int first, int last) {
        IntStream.rangeClosed(first, last).forEach(number -> world.join(machine(number)));
    }

    /** Starts the first machines, and waits until the founder serves and nothing changes any more. */
    void form(int machines) {
        join(0, 0);
        world.time.passUntil(() -> state().isHolder(machine(0).node));
        join(1, machines - 1);
        awaitRest();
    }

    void drain(int number) {
        world.raft.append(List.of(new Command.DrainMember(machine(number).node, true)));
    }

    /** Replaces the labels of these machines with one label. */
    void label(String name, String value, int... numbers) {
        for (int number : numbers) {
            world.raft.append(
                    List.of(new Command.LabelMember(machine(number).node, new TreeMap<>(Map.of(name, value)))));
        }
    }

    /** The numbers of the machines that vote. */
    Set<Integer> voters() {
        return state().voters().orElseThrow().members().keySet().stream()
                .map(node -> machineOf(node).number)
                .collect(Collectors.toSet());
    }

    /** Stops the agent, and waits until it has ended. */
    void stop(int number) {
        machine(number).terminate();
        world.time.passUntil(() -> !machine(number).runs());
    }

    void remove(int number) {
        world.raft.append(List.of(new Command.StartRemoval(machine(number).node)));
    }

    /** The machine goes on running, and reaches nobody. */
    void cutOff(int number) {
        world.network.split(Set.of(machine(number)), SimulatedNetwork.Split.BOTH_WAYS, Duration.ofDays(1));
        Optional.ofNullable(machine(number).life()).ifPresent(life -> world.raft.leave(life.replica()));
    }

    /** What the voters say whose replicas are up to date. */
    List<FailureTolerance> statements() {
        return world.machines().stream()
                .flatMap(machine -> Optional.ofNullable(machine.life()).stream())
                .filter(life -> life.replica().index() == world.raft.log.lastIndex())
                .flatMap(life -> life.failureTolerance().stream())
                .toList();
    }

    void awaitRest() {
        world.time.pass(Duration.ofSeconds(1));
        boolean rests = await(() -> !statements().isEmpty()
                && statements().stream().noneMatch(FailureTolerance::changing)
                && servesWithout());
        if (!rests) {
            throw new AssertionError("no rest\n" + story());
        }
    }

    /** Whether the VIP is soon served by another machine than these, and stays so for longer than a lease. */
    boolean comesToServeWithout(int... lost) {
        return await(() -> {
            if (!servesWithout(lost)) {
                return false;
            }
            world.time.pass(world.plan.longestPromise().multipliedBy(2));
            return servesWithout(lost);
        });
    }

    boolean servesWithout(int... lost) {
        return world.machines().stream()
                .filter(machine -> IntStream.of(lost).noneMatch(number -> number == machine.number))
                .anyMatch(machine -> machine.kernel.serves(vip));
    }

    boolean await(BooleanSupplier condition) {
        return await(condition, STEP);
    }

    boolean await(BooleanSupplier condition, Duration step) {
        long end = world.time.now() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (world.time.now() > end) {
                return false;
            }
            world.time.pass(step);
        }
        return true;
    }

    String story() {
        return world.machines() + "\n" + String.join("\n", world.story());
    }
}
