package dev.quorumvip.operator.vip;

import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.crd.NodeExpression;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPStatus;
import dev.quorumvip.operator.agents.AgentApi;
import dev.quorumvip.operator.agents.AgentSwitchboard;
import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.members.NodeConditions;
import dev.quorumvip.operator.members.NodeMembershipPlanner;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.quorum.QuorumWatch;
import dev.quorumvip.operator.quorum.Reach;
import dev.quorumvip.operator.runtime.Reason;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends each VirtualIP's spec to the agents and writes their status back.
 *
 * <ul>
 *   <li>After a change of the spec, it sends the new definition to the agents. If they refuse it, a condition says why,
 *       and the operator tries again later.
 *   <li>After news from the agents, it updates the status.
 *   <li>After the annotation {@link MoveRequests#ANNOTATION} was added, it removes that and asks the agents to move the
 *       VIP.
 *   <li>After the resource was deleted, it deletes the VIP. It removes the finalizer when the agents no longer have the
 *       VIP, because its addresses are then off the network.
 * </ul>
 *
 * <p>All lasting state is in the resource and in the agents, so another replica can continue at any time.
 */
@ControllerConfiguration(name = VirtualIPReconciler.NAME, finalizerName = VirtualIPReconciler.FINALIZER)
public final class VirtualIPReconciler implements Reconciler<VirtualIP>, Cleaner<VirtualIP> {
    /** Keeps a deleted VirtualIP until its addresses are off the network. */
    public static final String FINALIZER = "quorumvip.io/off-the-wire";

    /** Also the field manager of the status. */
    static final String NAME = "virtualip";

    private static final Logger LOG = LoggerFactory.getLogger(VirtualIPReconciler.class);

    /**
     * The reason for a refusal may disappear without an event, for example when another VIP no longer has the address.
     */
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(5);

    private static final Duration AGENTS_ANSWER = Duration.ofMillis(250);
    private static final Duration AFTER_SILENCE = Duration.ofSeconds(1);
    private static final Duration DELETION_POLL = Duration.ofSeconds(1);

    /** Without agents, the kernels remove the addresses after their lifetime, which is some seconds. */
    private static final Duration NO_AGENTS_PATIENCE = Duration.ofSeconds(60);

    private final QuorumWatch watch;
    private final AgentSwitchboard agents;
    private final EventPoster poster;
    private final LongSupplier nanos;
    private final InstantSource wall;
    private final Refusals refusals = new Refusals();
    private final MoveRequests moves;
    private final SubnetWarnings subnets;
    private final SimpleInboundEventSource<VirtualIP> told = new SimpleInboundEventSource<>("agents");
    private final Counter reconciled;
    private final Counter written;
    private volatile @Nullable IndexerResourceCache<VirtualIP> cache;
    private volatile @Nullable Long noAgentsSince;

    /** The definitions that the agents accepted, by uid. They may return them in another form. */
    private final Map<String, VipSpec> accepted = new ConcurrentHashMap<>();

    /**
     * The status that each resource should have, by uid. After an outage, another replica may have written a different
     * one, and the watch reports that late. So any other status leads to a new reconciliation.
     */
    private final Map<String, VirtualIPStatus> due = new ConcurrentHashMap<>();

    /**
     * @param watch has the agents' state
     * @param agents connects to agents
     * @param poster posts Events
     * @param nanos a monotonic clock
     */
    public VirtualIPReconciler(
            QuorumWatch watch,
            AgentSwitchboard agents,
            EventPoster poster,
            LongSupplier nanos,
            InstantSource wall,
            MeterRegistry metrics) {
        this.watch = watch;
        this.agents = agents;
        this.poster = poster;
        this.nanos = nanos;
        this.wall = wall;
        this.subnets = new SubnetWarnings(agents, poster, wall);
        this.moves = new MoveRequests(new MovesUnderway(nanos), poster, wall);
        this.reconciled = Counter.builder("quorumvip.operator.reconciles")
                .description("Reconciliations of VirtualIPs")
                .register(metrics);
        this.written = Counter.builder("quorumvip.operator.status.writes")
                .description("Number of VirtualIP status updates")
                .register(metrics);
    }

    /** Whether an update of the resource needs a reconciliation. A status that this reconciler wrote does not. */
    public boolean isNews(VirtualIP now, VirtualIP before) {
        ObjectMeta a = before.getMetadata();
        ObjectMeta b = now.getMetadata();
        // After etcd was restored from a backup, another spec may have the same generation.
        return !Objects.equals(a.getGeneration(), b.getGeneration())
                || !Objects.equals(before.getSpec(), now.getSpec())
                || !Objects.equals(a.getLabels(), b.getLabels())
                || !Objects.equals(a.getAnnotations(), b.getAnnotations())
                || !Objects.equals(a.getFinalizers(), b.getFinalizers())
                || !Objects.equals(a.getDeletionTimestamp(), b.getDeletionTimestamp())
                || !Objects.equals(a.getUid(), b.getUid())
                || !Objects.equals(now.getStatus(), due.get(b.getUid()));
    }

    @Override
    public List<EventSource<?, VirtualIP>> prepareEventSources(EventSourceContext<VirtualIP> context) {
        cache = context.getPrimaryCache();
        return List.of(told);
    }

    /** The cache of VirtualIPs; empty until it is complete. */
    private Optional<IndexerResourceCache<VirtualIP>> completeCache() {
        return Optional.ofNullable(cache).filter(all -> told.isRunning());
    }

    /** Whether all VirtualIPs have been read. Before that, one that is not found may still exist. */
    public boolean known() {
        return completeCache().isPresent();
    }

    /** The VirtualIP of that name in the cache. */
    public Optional<VirtualIP> virtualIp(String name) {
        return Optional.ofNullable(cache).flatMap(all -> all.get(new ResourceID(name)));
    }

    /** All VirtualIPs; none until they have been read. */
    public List<VirtualIP> virtualIps() {
        return completeCache().map(all -> all.list().toList()).orElse(List.of());
    }

    /** The moves that users have just requested by annotation. The operator's own moves must go through it too. */
    public MovesUnderway movesUnderway() {
        return moves.underway();
    }

    /** The owners that VIPs can have, one for each VirtualIP; empty until all VirtualIPs have been read. */
    public Optional<Set<String>> owners() {
        return completeCache().map(all -> all.list().map(VipSpecs::owner).collect(Collectors.toSet()));
    }

    /**
     * The node expressions of all VirtualIPs, and the one that VirtualIPs of Services get; empty until all VirtualIPs
     * have been read.
     */
    public Optional<Set<List<NodeExpression>>> nodeConditions() {
        return completeCache()
                .map(all -> Stream.concat(
                                all.list().map(vip -> vip.getSpec().nodeExpressions()),
                                Stream.of(List.of(NodeExpression.NOT_EXCLUDED)))
                        .filter(conditions -> !conditions.isEmpty())
                        .collect(Collectors.toSet()));
    }

    /** Reconciles the VirtualIPs that a change of the agents' state affects. */
    public void changed(QuorumView before, QuorumView now) {
        noAgentsSince = now.reach() == Reach.NO_AGENTS
                ? Optional.ofNullable(noAgentsSince).orElseGet(nanos::getAsLong)
                : null;
        completeCache().ifPresent(all -> reconcileChanged(all, before, now));
    }

    private void reconcileChanged(IndexerResourceCache<VirtualIP> all, QuorumView before, QuorumView now) {
        if (!now.saysTheSameOfAll(before)) {
            all.list()
                    .filter(vip -> !ControlPlaneVips.isMirror(vip))
                    .map(ResourceID::fromResource)
                    .forEach(told::propagateEvent);
            return;
        }
        Set<String> names = new HashSet<>(now.vips().keySet());
        names.addAll(before.vips().keySet());
        names.stream()
                .filter(name -> !now.vip(name).equals(before.vip(name))
                        || !now.findingsOf(name).equals(before.findingsOf(name)))
                .map(ResourceID::new)
                .filter(id -> all.get(id)
                        .filter(vip -> !ControlPlaneVips.isMirror(vip))
                        .isPresent())
                .forEach(told::propagateEvent);
    }

    @Override
    public UpdateControl<VirtualIP> reconcile(VirtualIP vip, Context<VirtualIP> context) {
        reconciled.increment();
        QuorumView view = watch.view();
        if (view.equals(QuorumView.NOTHING)) {
            return UpdateControl.<VirtualIP>noUpdate().rescheduleAfter(AGENTS_ANSWER);
        }
        if (ControlPlaneVips.isMirror(vip)
                || view.vip(vip.getMetadata().getName())
                        .filter(ControlPlaneVips::isMirrored)
                        .isPresent()) {
            // The resource must not replace that definition. It is a mirror, or is about to become one.
            return UpdateControl.noUpdate();
        }
        VipSpec wanted = VipSpecs.of(vip);
        boolean programmed = view.vip(vip.getMetadata().getName())
                .filter(status -> isProgrammed(status, vip, wanted))
                .isPresent();
        Acceptance acceptance = program(vip, view, wanted, programmed, context.getClient());
        if (programmed) {
            watch.source().map(agents::to).ifPresent(agent -> moves.carryOut(vip, agent, context.getClient()));
        }
        VirtualIPStatus status = Statuses.of(vip, view, acceptance, programmed, wall.instant());
        subnets.check(vip, status.holder(), view);
        due.put(vip.getMetadata().getUid(), status);
        UpdateControl<VirtualIP> control = UpdateControl.noUpdate();
        // Reads the resource again. The status that was written last may have arrived since this reconciliation
        // started, and did not cause another one.
        VirtualIP latest = virtualIp(vip.getMetadata().getName()).orElse(vip);
        if (!status.equals(latest.getStatus())) {
            ConditionNotices.of(vip, status, wall.instant()).forEach(poster::tell);
            if (Statuses.lacksAgents(vip, view, acceptance)) {
                ConditionNotices.ofCauses(vip, view.causes(), wall.instant()).forEach(poster::tell);
            }
            written.increment();
            control = UpdateControl.patchStatus(statusOnly(vip, status));
        }
        if (programmed && sendOwnerKind(vip.getMetadata().getName(), view, wanted)) {
            return control.rescheduleAfter(AFTER_SILENCE);
        }
        return again(acceptance, view).map(control::rescheduleAfter).orElse(control);
    }

    /**
     * Completes a stored definition that lacks the owner's kind. Its spec is the same, so no condition changes meanwhile.
     *
     * @return false if the agents already have the kind
     */
    private boolean sendOwnerKind(String name, QuorumView view, VipSpec wanted) {
        String kind = wanted.ownerKind();
        if (kind == null || kind.equals(view.vip(name).orElseThrow().spec().ownerKind())) {
            return false;
        }
        watch.source().map(agents::to).ifPresent(agent -> Requests.put(agent, name, wanted, OptionalLong.empty()));
        return true;
    }

    @Override
    public ErrorStatusUpdateControl<VirtualIP> updateErrorStatus(
            VirtualIP vip, Context<VirtualIP> context, Exception failure) {
        // Helm does not upgrade CRDs, and the API server refuses a whole status that has an unknown field.
        if (String.valueOf(failure.getMessage()).contains("field not declared in schema")) {
            LOG.warn("the VirtualIP CRD is older than the operator. Apply the chart's crds directory");
        }
        return ErrorStatusUpdateControl.defaultErrorProcessing();
    }

    /** Sends the definition to the agents, unless they have it. */
    private Acceptance program(
            VirtualIP vip, QuorumView view, VipSpec wanted, boolean programmed, KubernetesClient client) {
        String name = vip.getMetadata().getName();
        Optional<VipStatus> told = view.vip(name);
        Optional<String> mismatch = VipSpecs.timingMismatch(vip.getSpec(), view.timings());
        if (mismatch.isPresent()) {
            return new Acceptance.Refused("TimingMismatch", mismatch.get());
        }
        if (programmed) {
            refusals.remove(vip);
            return new Acceptance.Accepted();
        }
        Optional<AgentApi> agent = watch.source().map(agents::to);
        if (!view.confirmed() || agent.isEmpty()) {
            return refusals.last(vip)
                    .or(() -> acceptedBefore(vip))
                    .orElse(new Acceptance.Open("the agents could not be reached yet"));
        }
        if (!isCompared(vip.getSpec().nodeExpressions(), view, told)) {
            return new Acceptance.Open("the operator is matching the nodes against spec.nodeExpressions");
        }
        Optional<Acceptance> refused = refusals.within(AFTER_REFUSAL, vip, nanos.getAsLong());
        if (refused.isPresent()) {
            return refused.get();
        }
        OptionalLong takeOver = mayTakeOver(vip, told, client)
                ? OptionalLong.of(told.orElseThrow().revision())
                : OptionalLong.empty();
        Acceptance acceptance = Requests.put(agent.get(), name, wanted, takeOver);
        if (acceptance instanceof Acceptance.Refused refusal) {
            refusals.add(vip, refusal, nanos.getAsLong());
        } else {
            refusals.remove(vip);
        }
        if (acceptance instanceof Acceptance.Told) {
            accepted.put(vip.getMetadata().getUid(), wanted);
        }
        return acceptance;
    }

    /**
     * Whether members already have the label that says if they meet these node expressions. At least the holder must
     * have it, otherwise it would release the VIP.
     */
    private static boolean isCompared(List<NodeExpression> conditions, QuorumView view, Optional<VipStatus> told) {
        if (conditions.isEmpty()) {
            return true;
        }
        Predicate<MemberStatus> compared = member -> member.labels().containsKey(NodeConditions.label(conditions));
        return view.members().values().stream().anyMatch(compared)
                && told.flatMap(vip -> Optional.ofNullable(vip.holder()))
                        .flatMap(holder -> Optional.ofNullable(view.members().get(holder.name())))
                        .filter(member -> member.labels().containsKey(NodeMembershipPlanner.NODE_LABEL))
                        .filter(compared.negate())
                        .isEmpty();
    }

    /** A spec that was accepted before counts as accepted while no agent can be asked. */
    private static Optional<Acceptance> acceptedBefore(VirtualIP vip) {
        return Conditions.current(vip, ConditionType.ACCEPTED)
                .filter(condition -> Conditions.TRUE.equals(condition.getStatus()))
                .map(condition -> new Acceptance.Accepted());
    }

    /**
     * Whether a definition of another owner, or a newer one, may be replaced. That is the case if a user removed the
     * finalizer of its VirtualIP, or if etcd was restored from a backup. This queries the API server, because the cache
     * may be stale.
     */
    private static boolean mayTakeOver(VirtualIP vip, Optional<VipStatus> told, KubernetesClient client) {
        Optional<VipSpec> there =
                told.map(VipStatus::spec).filter(spec -> spec.owner() != null && VipSpecs.isVirtualIp(spec.owner()));
        if (there.isEmpty()) {
            return false;
        }
        String name = vip.getMetadata().getName();
        String owner = String.valueOf(there.get().owner());
        if (!owner.equals(VipSpecs.owner(vip))) {
            return Orphans.isConfirmed(new Orphans.Orphan(name, owner), client);
        }
        long generation = vip.getMetadata().getGeneration();
        return Optional.ofNullable(there.get().ownerGeneration())
                        .filter(newer -> newer > generation)
                        .isPresent()
                && Optional.ofNullable(
                                client.resources(VirtualIP.class).withName(name).get())
                        .filter(now -> VipSpecs.owner(now).equals(owner))
                        .filter(now -> now.getMetadata().getGeneration() == generation)
                        .isPresent();
    }

    /**
     * Whether the agents have exactly this definition. The generation alone does not tell: after etcd was restored from
     * a backup, generations are used again.
     */
    private boolean isProgrammed(VipStatus told, VirtualIP vip, VipSpec wanted) {
        return Statuses.belongs(told, vip)
                && vip.getMetadata().getGeneration().equals(told.spec().ownerGeneration())
                && (wanted.equals(accepted.get(vip.getMetadata().getUid()))
                        || SpecComparison.isSame(wanted, told.spec()));
    }

    private static Optional<Duration> again(Acceptance acceptance, QuorumView view) {
        return switch (acceptance) {
            case Acceptance.Refused refused -> Optional.of(AFTER_REFUSAL);
            case Acceptance.Told told -> Optional.of(AFTER_SILENCE);
            case Acceptance.Open open when view.confirmed() -> Optional.of(AFTER_SILENCE);
            case Acceptance.Open open -> Optional.empty();
            case Acceptance.Accepted accepted -> Optional.empty();
        };
    }

    /** Writes a status outside a reconciliation. As the same field manager, each writer can remove what another has set. */
    static void applyStatus(KubernetesClient client, VirtualIP vip, VirtualIPStatus status) {
        PatchContext apply = new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager(NAME)
                .withForce(true)
                .build();
        client.resource(statusOnly(vip, status)).subresource("status").patch(apply);
    }

    /** The resource for a patch that changes only the status. */
    static VirtualIP statusOnly(VirtualIP vip, VirtualIPStatus status) {
        VirtualIP patch = new VirtualIP();
        patch.setMetadata(
                new ObjectMetaBuilder().withName(vip.getMetadata().getName()).build());
        patch.setSpec(null);
        patch.setStatus(status);
        return patch;
    }

    @Override
    public DeleteControl cleanup(VirtualIP vip, Context<VirtualIP> context) {
        reconciled.increment();
        QuorumView view = watch.view();
        String name = vip.getMetadata().getName();
        refusals.remove(vip);
        accepted.remove(vip.getMetadata().getUid());

        subnets.forget(vip);
        due.remove(vip.getMetadata().getUid());
        if (agentsGone(view)) {
            LOG.atWarn()
                    .addKeyValue("vip", name)
                    .log("no agent has run in the last minute; removing the VirtualIP's finalizer "
                            + "without deleting the VIP from the agents");
            return DeleteControl.defaultDelete();
        }
        Optional<AgentApi> agent = watch.source().map(agents::to);
        if (!view.confirmed() || agent.isEmpty()) {
            showWhileDeleting(vip, view, context.getClient());
            return DeleteControl.noFinalizerRemoval().rescheduleAfter(DELETION_POLL);
        }
        if (ControlPlaneVips.outlivesResource(name, view)) {
            LOG.atWarn().addKeyValue("vip", name).log("the VirtualIP was deleted, but the API server's VIP stays");
            return DeleteControl.defaultDelete();
        }
        try {
            // Asks the agent, because the view may be from before the deletion.
            Optional<VipStatus> there = agent.get().vip(name);
            if (there.isEmpty() || (there.get().confirmed() && !Statuses.belongs(there.get(), vip))) {
                return onceOutOfView(vip);
            }
            if (!there.get().beingDeleted()) {
                agent.get().deleteVip(name, VipSpecs.owner(vip));
                LOG.atInfo()
                        .addKeyValue("vip", name)
                        .log("VIP deleted; waiting until its addresses are removed from the nodes");
                if (agent.get().vip(name).isEmpty()) {
                    return onceOutOfView(vip);
                }
            }
        } catch (AgentCallException e) {
            LOG.atDebug()
                    .addKeyValue("vip", name)
                    .addKeyValue("reason", e.getMessage())
                    .log("the VIP could not be deleted yet");
        }
        return DeleteControl.noFinalizerRemoval().rescheduleAfter(DELETION_POLL.toMillis() / 10);
    }

    /** The deletion waits for the agents, so the status must say why, and must not stay Ready. */
    private void showWhileDeleting(VirtualIP vip, QuorumView view, KubernetesClient client) {
        if (view.confirmed() || view.equals(QuorumView.NOTHING)) {
            return;
        }
        Acceptance waiting =
                new Acceptance.Open("the deletion waits until the agents confirm that the addresses are removed");
        VirtualIPStatus status = Statuses.of(vip, view, waiting, false, wall.instant());
        if (status.equals(vip.getStatus())) {
            return;
        }
        try {
            applyStatus(client, vip, status);
        } catch (KubernetesClientException e) {
            LOG.atDebug()
                    .addKeyValue("vip", vip.getMetadata().getName())
                    .addKeyValue("reason", Reason.of(e))
                    .log("the status could not be written yet");
        }
    }

    /** While the view has a VIP, no Service gets its addresses. They must be free when the resource is gone. */
    private DeleteControl onceOutOfView(VirtualIP vip) {
        boolean inView = watch.view()
                .vip(vip.getMetadata().getName())
                .filter(status -> Statuses.belongs(status, vip))
                .isPresent();
        return inView
                ? DeleteControl.noFinalizerRemoval().rescheduleAfter(DELETION_POLL)
                : DeleteControl.defaultDelete();
    }

    private boolean agentsGone(QuorumView view) {
        Long since = noAgentsSince;
        return view.reach() == Reach.NO_AGENTS
                && since != null
                && nanos.getAsLong() - since >= NO_AGENTS_PATIENCE.toNanos();
    }
}
