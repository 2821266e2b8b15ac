package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.events.EventLog;
import dev.quorumvip.agent.model.state.Command.ExpectVip;
import dev.quorumvip.agent.model.state.VipChangeSet;
import dev.quorumvip.agent.net.control.OutageCheck;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.runtime.Waiter;
import dev.quorumvip.agent.status.Diagnosis;
import dev.quorumvip.api.AddressConflictStatus;
import dev.quorumvip.api.CheckStatus;
import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.EventType;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.FenceLayer;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.HealthReport;
import dev.quorumvip.api.HolderProbe;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.InabilityStatus;
import dev.quorumvip.api.LaggingMember;
import dev.quorumvip.api.LeaderStatus;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.NodeIdentity;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.api.QuorumStatus;
import dev.quorumvip.api.Readiness;
import dev.quorumvip.api.RebalancePolicy;
import dev.quorumvip.api.RebalanceStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.api.SessionStatus;
import dev.quorumvip.api.Severity;
import dev.quorumvip.api.SightingStatus;
import dev.quorumvip.api.SubnetList;
import dev.quorumvip.api.TimingStatus;
import dev.quorumvip.api.TransitionTimes;
import dev.quorumvip.api.VipHealthStatus;
import dev.quorumvip.api.VipList;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.api.VipTransition;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;

/** A fake agent in a cluster of three. It keeps VIPs in a map, and fails when a test tells it to. */
public final class FakeControlPlane implements ControlPlane {
    private final FakeRecoveryPlane recovery = new FakeRecoveryPlane();

    /** The time of everything that it reports. */
    public static final Instant START = Instant.parse("2026-01-01T10:00:00Z");

    /** How calls end. */
    public enum Mood {
        WELL,
        NO_QUORUM,
        /** Waits until it is interrupted. */
        HANGS,
        /** The same, but only in the next call. */
        HANGS_ONCE,
        FAULTY
    }

    /** The VIPs. */
    public final Map<String, VipDefinition> specs = new ConcurrentSkipListMap<>();

    /** Deleted VIPs that are still being released, until they have been read so many times. */
    public final Map<String, Integer> releasing = new ConcurrentSkipListMap<>();

    /** Changes by other clients. One of them comes before each write of a VIP. */
    public final Queue<Runnable> interlopers = new ConcurrentLinkedQueue<>();

    private final CopyOnWriteArrayList<VipDefinition> revisions = new CopyOnWriteArrayList<>();

    /** The other changes that were asked for. */
    public final List<String> asked = new CopyOnWriteArrayList<>();

    public final List<MemberStatus> members = new CopyOnWriteArrayList<>(List.of(
            new MemberStatus(
                    11,
                    "node-1",
                    "192.0.2.11:8800",
                    Role.VOTER,
                    Map.of(),
                    List.of(),
                    false,
                    SessionState.OPEN,
                    true,
                    true,
                    null,
                    null),
            new MemberStatus(
                    12,
                    "node-2",
                    "192.0.2.12:8800",
                    Role.VOTER,
                    Map.of(),
                    List.of(),
                    false,
                    SessionState.OPEN,
                    true,
                    false,
                    null,
                    null),
            new MemberStatus(
                    13,
                    "node-3",
                    "192.0.2.13:8800",
                    Role.SPARE,
                    Map.of(),
                    List.of(),
                    false,
                    SessionState.UNKNOWN,
                    null,
                    false,
                    null,
                    null)));

    /** Has little room, so that a test can fill it. */
    public final EventLog events = new EventLog(64);

    /** Whether this node has a copy of the log. */
    public volatile boolean followsLog = true;

    /** Is counted down when a hanging call is interrupted. */
    public final CountDownLatch interrupted = new CountDownLatch(1);

    public volatile String dataDirectory = "/no-data-directory";
    public volatile Mood mood = Mood.WELL;
    public volatile long raftLeader = 12;

    /** Whether it reports a leader also without a quorum, as a leader does that is cut off. */
    public volatile boolean namesLeaderWithoutQuorum;

    /** If set, what {@link #status} returns. */
    public volatile Optional<NodeStatus> told = Optional.empty();

    public volatile FeatureLevelStatus level =
            new FeatureLevelStatus(1, 2, List.of(new LaggingMember("node-3", "SILENT")), null);

    public volatile boolean live = true;
    public volatile Readiness readiness = Readiness.yes();

    @Override
    public ClusterStanding standing() {
        NodeStatus all = status();
        return new ClusterStanding(
                all.node(),
                all.clusterId(),
                all.state(),
                all.quorum(),
                all.leader(),
                all.timing(),
                null,
                null,
                null,
                dataDirectory);
    }

    @Override
    public NodeStatus status() {
        faultOrHang();
        if (told.isPresent()) {
            return told.get();
        }
        boolean quorum = mood == Mood.WELL;
        NodeStatus status = new NodeStatus(
                new NodeIdentity(11, "node-1", "192.0.2.11:8800", "1.2.3", START),
                "c1",
                MembershipState.MEMBER,
                new QuorumStatus(quorum ? QuorumState.CONFIRMED : QuorumState.LOST, quorum ? 12L : 60_000L),
                quorum || namesLeaderWithoutQuorum
                        ? new LeaderStatus(raftLeader, "node-" + (raftLeader - 10), 4)
                        : null,
                3,
                quorum ? new SessionStatus(5, SessionState.OPEN, 420) : null,
                new TimingStatus("balanced", 500, 100, 505),
                List.of(
                        new FenceLayer("timer", true, "the agent removes the address"),
                        new FenceLayer("nftables", false, "no nf_tables in this kernel")),
                new RebalanceStatus(0, 2),
                vips().vips(),
                members,
                List.of("no cluster secret is set; give --cluster-secret-file"),
                level,
                quorum ? new FailureTolerance(1, false, null) : null,
                List.of());
        return Diagnosis.of(
                status,
                List.of(Finding.of(
                                Severity.WARNING, "NO_SECRET", status.warnings().getFirst(), "")
                        .about("node-1")));
    }

    @Override
    public VipList vips() {
        return new VipList(
                specs.entrySet().stream()
                        .map(vip -> held(vip.getKey(), vip.getValue()))
                        .toList(),
                mood == Mood.WELL);
    }

    /** Each different definition has a revision of its own. */
    private long revision(VipDefinition definition) {
        revisions.addIfAbsent(definition);
        return revisions.indexOf(definition) + 1L;
    }

    private void check(List<ExpectVip> conditions) throws ConflictException {
        Optional.ofNullable(interlopers.poll()).ifPresent(Runnable::run);
        for (ExpectVip condition : conditions) {
            if (!condition.isMetBy(
                    Optional.ofNullable(specs.get(condition.vip())).map(this::revision))) {
                throw new ConflictException("revision", ProblemReason.PRECONDITION_FAILED, "it has changed");
            }
        }
    }

    @Override
    public Optional<VipStatus> vip(String name) {
        faultOrHang();
        releasing.computeIfPresent(name, (deleted, left) -> left == 0 ? null : left - 1);
        return releasing.containsKey(name)
                ? Optional.of(beingDeleted(name))
                : Optional.ofNullable(specs.get(name)).map(definition -> held(name, definition));
    }

    @Override
    public List<String> putVip(String name, VipDefinition definition, boolean takeOver, Optional<ExpectVip> condition)
            throws ClusterUnavailableException, ConflictException, InvalidRequestException {
        commit();
        check(condition.stream().toList());
        VipDefinition known = specs.get(name);
        if (!takeOver
                && known != null
                && known.owner().isPresent()
                && definition.owner().isEmpty()) {
            throw new ConflictException("owner", ProblemReason.OWNED, "it belongs to somebody: use takeOver=true");
        }
        Set<InetAddress> wanted =
                definition.addresses().stream().map(VipAddress::ip).collect(Collectors.toSet());
        boolean taken = specs.entrySet().stream()
                .filter(other -> !other.getKey().equals(name))
                .flatMap(other -> other.getValue().addresses().stream())
                .anyMatch(address -> wanted.contains(address.ip()));
        if (taken) {
            throw new ConflictException("address", ProblemReason.ADDRESS_IN_USE, "another virtual IP has it");
        }
        specs.put(name, definition);
        return definition.warnings();
    }

    @Override
    public List<String> outages(VipChangeSet changes) throws ClusterUnavailableException {
        OutageCheck.Members able = (member, vip, next) -> CompletableFuture.completedFuture(Optional.empty());
        return new OutageCheck(members(), able, Waiter.BLOCKING, System::nanoTime)
                .problems(changes, vips().vips(), Duration.ZERO);
    }

    @Override
    public List<String> apply(VipChangeSet changes, List<ExpectVip> conditions, boolean dryRun)
            throws ControlPlaneException {
        commit();
        check(conditions);
        if (changes.refusal(specs).isPresent()) {
            throw new ConflictException("address", ProblemReason.ADDRESS_IN_USE, "another virtual IP has it");
        }
        if (!dryRun) {
            specs.keySet().removeAll(changes.delete());
            specs.putAll(changes.set());
        }
        return changes.set().values().stream()
                .flatMap(vip -> vip.warnings().stream())
                .toList();
    }

    @Override
    public void moveVip(String name, String idOrName) throws UnknownNameException, ClusterUnavailableException {
        commit();
        if (!specs.containsKey(name)) {
            throw new UnknownNameException("virtual IP", name);
        }
        asked.add("move " + name + " to " + MemberLookup.find(members, idOrName).name());
    }

    @Override
    public void rebalance(RebalancePolicy policy, int together) throws ClusterUnavailableException {
        commit();
        asked.add("rebalance " + policy + " " + together);
    }

    @Override
    public void finishUpgrade() throws ClusterUnavailableException {
        commit();
        asked.add("finish upgrade");
    }

    @Override
    public void drainMember(String idOrName, boolean drained) throws UnknownNameException, ClusterUnavailableException {
        commit();
        MemberStatus m = MemberLookup.find(members, idOrName);
        asked.add((drained ? "drain " : "undrain ") + m.name());
        members.set(
                members.indexOf(m),
                new MemberStatus(
                        m.id(),
                        m.name(),
                        m.address(),
                        m.role(),
                        m.labels(),
                        m.macs(),
                        drained,
                        m.session(),
                        m.live(),
                        m.self(),
                        m.eligible(),
                        m.proof()));
    }

    @Override
    public boolean deleteVip(String name, DeleteClaim claim, Optional<ExpectVip> condition)
            throws ClusterUnavailableException, ConflictException {
        commit();
        check(condition.stream().toList());
        asked.add("delete " + name + " as " + claim);
        VipDefinition known = specs.get(name);
        if (claim instanceof DeleteClaim.Unowned
                && known != null
                && known.owner().isPresent()) {
            throw new ConflictException("owner", ProblemReason.OWNED, "it belongs to somebody: use takeOver=true");
        }
        return specs.remove(name) != null;
    }

    @Override
    public void labelMember(
            String idOrName, SortedMap<String, String> labels, Optional<SortedMap<String, String>> expected)
            throws UnknownNameException, ClusterUnavailableException {
        commit();
        asked.add("label " + MemberLookup.find(members, idOrName).name() + " " + labels
                + expected.map(now -> " if " + now).orElse(""));
    }

    @Override
    public void instruct(Instruction instruction) throws ConflictException {
        faultOrHang();
        if (instruction instanceof Instruction.Join) {
            throw new ConflictException(
                    "join", ProblemReason.ALREADY_MEMBER, "this node belongs to cluster c1 already");
        }
        asked.add("found with " + instruction.addresses());
    }

    @Override
    public List<MemberStatus> members() {
        return members;
    }

    @Override
    public void removeMember(String idOrName)
            throws UnknownNameException, ClusterUnavailableException, ConflictException {
        commit();
        if (idOrName.equals("11")) {
            throw new ConflictException("id", ProblemReason.MEMBER_NEEDED, "the last live voter cannot go");
        }
        if (!members.removeIf(member ->
                String.valueOf(member.id()).equals(idOrName) || member.name().equals(idOrName))) {
            throw new UnknownNameException("member", idOrName);
        }
    }

    @Override
    public FakeRecoveryPlane recovery() {
        return recovery;
    }

    @Override
    public boolean expedite(String vip, String check) {
        return vip.equals("web") && check.equals("primary");
    }

    @Override
    public SubnetList subnets() {
        faultOrHang();
        return new SubnetList(Map.of("eth0", List.of("10.0.0.0/24")));
    }

    @Override
    public HealthReport health() {
        faultOrHang();
        CheckStatus failing = new CheckStatus("primary", "http", "FAILING", START, "HTTP 503", START, 7, 3, null);
        CheckStatus begun = new CheckStatus("db", "tcp", "UNKNOWN", START, null, null, 0, 0, null);
        return new HealthReport(
                List.of(new VipHealthStatus("web", "FAILING", START, "primary: HTTP 503", List.of(failing, begun))));
    }

    @Override
    public EventLog events() throws ClusterUnavailableException {
        faultOrHang();
        if (!followsLog) {
            throw new ClusterUnavailableException("this node has no copy of the log");
        }
        return events;
    }

    /** Adds the event that a VIP has moved, as the first one of the log entry with this index. */
    public void moved(long index, String vip, String detail) {
        events.append(
                index,
                List.of(new ClusterEvent(
                        index + "-1",
                        START.plusMillis(index),
                        EventType.TRANSITION,
                        vip,
                        null,
                        "node-1",
                        "node-2",
                        "SESSION_EXPIRED",
                        null,
                        detail)));
    }

    @Override
    public boolean live() {
        return live;
    }

    @Override
    public HolderProbe holds(String name) {
        return name.equals("here") ? new HolderProbe(true, 7L) : HolderProbe.NO;
    }

    @Override
    public Readiness ready() {
        return readiness;
    }

    @Override
    public Set<InetAddress> nodeAddresses() {
        return Set.of(InetAddress.ofLiteral("192.0.2.11"), InetAddress.ofLiteral("192.0.2.12"));
    }

    private VipStatus held(String name, VipDefinition definition) {
        boolean known = mood == Mood.WELL;
        return new VipStatus(
                name,
                revision(definition),
                definition.addresses().stream().map(VipAddress::toString).toList(),
                DefinitionWriter.write(definition),
                known ? VipState.HELD : VipState.UNKNOWN,
                known ? new HolderStatus(12, "node-2", "eth0", "02:00:00:00:00:0c", START, null) : null,
                false,
                known ? List.of(new InabilityStatus("node-3", "UNHEALTHY")) : List.of(),
                new AddressConflictStatus(
                        "192.0.2.5",
                        "02:00:00:00:00:03",
                        "SEEN_BY_WITNESS",
                        "node-3",
                        START,
                        "node-3",
                        "eth0",
                        "ip address del 192.0.2.5/24 dev eth0"),
                List.of(new SightingStatus(
                        "192.0.2.5",
                        List.of("02:00:00:00:00:0c", "02:00:00:00:00:99"),
                        "SEVERAL",
                        START,
                        START.plusSeconds(5))),
                new VipTransition(
                        null,
                        "node-2",
                        "FIRST_ASSIGNMENT",
                        START,
                        31L,
                        new TransitionTimes(0, null, 12, 29, 31L, 0L, 31L)),
                1);
    }

    private void commit() throws ClusterUnavailableException {
        faultOrHang();
        if (mood == Mood.NO_QUORUM) {
            throw new ClusterUnavailableException("1 of 3 voters answers; a majority is 2");
        }
    }

    private void faultOrHang() {
        if (mood == Mood.FAULTY) {
            throw new IllegalStateException("a fault with a secret in it");
        }
        if (mood == Mood.HANGS || mood == Mood.HANGS_ONCE) {
            if (mood == Mood.HANGS_ONCE) {
                mood = Mood.WELL;
            }
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                interrupted.countDown();
            }
        }
    }

    private static VipStatus beingDeleted(String name) {
        VipDefinition definition = VipDefinition.of(VipAddress.parse("10.0.0.5/24"));
        return new VipStatus(
                name,
                1,
                List.of("10.0.0.5/24"),
                DefinitionWriter.write(definition),
                VipState.RELEASING,
                null,
                false,
                List.of(),
                null,
                List.of(),
                null,
                1);
    }
}
