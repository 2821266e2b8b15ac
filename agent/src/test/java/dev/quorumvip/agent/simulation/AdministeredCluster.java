package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.finding.Denial;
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
import dev.quorumvip.agent.status.KernelSettings;
import dev.quorumvip.agent.status.NodeSetup;
import dev.quorumvip.api.HealthReport;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Machines that run {@link SimulatedNode}s, and the commands that an administrator has for them. */
final class AdministeredCluster {
    static final Duration PATIENCE = Duration.ofSeconds(60);
    static final Duration LOOK = Duration.ofMillis(200);

    private static final List<Integer> SIZES = List.of(2, 3, 3, 3, 3, 4, 5);

    /** Longer than an agent takes to answer a request. */
    private static final Duration REQUEST = Duration.ofSeconds(5);

    private static final Instant TODAY = Instant.parse("2030-01-01T00:00:00Z");

    final SingleHolderSimulation world;
    final AdministratorSabotage sabotage;
    final Map<UUID, SimulatedGroup> groups = new HashMap<>();
    final AdministratorChecks checks = new AdministratorChecks(this);
    final SimulatedSecrets secrets = new SimulatedSecrets(this);

    /** The configuration of agents that start from now on, as their status sees it. */
    Function<SimulatedMachine, NodeSetup> setups = AdministeredCluster::faultlessSetup;

    /** Changes the settings of agents that start from now on. */
    BiFunction<SimulatedMachine, NodeSettings, NodeSettings> settings = (machine, usual) -> usual;

    /** Addresses for which a host outside the cluster answers. */
    final Set<InetAddress> strangers = new HashSet<>();

    /** Only surveys notice these two faults. A test also cuts the machines off. */
    final Set<SimulatedMachine> withOtherSecret = new HashSet<>();

    final Set<SimulatedMachine> withoutAddress = new HashSet<>();

    /** Until they start a Raft peer, their data directories look as if a release of feature level 4 had written them. */
    final Set<SimulatedMachine> withOlderData = new HashSet<>();

    /** Large packets do not reach them: they get no log entries and no views, but all datagrams. */
    final Set<SimulatedMachine> behindSmallMtu = new HashSet<>();

    RollbackRules rollbackRules = RollbackRules.ALL;

    private final VipAddress vip;
    private Set<SimulatedMachine> cutOff = Set.of();
    private @Nullable SimulatedMachine founder;

    /** The cluster that the administrator has founded or recovered last; empty until the founder has chosen its id. */
    private Optional<UUID> current = Optional.empty();

    private int edits;

    AdministeredCluster(long seed, AdministratorSabotage sabotage) {
        this(seed, sabotage, random -> plan(SIZES.get(random.nextInt(SIZES.size()))));
    }

    private AdministeredCluster(long seed, AdministratorSabotage sabotage, Function<RandomGenerator, StormPlan> plans) {
        this.sabotage = sabotage;
        world = new SingleHolderSimulation(seed, Sabotage.NONE, plans);
        world.administered = true;
        world.network.seals = secrets;
        world.drainOnStop = sabotage == AdministratorSabotage.STOP_COUNTS_AS_DRAIN;
        vip = world.wishes.addresses().getFirst();
        world.machines().forEach(machine -> world.time.every(SingleHolderSimulation.TICK, machine::tick));
        world.time.every(Duration.ofMillis(500), checks::checkStatus);
    }

    /** So many machines, on which no agent runs yet. Nothing happens to them unless the test asks for it. */
    static AdministeredCluster of(int machines) {
        return of(machines, 1);
    }

    /** Like {@link #of(int)}, with other random delays. */
    static AdministeredCluster of(int machines, long seed) {
        return new AdministeredCluster(seed, AdministratorSabotage.NONE, random -> plan(machines));
    }

    /** Starts all machines, and waits until they serve the VIP {@code web} and as many vote as can. */
    AdministeredCluster form() {
        found(world.machines().getFirst());
        world.machines().forEach(this::start);
        expect("the cluster is formed", () -> isWhole() && works());
        return this;
    }

    private static NodeSetup faultlessSetup(SimulatedMachine machine) {
        String name = "n" + machine.number;
        return new NodeSetup(
                name,
                TODAY,
                FailoverProfile.BALANCED,
                false,
                () -> new CheckPolicy(name, AllowedCommands.NONE, false),
                () -> new HealthReport(List.of()),
                (vip, check) -> false,
                List::of,
                new KernelSettings(Path.of("/no-sysctls"), Map::of),
                Runnable::run);
    }

    private static StormPlan plan(int machines) {
        StormPlan.Machine machine = new StormPlan.Machine(FailoverProfile.BALANCED.timing(), true, 1, "a");
        return new StormPlan(
                Collections.nCopies(machines, machine),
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
        checks.foundedAnew();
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
        List<ClusterAddress> join = world.machines().stream()
                .filter(other -> other != machine && machine != founder)
                .map(other -> other.address)
                .toList();
        NodeSettings configured = settings.apply(
                machine,
                new NodeSettings(
                        "n" + machine.number,
                        false,
                        List.of(),
                        join,
                        new TreeMap<>(Map.of("web", VipDefinition.of(vip)))));
        NodeStart.prepare(directory, machine.address, directory.stored().whyOver(configured.awaitFounding()));
        world.tell("start " + machine);
        SimulatedNode node = new SimulatedNode(this, machine);
        machine.start(node, () -> node.begin(configured));
    }

    /** {@code quorumvip reset}, which names the definitions that it discards. */
    void reset(SimulatedMachine machine) {
        world.tell("reset " + machine);
        machine.kill();
        SimulatedDirectory directory = new SimulatedDirectory(this, machine);
        directory.saveFormerVips();
        directory.replaceNode();
        machine.disk.recovery = Optional.empty();
        machine.disk.rollback = Optional.empty();
    }

    /** Takes a snapshot of the machine's disk. Running the result cuts the power, and returns the disk to the snapshot. */
    Runnable snapshot(SimulatedMachine machine) {
        world.tell("snapshot of " + machine);
        NodeId node = machine.node;
        SimulatedDisk.Contents snapshot = machine.disk.snapshot();
        return () -> {
            world.tell("roll back " + machine);
            machine.kill();
            machine.node = node;
            machine.disk = snapshot;
            snapshot.log.ifPresent(log -> {
                SimulatedGroup group = Objects.requireNonNull(groups.get(log.clusterId));
                // A peer that was or is alone in its group gets the missing entries from nobody.
                if (IntStream.of(log.index, group.log.lastIndex())
                        .anyMatch(index -> group.membersAt(index).keySet().equals(Set.of(node)))) {
                    log.branch = Optional.of(new SimulatedGroup(group, log.index));
                }
            });
        };
    }

    /** Follows the cluster that this machine is in, which a recovery without an administrator may have founded. */
    void follow(SimulatedMachine machine) {
        current = machine.disk.membership.map(Membership::clusterId).or(() -> current);
    }

    /** {@code quorumvip recover}, by an administrator who cancels it if a machine runs and does not answer. */
    boolean recover(SimulatedNode node) {
        RecoveryProtocol protocol = node.lifecycle().recovery().protocol();
        Optional<MemberSurvey> survey = protocol.target().flatMap(target -> await(node.ask(protocol::survey)));
        UUID successor = node.newClusterId();
        return survey.isPresent()
                && restartsAfter(node, () -> {
                    SavedDefinitions own = definitionsOf(node, survey.get());
                    Optional<Denial> refusal = protocol.recover(
                            survey.get(),
                            own,
                            successor,
                            TODAY.plusNanos(world.time.now()).toEpochMilli());
                    if (refusal.isEmpty()) {
                        checks.recovered(survey.get().clusterId(), own, successor);
                        current = Optional.of(successor);
                    }
                    return refusal;
                });
    }

    /** {@code quorumvip recover --rejoin}. */
    boolean rejoin(SimulatedNode node) {
        RecoveryProtocol protocol = node.lifecycle().recovery().protocol();
        Optional<MemberSurvey> survey = await(node.ask(protocol::survey));
        return survey.isPresent()
                && restartsAfter(node, () -> protocol.rejoin(survey.get(), definitionsOf(node, survey.get())));
    }

    private boolean restartsAfter(SimulatedNode node, Supplier<Optional<Denial>> request) {
        return await(node.ask(() -> {
                    Optional<Denial> refusal = request.get();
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
        return machine.disk
                .membership
                .flatMap(own -> SavedDefinitions.newest(
                        own.clusterId(),
                        machine.node,
                        machine.disk
                                .log
                                .filter(log ->
                                        log.incarnation == own.raftIncarnation() && groups.containsKey(log.clusterId))
                                .map(log -> new Applied(
                                        log.index,
                                        log.branch
                                                .orElse(Objects.requireNonNull(groups.get(log.clusterId)))
                                                .log
                                                .at(log.index))),
                        machine.disk.copy))
                .map(saved -> withOlderData.contains(machine) ? atLevelFour(saved) : saved);
    }

    private static SavedDefinitions atLevelFour(SavedDefinitions s) {
        return new SavedDefinitions(
                s.clusterId(),
                s.logIndex(),
                4,
                s.keptEven(),
                s.vips(),
                s.voterSetVersion(),
                s.members(),
                s.labels(),
                s.drained(),
                s.lastNumber(),
                Optional.empty());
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

    /** Defines another VIP, which stays paused. Completes with whether that was acknowledged. */
    CompletableFuture<Boolean> edit(SimulatedNode node) {
        String name = "edit" + ++edits;
        VipDefinition definition = VipDefinition.of(
                        VipAddress.parse("10.1." + edits / 200 + "." + (1 + edits % 200) + "/16"))
                .paused(true);
        return change(node, name, new Command.SetVip(name, definition));
    }

    /** {@code quorumvip vip patch --priority}. It reads the node's replica, however old that is. */
    void patch(SimulatedNode node) {
        node.applied().state().vip("web").ifPresent(read -> {
            String name = "patch" + ++edits;
            VipDefinition before = read.definition();
            SortedMap<String, Integer> priorities = new TreeMap<>(before.priorities());
            priorities.put(name, 1);
            var unused = change(
                    node,
                    name,
                    new Command.Transaction(List.of(
                            Command.ExpectVip.at("web", read.number().value()),
                            new Command.SetVip(
                                    "web", before.placed(before.nodeSelector(), priorities, before.preemption())))));
        });
    }

    private CompletableFuture<Boolean> change(SimulatedNode node, String name, Command command) {
        return node.propose(command).thenApply(accepted -> {
            if (accepted) {
                checks.acknowledged(name, node.lifecycle().clusterId().orElseThrow());
            }
            return accepted;
        });
    }

    void checkAcknowledgedChanges() {
        checks.checkChanges(current.orElseThrow());
    }

    /** Neither datagrams nor Raft pass between these machines and the others. It ends the partition before it. */
    void partition(Set<SimulatedMachine> side) {
        if (!side.equals(cutOff)) {
            world.tell("cut off "
                    + world.machines().stream().filter(side::contains).toList());
            cutOff = side;
            world.network.heal();
            world.network.split(side, SimulatedNetwork.Split.BOTH_WAYS, Duration.ofDays(1));
        }
    }

    boolean isCutOff(SimulatedMachine machine) {
        return cutOff.contains(machine);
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

    void expect(String what, BooleanSupplier condition) {
        if (!await(condition, LOOK, PATIENCE)) {
            throw failure("not within " + PATIENCE + ": " + what);
        }
    }

    NotInPlaceError failure(String what) {
        return new NotInPlaceError(describe(what));
    }

    String describe(String what) {
        List<String> statuses = nodes().stream()
                .map(node -> node.machine + " " + node.lifecycle().state() + " "
                        + node.lifecycle().outage())
                .toList();
        return what + "\n" + String.join("\n", statuses) + "\n" + state().voters() + "\n"
                + String.join("\n", world.story());
    }
}
