package dev.quorumvip.agent.net.control;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.LaterField;
import dev.quorumvip.agent.model.finding.Denial;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Command.ExpectVip;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.model.state.StateSize;
import dev.quorumvip.agent.model.state.VipChangeSet;
import dev.quorumvip.agent.net.rest.ClusterUnavailableException;
import dev.quorumvip.agent.net.rest.ConflictException;
import dev.quorumvip.agent.net.rest.ControlPlane;
import dev.quorumvip.agent.net.rest.ControlPlaneException;
import dev.quorumvip.agent.net.rest.DeleteClaim;
import dev.quorumvip.agent.net.rest.HttpLimits;
import dev.quorumvip.agent.net.rest.InvalidRequestException;
import dev.quorumvip.agent.net.rest.MemberLookup;
import dev.quorumvip.agent.net.rest.UnknownNameException;
import dev.quorumvip.agent.placement.eligibility.Timings;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.raft.GatheredProposals;
import dev.quorumvip.agent.runtime.Waiter;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.agent.status.FeatureLevelText;
import dev.quorumvip.agent.status.Obstacles;
import dev.quorumvip.agent.status.catalogue.DenialText;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.RebalancePolicy;
import dev.quorumvip.api.VipList;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipStatus;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proposes to the log what REST requests change. {@link LoopControlPlane} answers the questions. */
abstract class AgentControlPlane implements ControlPlane {
    private static final Logger LOG = LoggerFactory.getLogger(AgentControlPlane.class);

    /** A little less than the server's time limit for a request, so that the client gets an answer with the reason. */
    private static final Duration PATIENCE = Duration.ofMillis(2_800);

    private static final String BODY = "body";
    private static final int MOVE_LOOKS = 10;
    private static final Duration BETWEEN_MOVE_LOOKS = Duration.ofMillis(100);

    private final Consensus consensus;
    private final GatheredProposals proposals;
    private final LeaseTiming timing;
    final Waiter waiter;

    /** @param timing the times of this node's leases */
    AgentControlPlane(Consensus consensus, LeaseTiming timing, Waiter waiter) {
        this.consensus = consensus;
        this.proposals = new GatheredProposals(consensus);
        this.timing = timing;
        this.waiter = waiter;
    }

    /**
     * The cluster's feature level.
     *
     * @throws ClusterUnavailableException if neither this node's replica nor the leader can tell
     */
    abstract FeatureLevelStatus featureLevel() throws ClusterUnavailableException;

    /**
     * Accepts an instruction to found or join a cluster. Returns the refusal, or empty once the instruction is on
     * disk.
     *
     * @throws ClusterUnavailableException when it was not written in time
     */
    abstract Optional<Denial> follow(Instruction instruction) throws ClusterUnavailableException;

    /** The leader's confirmed view, asked for now. */
    abstract View freshView() throws ClusterUnavailableException;

    /** The newest state that this node knows. A spare's is about a second old. */
    ClusterState knownState() {
        return consensus.applied().state();
    }

    /** Called after each proposal, which may have outdated what this node has cached. */
    void proposed() {}

    /** Warnings about the subnets of a virtual IP's addresses, as far as this node knows the others' addresses. */
    abstract List<String> strangeSubnets(String vip, List<VipAddress> addresses);

    @Override
    public List<String> putVip(String name, VipDefinition definition, boolean takeOver, Optional<ExpectVip> condition)
            throws ClusterUnavailableException, ConflictException, InvalidRequestException {
        checkTiming(definition, "");
        checkLevel(definition, "");
        Optional<RefusalCause> refusal = propose(
                WriteConditions.of(condition.stream().toList()),
                takeOver ? new Command.TakeVip(name, definition) : new Command.SetVip(name, definition));
        if (refusal.isPresent()) {
            throw refusedToSet(name, definition, refusal.get());
        }
        return warnings(name, definition);
    }

    @Override
    public List<String> apply(VipChangeSet changes, List<ExpectVip> expected, boolean dryRun)
            throws ControlPlaneException {
        for (Map.Entry<String, VipDefinition> vip : changes.set().entrySet()) {
            checkTiming(vip.getValue(), vip.getKey() + ".");
            checkLevel(vip.getValue(), vip.getKey() + ".");
        }
        VipList present = vips();
        boolean confirmed = Boolean.TRUE.equals(present.confirmed());
        if (dryRun && !confirmed) {
            throw new ClusterUnavailableException(
                    "no majority of the voters answers. Changes are possible again when a majority is back");
        }
        WriteConditions conditions = WriteConditions.of(expected);
        if (confirmed && !conditions.areMetBy(present.vips())) {
            throw conditions.notMet();
        }
        for (String name : changes.delete()) {
            if (!confirmed
                    && present.vips().stream().noneMatch(vip -> vip.name().equals(name))) {
                throw ClusterUnavailableException.cannotDeny("virtual IP", name);
            }
        }
        Command.Transaction transaction = ChangeSetCheck.transaction(changes, present.vips());
        if (dryRun) {
            checkRoom(knownState(), transaction);
        }
        Optional<RefusalCause> refusal = dryRun ? Optional.empty() : propose(conditions, transaction);
        if (refusal.isPresent()) {
            throw new ConflictException("set", ProblemReason.CONFLICT, notApplied(refusal.get()));
        }
        return changes.set().entrySet().stream()
                .flatMap(vip -> warnings(vip.getKey(), vip.getValue()).stream())
                .toList();
    }

    /** Why the log refused changes that had passed the check. */
    static String notApplied(RefusalCause cause) {
        return "the request was not applied: "
                + switch (cause) {
                    case ADDRESS_IN_USE ->
                        "another virtual IP has one of the addresses, or is still releasing it. Try again";
                    case UNKNOWN_VIP, OWNED, STALE_OWNER, NOT_AS_EXPECTED ->
                        "the cluster changed at the same time. Try again";
                    default -> OtherRefusals.text(cause);
                };
    }

    /** @param prefix what precedes the field's name in a refusal */
    private void checkTiming(VipDefinition definition, String prefix) throws InvalidRequestException {
        if (!Timings.suit(definition, timing)) {
            throw new InvalidRequestException(
                    prefix + "failoverProfile",
                    ProblemReason.INVALID_VALUE,
                    "the virtual IP's failover profile does not match this agent's lease of "
                            + timing.leaseDuration().toMillis() + " ms, renewed every "
                            + timing.renewInterval().toMillis()
                            + " ms. All virtual IPs share one lease. Remove the profile from the definition, "
                            + "or set --failover-profile on the agents");
        }
    }

    private List<String> warnings(String name, VipDefinition definition) {
        List<String> warnings = new ArrayList<>(definition.warnings());
        if (definition.isLayer2()) {
            warnings.addAll(strangeSubnets(name, definition.addresses()));
        }
        warnings.forEach(w -> LOG.atWarn().addKeyValue("vip", name).log(w));
        return warnings;
    }

    /** Refuses a definition with fields that not all members support. */
    private void checkLevel(VipDefinition definition, String prefix)
            throws ClusterUnavailableException, ConflictException {
        if (definition.laterFields().isEmpty()) {
            return;
        }
        FeatureLevelStatus cluster = featureLevel();
        for (LaterField field : definition.laterFields()) {
            if (cluster.level() < field.level().value()) {
                throw new ConflictException(
                        prefix + field.name(), ProblemReason.FEATURE_LEVEL, FeatureLevelText.refusal(field, cluster));
            }
        }
    }

    private ConflictException refusedToSet(String name, VipDefinition definition, RefusalCause cause)
            throws ClusterUnavailableException {
        return switch (cause) {
            case OWNED -> owned(name, Optional.empty());
            case STALE_OWNER ->
                new ConflictException(
                        "ownerGeneration",
                        ProblemReason.STALE,
                        "the request is outdated: the owner of virtual IP '" + name
                                + "' has already set a newer definition" + generation(name)
                                + ". Retry with the current ownerGeneration");
            case ADDRESS_IN_USE -> {
                String addresses = definition.addresses().stream()
                        .map(address -> IpText.of(address.ip()))
                        .collect(Collectors.joining(" or "));
                yield new ConflictException(
                        "address",
                        ProblemReason.ADDRESS_IN_USE,
                        "another virtual IP has " + addresses + ", or is still releasing the address"
                                + (definition.addresses().stream()
                                                .anyMatch(
                                                        address -> address.ip().isLinkLocalAddress())
                                        ? ". To share a link-local address, the two virtual IPs must specify different interfaces"
                                        : ""));
            }
            default -> OtherRefusals.conflict("name", cause);
        };
    }

    /** @param wanted the owner that the request names */
    private ConflictException owned(String name, Optional<String> wanted) {
        String whose = spec(name)
                .map(VipSpec::owner)
                .map(owner -> "belongs to owner '" + owner + "'")
                .orElseGet(() -> wanted.map(owner -> "does not belong to owner '" + owner + "'")
                        .orElse("belongs to an owner"));
        return new ConflictException(
                "owner",
                ProblemReason.OWNED,
                "virtual IP '" + name + "' " + whose + ": make the change through the owner, or use takeOver=true");
    }

    private String generation(String name) {
        return spec(name)
                .map(VipSpec::ownerGeneration)
                .map(generation -> " (ownerGeneration " + generation + ")")
                .orElse("");
    }

    /** The VIP's current definition, for error messages only: it may have changed since the refusal. */
    private Optional<VipSpec> spec(String name) {
        try {
            return vip(name).map(VipStatus::spec);
        } catch (ClusterUnavailableException e) {
            return Optional.empty();
        }
    }

    @Override
    public void moveVip(String name, String idOrName)
            throws UnknownNameException, ClusterUnavailableException, ConflictException {
        MemberStatus member = MemberLookup.find(members(), idOrName);
        checkMove(name, member);
        Optional<RefusalCause> refusal = propose(new Command.MoveVip(name, new NodeId(member.id())));
        if (refusal.isEmpty()) {
            return;
        }
        switch (refusal.get()) {
            case UNKNOWN_VIP -> throw new UnknownNameException("virtual IP", name);
            case UNKNOWN_MEMBER -> throw new UnknownNameException("member", idOrName);
            case MEMBER_DRAINED ->
                throw refused(
                        "node '" + idOrName + "' is drained: run 'quorumvip node undrain " + idOrName + "' first");
            case MEMBER_LEAVING -> throw refused("node '" + idOrName + "' is leaving the cluster");
            case NOT_SELECTED ->
                throw refused("node '" + idOrName + "' is excluded by the virtual IP's 'nodeSelector' or 'nodes'");
            default -> throw OtherRefusals.conflict("to", refusal.get());
        }
    }

    /** Refuses a move that would not happen now. A member that has just recovered gets a moment to report that. */
    private void checkMove(String name, MemberStatus asked) throws ClusterUnavailableException, ConflictException {
        for (int look = 1; ; look++) {
            MemberStatus to = members().stream()
                    .filter(member -> member.id() == asked.id())
                    .findFirst()
                    .orElse(asked);
            Optional<String> obstacle =
                    vip(name).filter(VipStatus::confirmed).flatMap(vip -> Obstacles.ofMove(vip, to));
            if (obstacle.isEmpty()) {
                return;
            } else if (look == MOVE_LOOKS) {
                throw refused(obstacle.get());
            }
            waiter.pause(BETWEEN_MOVE_LOOKS);
        }
    }

    private static ConflictException refused(String why) {
        return new ConflictException("to", ProblemReason.CONFLICT, why);
    }

    @Override
    public void rebalance(RebalancePolicy policy, int together) throws ClusterUnavailableException {
        acceptedOrElse(propose(
                switch (policy) {
                    case ONCE -> new Command.Rebalance(together);
                    case ALWAYS -> new Command.KeepEven(together);
                    case NEVER -> new Command.KeepEven(0);
                }));
    }

    @Override
    public void finishUpgrade() throws ClusterUnavailableException, ConflictException {
        FeatureLevelStatus cluster = featureLevel();
        if (cluster.level() >= FeatureLevel.NEWEST.value()) {
            return;
        }
        Optional<String> obstacle = FeatureLevelText.obstacle(FeatureLevel.NEWEST, cluster);
        if (obstacle.isPresent()) {
            throw new ConflictException(
                    "featureLevel", ProblemReason.FEATURE_LEVEL, "the upgrade is not complete. " + obstacle.get());
        }
        acceptedOrElse(propose(new Command.RaiseLevel(FeatureLevel.NEWEST)));
    }

    @Override
    public void drainMember(String idOrName, boolean drained) throws UnknownNameException, ClusterUnavailableException {
        memberOrElse(idOrName, propose(new Command.DrainMember(node(idOrName), drained)));
    }

    private NodeId node(String idOrName) throws UnknownNameException, ClusterUnavailableException {
        return new NodeId(MemberLookup.find(members(), idOrName).id());
    }

    private static void memberOrElse(String idOrName, Optional<RefusalCause> refusal)
            throws UnknownNameException, ClusterUnavailableException {
        if (refusal.filter(r -> r == RefusalCause.UNKNOWN_MEMBER).isPresent()) {
            throw new UnknownNameException("member", idOrName);
        }
        acceptedOrElse(refusal);
    }

    private static void acceptedOrElse(Optional<RefusalCause> refusal) throws ClusterUnavailableException {
        if (refusal.isPresent()) {
            throw new ClusterUnavailableException(OtherRefusals.text(refusal.get()));
        }
    }

    @Override
    public boolean deleteVip(String name, DeleteClaim claim, Optional<ExpectVip> condition)
            throws ClusterUnavailableException, ConflictException {
        Optional<RefusalCause> refusal = propose(
                WriteConditions.of(condition.stream().toList()),
                switch (claim) {
                    case DeleteClaim.Unowned() -> new Command.DeleteVip(name);
                    case DeleteClaim.OwnedBy(String owner) -> new Command.DeleteOwnedVip(name, owner);
                    case DeleteClaim.Anybodys() -> new Command.DeleteTakenVip(name);
                });
        if (refusal.filter(r -> r == RefusalCause.OWNED).isPresent()) {
            throw owned(
                    name, claim instanceof DeleteClaim.OwnedBy(String owner) ? Optional.of(owner) : Optional.empty());
        }
        acceptedOrElse(refusal.filter(r -> r != RefusalCause.UNKNOWN_VIP));
        return refusal.isEmpty();
    }

    @Override
    public void labelMember(
            String idOrName, SortedMap<String, String> labels, Optional<SortedMap<String, String>> expected)
            throws UnknownNameException, ClusterUnavailableException, ConflictException {
        NodeId node = node(idOrName);
        WriteConditions conditions =
                new WriteConditions(List.of(), expected.map(now -> new Command.ExpectLabels(node, now)));
        memberOrElse(idOrName, propose(conditions, new Command.LabelMember(node, labels)));
    }

    @Override
    public void instruct(Instruction instruction)
            throws InvalidRequestException, ConflictException, ClusterUnavailableException {
        Optional<DenialText> refusal = follow(instruction).map(DenialText::of);
        if (refusal.isEmpty()) {
            return;
        }
        String field = instruction instanceof Instruction.Found ? "initialPeers" : "join";
        ProblemReason reason = refusal.get().reason();
        if (reason == ProblemReason.INVALID_VALUE) {
            throw new InvalidRequestException(field, reason, refusal.get().message());
        }
        throw new ConflictException(field, reason, refusal.get().message());
    }

    @Override
    public void removeMember(String idOrName)
            throws UnknownNameException, ClusterUnavailableException, ConflictException {
        List<MemberStatus> members = members();
        MemberStatus member = MemberLookup.findOnly(members, idOrName);
        if (members.size() > 1
                && Boolean.TRUE.equals(member.live())
                && members.stream()
                        .allMatch(other -> other.id() == member.id() || Boolean.FALSE.equals(other.live()))) {
            throw new ConflictException(
                    "id",
                    ProblemReason.MEMBER_NEEDED,
                    "node '" + idOrName + "' is the only member that is running: start another member first");
        }
        Optional<RefusalCause> refusal = propose(new Command.StartRemoval(new NodeId(member.id())));
        if (refusal.isEmpty()) {
            return;
        }
        switch (refusal.get()) {
            case UNKNOWN_MEMBER -> throw new UnknownNameException("member", idOrName);
            case LAST_MEMBER ->
                throw new ConflictException(
                        "id",
                        ProblemReason.MEMBER_NEEDED,
                        "node '" + idOrName + "' is the last member: a cluster needs at least one member");
            default -> throw OtherRefusals.conflict("id", refusal.get());
        }
    }

    @Override
    public Set<InetAddress> nodeAddresses() throws ClusterUnavailableException {
        return members().stream()
                .map(m -> ClusterAddress.parse(m.address()).ip())
                .collect(Collectors.toSet());
    }

    /** Commits a command if the conditions are met and the state has room. Returns the reason if the log refuses it for another. */
    private Optional<RefusalCause> propose(WriteConditions conditions, Command command)
            throws ClusterUnavailableException, ConflictException {
        Command guarded = conditions.isEmpty() ? command : conditions.guard(command);
        ClusterState known = knownState();
        Command limited = new Command.Limited(guarded, StateSize.limit());
        boolean logChecks = known.level().covers(limited.neededLevel());
        if (!logChecks) {
            checkRoom(known, guarded);
        }
        Optional<RefusalCause> refusal = propose(logChecks ? limited : guarded);
        if (refusal.equals(Optional.of(RefusalCause.STATE_FULL))) {
            throw OtherRefusals.conflict(BODY, RefusalCause.STATE_FULL);
        }
        if (refusal.equals(Optional.of(RefusalCause.NOT_AS_EXPECTED))) {
            throw conditions.notMet();
        }
        return refusal;
    }

    /** Checks the size where the log does not: in a dry run, and below feature level 6. Simultaneous changes can pass together. */
    private static void checkRoom(ClusterState known, Command change)
            throws ClusterUnavailableException, ConflictException {
        if (!StateSize.allows(known, known.apply(change).state(), StateSize.limit())) {
            throw OtherRefusals.conflict(BODY, RefusalCause.STATE_FULL);
        }
    }

    /** Commits one command. Returns the reason if the log refuses it. */
    private Optional<RefusalCause> propose(Command command) throws ClusterUnavailableException {
        try {
            Outcome outcome = commit(command);
            return outcome instanceof Outcome.Refused(RefusalCause cause) ? Optional.of(cause) : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterUnavailableException("the agent is stopping");
        } catch (TimeoutException e) {
            throw new ClusterUnavailableException(
                    "no majority of the voters answered in time; the change may still take effect. Check the result when a majority is back");
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new ClusterUnavailableException(String.valueOf(cause.getMessage()));
        }
    }

    /** A change may wait for the previous batch of changes, and then for another entry. */
    @Override
    public Duration slowDiskAllowance() {
        return consensus.slowestSync().multipliedBy(3);
    }

    private Outcome commit(Command command) throws InterruptedException, ExecutionException, TimeoutException {
        Duration extra = HttpLimits.extraTime();
        long deadline = System.nanoTime()
                + PATIENCE.plus(slowDiskAllowance()).plus(extra).toNanos();
        consensus.awaitStart(PATIENCE.dividedBy(2));
        CompletableFuture<Outcome> proposed = proposals.propose(command, extra);
        try {
            return waiter.get(proposed, Duration.ofNanos(deadline - System.nanoTime()));
        } finally {
            proposed.cancel(false);
            proposed();
        }
    }
}
