package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.ReconfigurationEpoch;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.json.LeftOutWhenEmpty;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The state that results from the log, as an immutable value.
 *
 * @param clusterId empty until the cluster is founded; then fixed
 * @param members the members of the cluster
 * @param removed ids of former members, which can never return
 * @param voters the nodes whose acknowledgements count; empty until the cluster is founded
 * @param settling the voter set before {@code voters}, until {@link Command.Settled} commits
 * @param reconfiguration the current epoch, in which voters may be changed
 * @param vips all VIPs by name. After a change, the new state shares the unchanged ones with the old state
 * @param rebalancing how many VIPs may move at the same time to spread them evenly; 0 if no rebalancing is requested
 * @param keptEven the same for permanent balancing; 0 if disabled
 * @param lastDefinition the number of the newest definition of a VIP, 0 for none
 * @param lastGrant the number of the newest assignment, 0 for none
 * @param raisedLevel the feature level, once it is above the first
 * @param founding who gets the secret without a token; empty if nobody does
 * @param units the systemd units that holders may be running; empty before the first claim
 */
public record ClusterState(
        Optional<UUID> clusterId,
        SortedMap<NodeId, Member> members,
        SortedSet<NodeId> removed,
        Optional<VoterSet> voters,
        Optional<VoterSet> settling,
        ReconfigurationEpoch reconfiguration,
        SortedMap<String, Vip> vips,
        int rebalancing,
        int keptEven,
        long lastDefinition,
        long lastGrant,
        @LeftOutWhenEmpty Optional<FeatureLevel> raisedLevel,
        @LeftOutWhenEmpty Optional<FoundingWindow> founding,
        @LeftOutWhenEmpty Optional<UnitClaims> units) {

    public ClusterState {
        members = Collections.unmodifiableSortedMap(members);
        removed = Collections.unmodifiableSortedSet(removed);
        vips = VipTable.of(vips);
    }

    /** The state before the first entry. */
    public static ClusterState unfounded() {
        return new ClusterState(
                Optional.empty(),
                new TreeMap<>(),
                new TreeSet<>(),
                Optional.empty(),
                Optional.empty(),
                ReconfigurationEpoch.NONE,
                new TreeMap<>(),
                0,
                0,
                0,
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The cluster's feature level: what the log may contain, and every member can read. */
    public FeatureLevel level() {
        return raisedLevel.orElse(FeatureLevel.FIRST);
    }

    public boolean founded() {
        return clusterId.isPresent();
    }

    public Optional<Member> member(NodeId node) {
        return Optional.ofNullable(members.get(node));
    }

    public Optional<Vip> vip(String name) {
        return Optional.ofNullable(vips.get(name));
    }

    /** Whether {@code node} votes in the current set. */
    public boolean isVoter(NodeId node) {
        return voters.isPresent() && voters.get().contains(node);
    }

    /** Whether a VIP is assigned to {@code node}. */
    public boolean isHolder(NodeId node) {
        return vips.values().stream()
                .anyMatch(v -> v.holder().filter(node::equals).isPresent());
    }

    /** A state and the outcome of the command that produced it. */
    public record Applied(ClusterState state, Outcome outcome) {}

    /** Applies one command. A refused command leaves the state unchanged. */
    public Applied apply(Command command) {
        Applied applied = decide(command);
        return applied.state().founding().isEmpty()
                ? applied
                : new Applied(FoundingWindow.follow(this, applied.state()), applied.outcome());
    }

    private Applied decide(Command command) {
        return switch (command) {
            case Command.Found c -> found(c);
            case Command c when !founded() -> refuse(RefusalCause.NOT_FOUNDED);
            case Command c when !mayApply(c) -> refuse(RefusalCause.LEVEL_TOO_LOW);
            case Command.RaiseLevel c -> raise(c);
            case Command.HandOutSecret c -> FoundingWindow.handOut(this, c);
            case Command.TimeFounding c -> FoundingWindow.time(this, c);
            case Command.EndFounding _ -> accept(withFounding(Optional.empty()));
            case Command.AddMember c -> MembershipRules.add(this, c);
            case Command.SucceedMember c -> MembershipRules.succeed(this, c);
            case Command.StartRemoval c -> MembershipRules.startRemoval(this, c);
            case Command.DescribeMember c ->
                MembershipRules.change(this, c.node(), m -> m.described(c.labels(), c.macs()));
            case Command.LabelMember c -> MembershipRules.change(this, c.node(), m -> m.labelled(c.labels()));
            case Command.DrainMember c -> MembershipRules.change(this, c.node(), m -> m.withDrained(c.drained()));
            case Command.DropMember c -> MembershipRules.drop(this, c);
            case Command.OpenReconfiguration c -> MembershipRules.openReconfiguration(this, c);
            case Command.ChangeVoters c -> MembershipRules.changeVoters(this, c);
            case Command.Settled c -> MembershipRules.settled(this, c);
            case Command.OpenSession c -> SessionRules.open(this, c);
            case Command.ExpireSession c -> SessionRules.expire(this, c);
            case Command.SetVip c -> VipRules.set(this, c);
            case Command.TakeVip c -> VipRules.take(this, c);
            case Command.RenameVip c -> VipRules.rename(this, c);
            case Command.Transaction c -> allOrNone(c.commands());
            case Command.Limited c -> limited(c);
            case Command.ExpectVip c -> expect(VipRules.isMet(this, c));
            case Command.ExpectLabels c ->
                expect(member(c.node()).map(Member::labels).equals(Optional.of(c.labels())));
            case Command.DeleteVip c -> VipRules.delete(this, c);
            case Command.DeleteOwnedVip c -> VipRules.delete(this, c);
            case Command.DeleteTakenVip c -> VipRules.delete(this, c);
            case Command.Assign c -> VipRules.assign(this, c);
            case Command.MoveVip c -> VipRules.move(this, c);
            case Command.Rebalance c -> VipRules.rebalance(this, c);
            case Command.KeepEven c -> VipRules.keepEven(this, c);
            case Command.Revoke c -> VipRules.revoke(this, c);
            case Command.Release c -> VipRules.release(this, c);
            case Command.ConfirmAmendment c -> VipRules.confirm(this, c);
            case Command.ClaimUnits c -> UnitClaims.claim(this, c);
            case Command.ListUnits c -> UnitClaims.list(this, c);
            case Command.AwaitLostUnits c -> UnitClaims.awaitLost(this, c);
            case Command.RecordTiming c -> VipRules.recordTiming(this, c);
            case Command.RecordClaim c -> VipRules.recordClaim(this, c);
            case Command.RecordClaimants c -> VipRules.recordClaimants(this, c);
            case Command.RecordStay c -> VipRules.recordStay(this, c);
            case Command.RecordSeparateSubnets c -> VipRules.recordSeparateSubnets(this, c);
            case Command.RecordUnanswered c -> VipRules.recordUnanswered(this, c);
            case Command.ReportConflict c -> VipRules.reportConflict(this, c);
        };
    }

    /** Commands up to the base level always apply, because an old log may contain them before its level has risen. */
    private boolean mayApply(Command command) {
        return FeatureLevel.BASE.covers(command.neededLevel()) || level().covers(command.neededLevel());
    }

    /**
     * The level without which the leader must not append these commands, because a member might not read them, or might apply
     * them differently. Below the base level, it may only raise the level.
     */
    public Optional<FeatureLevel> missingLevel(List<Command> proposal) {
        return proposal.stream()
                .map(Command::neededLevel)
                .filter(needed -> founded() && !level().covers(needed))
                .findFirst();
    }

    private Applied expect(boolean met) {
        return met ? acceptUnchanged() : refuse(RefusalCause.NOT_AS_EXPECTED);
    }

    private Applied limited(Command.Limited c) {
        Applied applied = apply(c.change());
        return StateSize.allows(this, applied.state(), c.mostBytes()) ? applied : refuse(RefusalCause.STATE_FULL);
    }

    private Applied allOrNone(List<Command> commands) {
        ClusterState next = this;
        for (Command command : commands) {
            Applied applied = next.apply(command);
            if (applied.outcome() instanceof Outcome.Refused(RefusalCause cause)) {
                return refuse(cause);
            }
            next = applied.state();
        }
        return accept(next);
    }

    private Applied found(Command.Found c) {
        if (founded()) {
            return refuse(RefusalCause.ALREADY_FOUNDED);
        }
        SortedMap<NodeId, Member> founder = new TreeMap<>();
        founder.put(c.founder(), Member.joined(c.founder(), c.name(), c.address()));
        var voterAddresses = new TreeMap<>(java.util.Map.of(c.founder(), c.address()));
        return accept(with(copy -> {
            copy.clusterId = Optional.of(c.clusterId());
            copy.members = founder;
            copy.voters = Optional.of(new VoterSet(VoterSetVersion.FIRST, voterAddresses));
            copy.settling = Optional.empty();
            c.numbersAbove().ifPresent(floor -> {
                copy.lastDefinition = floor;
                copy.lastGrant = floor;
                copy.raisedLevel = Optional.of(ReplayRules.RECOVERED);
            });
            c.level().ifPresent(level -> copy.raisedLevel = Optional.of(level));
            copy.founding = c.handsOutTo().map(FoundingWindow::of);
        }));
    }

    private Applied raise(Command.RaiseLevel c) {
        return level().covers(c.level())
                ? acceptUnchanged()
                : accept(with(copy -> copy.raisedLevel = Optional.of(c.level())));
    }

    Applied refuse(RefusalCause cause) {
        return new Applied(this, new Outcome.Refused(cause));
    }

    /** The outcome of a command that is accepted and changes nothing. */
    Applied acceptUnchanged() {
        return accept(this);
    }

    static Applied accept(ClusterState next) {
        return new Applied(next, new Outcome.Accepted());
    }

    VoterSet currentVoters() {
        return voters.orElseThrow(() -> new IllegalStateException("not founded"));
    }

    ClusterState withMember(Member member) {
        SortedMap<NodeId, Member> next = new TreeMap<>(members);
        next.put(member.id(), member);
        return withMembers(next, removed);
    }

    ClusterState withMembers(SortedMap<NodeId, Member> nextMembers, SortedSet<NodeId> nextRemoved) {
        return with(copy -> {
            copy.members = nextMembers;
            copy.removed = nextRemoved;
        });
    }

    ClusterState withVoters(VoterSet nextVoters, Optional<VoterSet> nextSettling) {
        return with(copy -> {
            copy.voters = Optional.of(nextVoters);
            copy.settling = nextSettling;
        });
    }

    ClusterState withFounding(Optional<FoundingWindow> next) {
        return with(copy -> copy.founding = next);
    }

    ClusterState withReconfiguration(ReconfigurationEpoch next) {
        return with(copy -> copy.reconfiguration = next);
    }

    /** Sets how many VIPs may move at the same time to spread them evenly, once and permanently. */
    ClusterState withRebalancing(int once, int always) {
        return with(copy -> {
            copy.rebalancing = once;
            copy.keptEven = always;
        });
    }

    ClusterState withUnits(UnitClaims next) {
        return with(copy -> copy.units = Optional.of(next));
    }

    ClusterState withVip(Vip vip) {
        return withVips(table().with(vip), lastGrant);
    }

    /** Stores a VIP whose definition is the newest. */
    ClusterState withDefinitionOf(Vip vip) {
        return with(copy -> {
            copy.vips = table().with(vip);
            copy.lastDefinition = vip.number().value();
        });
    }

    ClusterState withoutVip(String name) {
        return withVips(table().without(name), lastGrant);
    }

    VipTable table() {
        return VipTable.of(vips);
    }

    /** Stores a VIP whose assignment is the newest. */
    ClusterState withAssigned(Vip vip, GrantNumber grant) {
        return withVips(table().with(vip), grant.value());
    }

    ClusterState withVips(SortedMap<String, Vip> nextVips, long nextLastGrant) {
        return with(copy -> {
            copy.vips = nextVips;
            copy.lastGrant = nextLastGrant;
        });
    }

    /** Ends all assignments to {@code session}. Deleted VIPs disappear with their assignment. */
    ClusterState withoutAssignmentsOf(SessionId session, TransitionReason because) {
        VipTable next = table();
        for (Vip vip : vips.values()) {
            if (assignedTo(vip, session)) {
                next = vip.deleted() ? next.without(vip.name()) : next.with(vip.withoutAssignment(because));
            }
        }
        return withVips(next, lastGrant);
    }

    DefinitionNumber nextDefinition() {
        return new DefinitionNumber(lastDefinition + 1);
    }

    GrantNumber nextGrant() {
        return new GrantNumber(lastGrant + 1);
    }

    private static boolean assignedTo(Vip vip, SessionId session) {
        return vip.assignment().filter(a -> a.session().equals(session)).isPresent();
    }

    private ClusterState with(Consumer<Copy> change) {
        Copy copy = new Copy(this);
        change.accept(copy);
        return copy.done();
    }

    /** Builds the next state, so that each change only has to name the fields that it changes. */
    private static final class Copy {
        private Optional<UUID> clusterId;
        private SortedMap<NodeId, Member> members;
        private SortedSet<NodeId> removed;
        private Optional<VoterSet> voters;
        private Optional<VoterSet> settling;
        private ReconfigurationEpoch reconfiguration;
        private SortedMap<String, Vip> vips;
        private int rebalancing;
        private int keptEven;
        private long lastDefinition;
        private long lastGrant;
        private Optional<FeatureLevel> raisedLevel;
        private Optional<FoundingWindow> founding;
        private Optional<UnitClaims> units;

        Copy(ClusterState from) {
            this.clusterId = from.clusterId;
            this.members = from.members;
            this.removed = from.removed;
            this.voters = from.voters;
            this.settling = from.settling;
            this.reconfiguration = from.reconfiguration;
            this.vips = from.vips;
            this.rebalancing = from.rebalancing;
            this.keptEven = from.keptEven;
            this.lastDefinition = from.lastDefinition;
            this.lastGrant = from.lastGrant;
            this.raisedLevel = from.raisedLevel;
            this.founding = from.founding;
            this.units = from.units;
        }

        ClusterState done() {
            return new ClusterState(
                    clusterId,
                    members,
                    removed,
                    voters,
                    settling,
                    reconfiguration,
                    vips,
                    rebalancing,
                    keptEven,
                    lastDefinition,
                    lastGrant,
                    raisedLevel,
                    founding,
                    units);
        }
    }
}
