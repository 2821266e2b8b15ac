package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.lifecycle.NodeSettings;
import dev.quorumvip.agent.quorum.lifecycle.NodeStart;
import dev.quorumvip.agent.quorum.recovery.MemberSurvey;
import dev.quorumvip.agent.quorum.recovery.RecoveryProtocol;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Machines that run {@link SimulatedNode}s, and the commands that an administrator has for them. */
final class AdministeredCluster {
    private static final List<Integer> SIZES = List.of(2, 3, 3, 3, 3, 4, 5);

    /** Longer than an agent takes to answer a request. */
    private static final Duration REQUEST = Duration.ofSeconds(5);

    final SingleHolderSimulation world;
    final AdministratorSabotage sabotage;
    final Map<UUID, SimulatedGroup> groups = new HashMap<>();

    private final VipAddress vip;
    private final Set<String> acknowledged = new TreeSet<>();
    private final Set<String> named = new TreeSet<>();
    private @Nullable SimulatedMachine founder;

    /** The cluster that the administrator has founded or recovered last; empty until the founder has chosen its id. */
    private Optional<UUID> current = Optional.empty();

    private int edits;

    AdministeredCluster(long seed, AdministratorSabotage sabotage) {
        this.sabotage = sabotage;
        world = new SingleHolderSimulation(seed, Sabotage.NONE, AdministeredCluster::plan);
        world.administered = true;
        world.drainOnStop = sabotage == AdministratorSabotage.STOP_COUNTS_AS_DRAIN;
        vip = world.wishes.addresses().getFirst();
        world.machines().forEach(machine -> world.time.every(SingleHolderSimulation.TICK, machine::tick));
    }

    private static StormPlan plan(RandomGenerator random) {
        StormPlan.Machine machine = new StormPlan.Machine(FailoverProfile.BALANCED.timing(), true, 1, "a");
        return new StormPlan(
                Collections.nCopies(SIZES.get(random.nextInt(SIZES.size())), machine),
                1,
                true,
                false,
                Duration.ofSeconds(1),
                1_000,
                100_000,
                false,
                new StormPlan.Wire(2, 1, 0, 5));
    }

    /** Starts a machine with an empty data directory as the first of a new cluster. */
    void found(SimulatedMachine machine) {
        founder = machine;
        start(machine);
        BooleanSupplier founded = () -> machine.disk
                .membership
                .filter(own -> groups.containsKey(own.clusterId()))
                .isPresent();
        if (!await(founded, Duration.ofMillis(1), Duration.ofMinutes(1))) {
            throw failure(machine + " founds no cluster");
        }
        current = machine.disk.membership.map(Membership::clusterId);
        founder = null;
        world.time.passUntil(() -> state().vip("web").isPresent());
    }

    /** Starts the agent, unless it runs. If it refuses to start, the administrator resets it. */
    void start(SimulatedMachine machine) {
        if (machine.runs()) {
            return;
        }
        SimulatedDirectory directory = new SimulatedDirectory(this, machine);
        if (directory.stored().needsReset()) {
            reset(machine);
        }
        NodeStart.prepare(directory, machine.address, directory.stored().whyOver(false));
        List<ClusterAddress> join = world.machines().stream()
                .filter(other -> other != machine && machine != founder)
                .map(other -> other.address)
                .toList();
        NodeSettings settings = new NodeSettings(
                "n" + machine.number, false, List.of(), join, new TreeMap<>(Map.of("web", VipDefinition.of(vip))));
        world.tell("start " + machine);
        SimulatedNode node = new SimulatedNode(this, machine);
        machine.start(node, () -> node.begin(settings));
    }

    /** {@code quorumvip reset}, which names the definitions that it discards. */
    void reset(SimulatedMachine machine) {
        world.tell("reset " + machine);
        machine.kill();
        SimulatedDirectory directory = new SimulatedDirectory(this, machine);
        directory.saveFormerVips();
        directory.replaceNode();
        machine.disk.recovery = Optional.empty();
    }

    /** {@code quorumvip recover}, by an administrator who cancels it if a machine runs and does not answer. */
    boolean recover(SimulatedNode node) {
        RecoveryProtocol protocol = node.lifecycle().recovery().protocol();
        Optional<MemberSurvey> survey = protocol.target().flatMap(target -> await(node.ask(protocol::survey)));
        UUID successor = node.newClusterId();
        boolean accepted = survey.isPresent()
                && restartsAfter(
                        node,
                        () -> protocol.recover(
                                survey.get(),
                                definitionsOf(node, survey.get()),
                                successor,
                                world.time.now() / 1_000_000));
        if (accepted) {
            current = Optional.of(successor);
        }
        return accepted;
    }

    /** {@code quorumvip recover --rejoin}. */
    boolean rejoin(SimulatedNode node) {
        RecoveryProtocol protocol = node.lifecycle().recovery().protocol();
        Optional<MemberSurvey> survey = await(node.ask(protocol::survey));
        return survey.isPresent()
                && restartsAfter(node, () -> protocol.rejoin(survey.get(), definitionsOf(node, survey.get())));
    }

    private boolean restartsAfter(SimulatedNode node, Supplier<Optional<RecoveryProtocol.Refusal>> request) {
        return await(node.ask(() -> {
                    Optional<RecoveryProtocol.Refusal> refusal = request.get();
                    if (refusal.isPresent()) {
                        world.tell("refused: " + refusal.get());
                        return CompletableFuture.completedFuture(false);
                    }
                    node.lifecycle().recovery().restartOnceWritten();
                    return node.lifecycle().recovery().protocol().onDisk().thenApply(written -> true);
                }))
                .orElse(false);
    }

    private SavedDefinitions definitionsOf(SimulatedNode node, MemberSurvey survey) {
        return definitionsOn(node.machine).orElseGet(() -> SavedDefinitions.none(survey.clusterId()));
    }

    Optional<SavedDefinitions> definitionsOn(SimulatedMachine machine) {
        return machine.disk.membership.flatMap(own -> SavedDefinitions.newest(
                own.clusterId(),
                machine.node,
                machine.disk
                        .log
                        .filter(log -> log.incarnation == own.raftIncarnation() && groups.containsKey(log.clusterId))
                        .map(log -> new Applied(
                                log.index,
                                Objects.requireNonNull(groups.get(log.clusterId))
                                        .log
                                        .at(log.index))),
                machine.disk.copy));
    }

    boolean knowsVip(SimulatedMachine machine) {
        return definitionsOn(machine)
                .filter(saved ->
                        saved.vips().stream().anyMatch(each -> each.name().equals("web")))
                .isPresent();
    }

    boolean applyBackup(SimulatedNode node) {
        return await(node.propose(new Command.SetVip("web", VipDefinition.of(vip))))
                .orElse(false);
    }

    void name(Optional<SavedDefinitions> discarded) {
        discarded.ifPresent(saved -> saved.vips().forEach(each -> named.add(each.name())));
    }

    /** Defines another VIP, which stays paused. Completes with whether that was acknowledged. */
    CompletableFuture<Boolean> edit(SimulatedNode node) {
        String name = "edit" + ++edits;
        VipDefinition definition = VipDefinition.of(
                        VipAddress.parse("10.1." + edits / 200 + "." + (1 + edits % 200) + "/16"))
                .paused(true);
        return node.propose(new Command.SetVip(name, definition))
                .thenApply(accepted -> accepted && acknowledged.add(name));
    }

    void checkAcknowledgedChanges() {
        acknowledged.removeIf(name -> state().vip(name).isEmpty() && named.contains(name));
        named.clear();
        if (!state().vips().keySet().containsAll(acknowledged)) {
            throw failure("not all of " + acknowledged + " are among "
                    + state().vips().keySet());
        }
    }

    /** Whether the VIP is served, and a change is accepted. */
    boolean works() {
        return nodes().stream()
                .filter(node -> state().isHolder(node.self) && node.machine.kernel.serves(vip.ip()))
                .findFirst()
                .flatMap(holder -> await(edit(holder)))
                .orElse(false);
    }

    /** Whether the machines are the members, and as many vote as can. */
    boolean isWhole() {
        ClusterState state = state();
        return state.members().size() == world.machines().size()
                && world.machines().stream()
                        .allMatch(machine -> machine.runs()
                                && state.member(machine.node)
                                        .filter(Member::open)
                                        .isPresent())
                && state.settling().isEmpty()
                && state.voters().orElseThrow().members().size() == world.plan.voters()
                && group().orElseThrow().membersAt(lastIndex()).size() == world.plan.voters();
    }

    ClusterState state() {
        return group().map(group -> group.log.newest()).orElseGet(ClusterState::unfounded);
    }

    int lastIndex() {
        return group().map(group -> group.log.lastIndex()).orElse(0);
    }

    private Optional<SimulatedGroup> group() {
        return current.map(groups::get);
    }

    Optional<SimulatedNode> node(SimulatedMachine machine) {
        return Optional.ofNullable((SimulatedNode) machine.life()).filter(SimulatedNode::hasBegun);
    }

    List<SimulatedNode> nodes() {
        return world.machines().stream()
                .flatMap(machine -> node(machine).stream())
                .toList();
    }

    /** The answer to a request; empty if none comes. */
    <T> Optional<T> await(CompletableFuture<T> answer) {
        return await(answer::isDone, Duration.ofMillis(10), REQUEST) ? Optional.of(answer.join()) : Optional.empty();
    }

    boolean await(BooleanSupplier condition, Duration step, Duration limit) {
        long end = world.time.now() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (world.time.now() > end) {
                return false;
            }
            world.time.pass(step);
        }
        return true;
    }

    NotInPlaceError failure(String what) {
        List<String> statuses = nodes().stream()
                .map(node -> node.machine + " " + node.lifecycle().state() + " "
                        + node.lifecycle().outage())
                .toList();
        return new NotInPlaceError(what + "\n" + String.join("\n", statuses) + "\n" + state().voters() + "\n"
                + String.join("\n", world.story()));
    }
}
