package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.finding.Outage;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.api.MembershipState;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * An administrator stops, starts, drains, resets, edits and recovers in any order, while machines crash and the network
 * splits. Several times the storm pauses, with machines still down:
 *
 * <ul>
 *   <li>If a majority of the machines runs and is connected, and nothing but stops, crashes and partitions has happened to
 *       the cluster, it must serve the VIP and accept a change by itself.
 *   <li>Otherwise the network heals. Then the cluster works, or a status gives advice. The advice must be accepted, and must restore the service.
 * </ul>
 *
 * <p>No address may ever be on two machines. With all machines back, the votes must return. {@link AdministratorChecks}
 * judges changes, grants and the status.
 */
final class AdministratorStorm {
    private static final int ROUNDS = 3;

    /** What a series of storms has to contain, or it would prove less than it says. */
    enum Event {
        MAJORITY_SERVED,
        SERVED_IN_PARTITION,
        VOTERS_SHRANK,
        ADVISED_TO_RECOVER,
        STALLED,
        RECOVERED,
        REJOINED,
        RESET,
        FOUNDED_ANEW
    }

    private final Set<Event> events = EnumSet.noneOf(Event.class);
    private final AdministeredCluster cluster;
    private final SingleHolderSimulation world;
    private final Chance chance;
    private final List<SimulatedMachine> machines;
    private final List<Consumer<SimulatedMachine>> steps = List.of(
            this::stop,
            this::stop,
            this::crash,
            this::start,
            this::start,
            this::drain,
            this::edit,
            this::patch,
            this::patchTwice,
            this::partition,
            this::partition,
            this::stopAndCrash,
            this::interruptHandOver,
            this::shutDown,
            this::reset,
            this::tryRecovery);
    private final Set<SimulatedMachine> drained = new LinkedHashSet<>();

    /** Whether the rules promise that any majority of the machines serves. */
    private boolean majorityIsEnough;

    AdministratorStorm(long seed, AdministratorSabotage sabotage) {
        cluster = new AdministeredCluster(seed, sabotage);
        world = cluster.world;
        chance = world.chance;
        machines = world.machines();
    }

    Set<Event> run() {
        cluster.found(machines.getFirst());
        mendAll();
        for (int round = 1; round <= ROUNDS; round++) {
            chance.storm(true);
            for (int left = 1 + chance.below(5); left > 0 && chance.storms(); left--) {
                any(steps).accept(any(machines));
                passSomeTime();
            }
            pause();
            if (round == ROUNDS || chance.below(2) == 0) {
                mendAll();
            }
        }
        return events;
    }

    // The steps of a storm.

    private void stop(SimulatedMachine machine) {
        world.tell("stop " + machine);
        majorityIsEnough &= !drained.contains(machine);
        machine.terminate();
    }

    private void crash(SimulatedMachine machine) {
        world.tell("crash " + machine);
        machine.kill();
    }

    private void start(SimulatedMachine machine) {
        cluster.start(machine);
    }

    private void drain(SimulatedMachine machine) {
        world.tell("drain " + machine);
        drained.add(machine);
        // Its agent may be stopping already.
        majorityIsEnough &= !machine.stops();
        anyNode().ifPresent(node -> cluster.await(node.propose(new Command.DrainMember(machine.node, true))));
    }

    private void edit(SimulatedMachine machine) {
        var unused = cluster.node(machine).map(cluster::edit);
    }

    private void patch(SimulatedMachine machine) {
        cluster.node(machine).ifPresent(cluster::patch);
    }

    /** The second patch goes through a machine that has missed the first. */
    private void patchTwice(SimulatedMachine lagging) {
        cluster.partition(Set.of(lagging));
        anyNode().ifPresent(cluster::patch);
        passSomeTime();
        cluster.partition(Set.of());
        patch(lagging);
    }

    private void partition(SimulatedMachine machine) {
        cluster.partition(Set.copyOf(List.of(machine, any(machines))));
    }

    private void stopAndCrash(SimulatedMachine machine) {
        int last = cluster.lastIndex() + chance.below(12);
        stop(machine);
        cluster.await(
                () -> !machine.runs() || cluster.lastIndex() > last,
                Duration.ofMillis(5),
                AdministeredCluster.PATIENCE);
        crash(machine);
    }

    private void interruptHandOver(SimulatedMachine machine) {
        SimulatedMachine other = any(machines);
        stop(other);
        awaitEnd(other);
        drain(machine);
        stopAndCrash(machine);
        start(other);
    }

    /** One machine after the other goes off, and all but the last come back. */
    private void shutDown(SimulatedMachine last) {
        List<SimulatedMachine> others =
                machines.stream().filter(machine -> machine != last).toList();
        for (SimulatedMachine machine : others) {
            stop(machine);
            passSomeTime();
        }
        stop(last);
        machines.forEach(this::awaitEnd);
        others.forEach(this::start);
    }

    /** But one voter keeps its disk. */
    private void reset(SimulatedMachine machine) {
        if (machines.stream()
                .anyMatch(other -> other != machine && cluster.state().isVoter(other.node))) {
            majorityIsEnough = false;
            events.add(Event.RESET);
            cluster.reset(machine);
            start(machine);
        }
    }

    /** Without advice, and perhaps without need. */
    private void tryRecovery(SimulatedMachine machine) {
        endStorm();
        heal();
        cluster.node(machine).ifPresent(this::recover);
    }

    // The pause.

    private void endStorm() {
        chance.storm(false);
        machines.forEach(SimulatedMachine::resume);
        // A crash may be under way.
        world.time.pass(AdministeredCluster.LOOK);
        machines.stream().filter(SimulatedMachine::stops).forEach(this::awaitEnd);
    }

    private void pause() {
        endStorm();
        world.tell("pause with " + machines);
        if (cluster.state().voters().orElseThrow().members().size() < world.plan.voters()) {
            events.add(Event.VOTERS_SHRANK);
        }
        for (boolean cutOff : List.of(true, false)) {
            Predicate<SimulatedMachine> side = machine -> cluster.isCutOff(machine) == cutOff;
            if (!machines.stream().allMatch(side) && isEnough(side)) {
                cluster.expect(
                        "the side with a majority of the machines serves and accepts a change", () -> works(side));
                events.add(Event.SERVED_IN_PARTITION);
            }
        }
        heal();
        if (isEnough(any -> true)) {
            cluster.expect("a majority of the machines serves and accepts a change", this::works);
            events.add(Event.MAJORITY_SERVED);
        } else {
            restoreService();
        }
    }

    private boolean isEnough(Predicate<SimulatedMachine> side) {
        return majorityIsEnough
                && machines.stream().filter(side).filter(SimulatedMachine::runs).count() > machines.size() / 2;
    }

    /** A recovery demands that no machine runs and is unreachable. */
    private void heal() {
        cluster.partition(Set.of());
    }

    private boolean works() {
        return works(any -> true);
    }

    /** If all running members are drained, the status advises to undrain one. */
    private boolean works(Predicate<SimulatedMachine> side) {
        List<SimulatedNode> members = cluster.nodes().stream()
                .filter(node -> side.test(node.machine))
                .filter(node -> cluster.state()
                        .member(node.self)
                        .filter(member -> !member.leaving())
                        .isPresent())
                .toList();
        if (!members.isEmpty()
                && members.stream()
                        .allMatch(node ->
                                cluster.state().member(node.self).orElseThrow().drained())) {
            var unused = members.getFirst().propose(new Command.DrainMember(members.getFirst().self, false));
        }
        return cluster.works();
    }

    private void restoreService() {
        // A node that has not heard of its admission names the machines that it asks, and the administrator starts
        // them.
        if (cluster.nodes().stream()
                .noneMatch(node -> node.machine.disk.membership.isPresent()
                        && cluster.state().member(node.self).isPresent())) {
            machines.forEach(this::start);
        }
        cluster.expect("the cluster works, or a status gives advice", () -> {
            followSimpleAdvice();
            return works() || lastingAdvice().isPresent();
        });
        Optional<SimulatedNode> advising = lastingAdvice();
        if (advising.isEmpty() || cluster.works()) {
            return;
        }
        SimulatedNode node = advising.get();
        Outage.Kind kind = node.lifecycle().outage().orElseThrow().kind();
        events.add(kind == Outage.Kind.STALLED ? Event.STALLED : Event.ADVISED_TO_RECOVER);
        boolean someAreOff = !machines.stream().allMatch(SimulatedMachine::runs);
        int choice = someAreOff ? chance.below(5) : 2;
        if (choice < 2) {
            world.tell("advice: start the other machines");
            machines.forEach(this::start);
            restoreService();
        } else if (choice == 4) {
            foundAnew(node.machine);
        } else if (!recover(node)) {
            throw cluster.failure("the advice of " + node.machine + " to recover was refused");
        }
    }

    /** A node whose status recommends a recovery, and still does after the machines that are starting have answered. */
    private Optional<SimulatedNode> lastingAdvice() {
        Optional<SimulatedNode> advising = cluster.nodes().stream()
                .filter(AdministratorStorm::advisesRecovery)
                .findFirst();
        advising.ifPresent(node -> world.time.pass(Duration.ofSeconds(4)));
        return advising.filter(node -> node.machine.life() == node && advisesRecovery(node));
    }

    private static boolean advisesRecovery(SimulatedNode node) {
        return node.lifecycle().outage().filter(Outage::allowsRecovery).isPresent();
    }

    /** Returns whether the agent accepted it. The lost machines return while the founder runs, as the manual demands. */
    private boolean recover(SimulatedNode node) {
        world.tell("recover on " + node.machine);
        boolean knowsVip = cluster.knowsVip(node.machine);
        if (!cluster.recover(node)) {
            return false;
        }
        majorityIsEnough = false;
        events.add(Event.RECOVERED);
        crashSometimes(node.machine);
        if (!knowsVip) {
            // The command has warned that this node has no definitions.
            cluster.expect(
                    "a backup is applied",
                    () -> cluster.node(node.machine)
                            .filter(cluster::applyBackup)
                            .isPresent());
        }
        cluster.expect("the recovered cluster works", cluster::works);
        mendAll();
        return true;
    }

    /** Against the advice: the running machines are reset and made a new cluster. Then the others boot, with the old one. */
    private void foundAnew(SimulatedMachine founder) {
        world.tell("found anew on " + founder);
        events.add(Event.FOUNDED_ANEW);
        List<SimulatedMachine> lost =
                machines.stream().filter(machine -> !machine.runs()).toList();
        List<SimulatedMachine> others = machines.stream()
                .filter(machine -> machine.runs() && machine != founder)
                .toList();
        others.forEach(cluster::reset);
        cluster.reset(founder);
        // A process takes longer to start than the last datagrams of the old cluster take to arrive.
        world.time.pass(Duration.ofMillis(200));
        cluster.found(founder);
        others.forEach(this::start);
        cluster.expect("the new cluster works", cluster::works);
        lost.forEach(this::start);
        world.time.pass(Duration.ofSeconds(8));
        lost.forEach(cluster::reset);
        mendAll();
    }

    /** Rejoins the nodes whose cluster was replaced, and resets those that were removed. */
    private void followSimpleAdvice() {
        for (SimulatedNode node : cluster.nodes()) {
            if (node.machine.life() != node || node.lifecycle().state() != MembershipState.REMOVED) {
                continue;
            }
            if (node.lifecycle().recovery().protocol().replacedBy().isEmpty()) {
                cluster.reset(node.machine);
                start(node.machine);
            } else if (cluster.rejoin(node)) {
                events.add(Event.REJOINED);
                crashSometimes(node.machine);
            }
        }
    }

    private void crashSometimes(SimulatedMachine machine) {
        if (chance.below(3) == 0) {
            world.time.pass(Duration.ofMillis(chance.below(3_000)));
            crash(machine);
            start(machine);
        }
    }

    private void mendAll() {
        world.tell("all machines start");
        machines.forEach(this::start);
        cluster.expect("all machines are members, and the votes have returned", () -> {
            followSimpleAdvice();
            return cluster.isWhole();
        });
        for (SimulatedMachine machine : machines) {
            cluster.expect(
                    "an undrain is accepted",
                    () -> cluster.state()
                                    .member(machine.node)
                                    .filter(Member::drained)
                                    .isEmpty()
                            || cluster.await(anyNode()
                                            .orElseThrow()
                                            .propose(new Command.DrainMember(machine.node, false)))
                                    .orElse(false));
        }
        cluster.expect("the whole cluster works", () -> cluster.works() && cluster.isWhole());
        cluster.checkAcknowledgedChanges();
        drained.clear();
        majorityIsEnough = true;
    }

    private void awaitEnd(SimulatedMachine machine) {
        cluster.expect("a stopping agent ends", () -> !machine.runs());
    }

    private void passSomeTime() {
        world.time.pass(Duration.ofMillis(chance.below(any(List.of(10, 500, 3_000, 3_000, 13_000)))));
    }

    private Optional<SimulatedNode> anyNode() {
        return Optional.of(cluster.nodes()).filter(nodes -> !nodes.isEmpty()).map(this::any);
    }

    private <T> T any(List<T> some) {
        return some.get(chance.below(some.size()));
    }
}
