package dev.quorumvip.operator.formation;

import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.crd.NodeExpression;
import dev.quorumvip.operator.agents.AgentApi;
import dev.quorumvip.operator.agents.AgentPod;
import dev.quorumvip.operator.agents.AgentPods;
import dev.quorumvip.operator.agents.AgentSwitchboard;
import dev.quorumvip.operator.members.MemberStep;
import dev.quorumvip.operator.members.NodeConditions;
import dev.quorumvip.operator.members.NodeMembershipPlanner;
import dev.quorumvip.operator.members.NodeSource;
import dev.quorumvip.operator.members.ObservedNode;
import dev.quorumvip.operator.quorum.AgentSight;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.quorum.QuorumWatch;
import dev.quorumvip.operator.quorum.Reach;
import dev.quorumvip.operator.runtime.Cause;
import dev.quorumvip.operator.runtime.Loop;
import dev.quorumvip.operator.runtime.Reason;
import dev.quorumvip.operator.vip.Orphans;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forms the agents' cluster, and synchronizes its members with the nodes. Twice a second, it executes the steps of
 * {@link FormationPlanner} and {@link NodeMembershipPlanner}. Failed steps are retried in the next iteration.
 *
 * <p>The decisions depend on the API server's Nodes, Pods and VirtualIPs. A replica that cannot reach the API server
 * keeps reading from the agents but changes nothing, because another replica may be the leader by now.
 */
public final class ClusterController extends Loop {
    /**
     * The operator's options that concern the cluster.
     *
     * @param namespace the namespace of the operator's ConfigMap
     * @param founders the number of founding members, if there are enough agents
     * @param zoneLabel the node label across whose values the founders are spread
     */
    public record Settings(String namespace, int founders, String zoneLabel) {}

    private static final Logger LOG = LoggerFactory.getLogger(ClusterController.class);

    private static final String HALTED = "the operator cannot manage the cluster until the cause is fixed";

    private static final Duration TICK = Duration.ofMillis(500);

    /** The time that informers need to catch up after the API server is back. They retry at least every 1.6 s. */
    private static final Duration CAUGHT_UP = Duration.ofSeconds(2);

    /** Kubernetes forgets Events after an hour. */
    private static final Duration REPORT_AGAIN = Duration.ofMinutes(30);

    /** A successful change appears in the view within this time. */
    private static final Duration SHOWN_WITHIN = Duration.ofSeconds(5);

    /** After a recovery, agents leave the lost cluster within this time. */
    private static final Duration LEFT_WITHIN = Duration.ofSeconds(30);

    /** How often the founding record is read, because it may be deleted or edited. */
    private static final Duration READ_AGAIN = Duration.ofSeconds(2);

    /** The agents' answers can be this much apart, so that a new member looks like one without data. */
    private static final Duration LOST_FOR = Duration.ofSeconds(5);

    private final QuorumWatch watch;
    private final AgentPods pods;
    private final AgentSwitchboard agents;
    private final NodeSource nodes;
    private final FoundingRecordStore store;
    private final Predicate<QuorumView> recovery;
    private final FormationPlanner formation;
    private final String recoverCommand;
    private final String zoneLabel;
    private final Orphans orphans;
    private final BooleanSupplier mandate;
    private NodeMembershipPlanner membership = new NodeMembershipPlanner();
    private Optional<Long> cutOffAt = Optional.empty();
    private Optional<Long> recoveredAt = Optional.empty();
    private Set<String> agentsSeen = Set.of();
    private long agentsSince;
    private String lastWord = "";
    private @Nullable Founding known;
    private long readAt;
    private volatile Optional<Founding> recorded = Optional.empty();
    private Optional<Long> lostAt = Optional.empty();
    private final BiConsumer<String, String> report;
    private final Supplier<Optional<Set<List<NodeExpression>>>> conditions;
    private final Map<String, Long> reported = new HashMap<>();
    private final Map<String, String> failures = new HashMap<>();

    /** The causes of the current iteration, and those of the last one. */
    private final List<Cause> found = new ArrayList<>();

    private volatile List<Cause> causes = List.of();

    /** Steps that the agents have accepted, but that may not appear in the view yet. */
    private final Map<MemberStep, Long> done = new HashMap<>();

    /**
     * Creates a controller without starting it.
     *
     * @param recovery advances a requested recovery, and returns whether the store now records a new cluster
     * @param report posts an Event about the node of that name
     * @param conditions the node expressions of the VirtualIPs; empty until they have been read
     * @param mandate whether no other replica can be leading
     */
    public ClusterController(
            QuorumWatch watch,
            AgentPods pods,
            AgentSwitchboard agents,
            NodeSource nodes,
            FoundingRecordStore store,
            Predicate<QuorumView> recovery,
            Settings settings,
            Orphans orphans,
            BiConsumer<String, String> report,
            Supplier<Optional<Set<List<NodeExpression>>>> conditions,
            BooleanSupplier mandate,
            LongSupplier nanos) {
        super("cluster-keeper", nanos);
        this.watch = watch;
        this.pods = pods;
        this.agents = agents;
        this.nodes = nodes;
        this.store = store;
        this.recovery = recovery;
        this.formation = new FormationPlanner(settings.founders(), settings.namespace());
        this.recoverCommand = "kubectl -n " + settings.namespace() + " annotate configmap " + FoundingRecordStore.NAME
                + " " + Recovery.REQUEST + "=";
        this.zoneLabel = settings.zoneLabel();
        this.orphans = orphans;
        this.report = report;
        this.conditions = conditions;
        this.mandate = mandate;
    }

    @Override
    public void start() {
        agentsSince = nanos.getAsLong();
        super.start();
    }

    /** The recorded cluster id; empty if there is none, or it has not been read yet. */
    public Optional<String> cluster() {
        return recorded.flatMap(Founding::clusterId);
    }

    /** The recorded members' cluster addresses. */
    public List<String> members() {
        return recorded.map(Founding::members).orElse(List.of());
    }

    /** Whether the recorded cluster has never been seen with a quorum. */
    public boolean isFounding() {
        return recorded.filter(founding -> founding.members().isEmpty()).isPresent();
    }

    /** What keeps the cluster from forming, or a node from taking part. */
    public List<Cause> causes() {
        return causes;
    }

    @Override
    protected void turn() throws InterruptedException {
        tick();
        Thread.sleep(TICK);
    }

    void tick() {
        found.clear();
        try {
            if (!nodes.known() || !pods.known()) {
                await(Cause.note("the nodes and the agent Pods have not been listed yet"));
            } else if (watch.view().equals(QuorumView.NOTHING)) {
                // If the agents are in two clusters, the view depends on the recorded cluster.
                remember();
                say("the operator is still reading the agents' state");
            } else if (isUpToDate()) {
                List<ObservedNode> there = nodes.list();
                if (recovery.test(watch.view())) {
                    known = null;
                    recoveredAt = Optional.of(nanos.getAsLong());
                }
                form(there);
                keepInStep(there);
                collectOrphans();
            }
        } catch (KubernetesClientException e) {
            String why = "cannot use the Kubernetes API: " + Reason.of(e);
            say(why);
            found.add(Cause.note("the operator " + why));
        }
        causes = List.copyOf(found);
    }

    private boolean isUpToDate() {
        long now = nanos.getAsLong();
        if (!mandate.getAsBoolean()) {
            cutOffAt = Optional.of(now);
            // Restarts the timers for missing nodes, and reads the founding record again.
            membership = new NodeMembershipPlanner();
            known = null;
            say("membership changes are paused because the Lease was not renewed recently");
            return false;
        }
        cutOffAt = cutOffAt.filter(at -> now - at < CAUGHT_UP.toNanos());
        return cutOffAt.isEmpty();
    }

    private void form(List<ObservedNode> there) {
        QuorumView view = watch.view();
        noteAgents(pods.list());
        remember();
        Map<String, String> zones = there.stream()
                .filter(node -> node.labels().containsKey(zoneLabel))
                .collect(Collectors.toMap(
                        ObservedNode::name, node -> node.labels().get(zoneLabel)));
        Duration unchanged = Duration.ofNanos(nanos.getAsLong() - agentsSince);
        Set<String> up = nodes.up();
        formation
                .next(view.agents(), zones, up, Optional.ofNullable(known), unchanged)
                .forEach(this::form);
        if (view.confirmed()) {
            cluster()
                    .ifPresent(id -> FormationPlanner.returned(
                                    view.agents(), view.members().values(), id)
                            .forEach(this::form));
        }
        adviseRecovery(view, up);
    }

    private void adviseRecovery(QuorumView view, Set<String> up) {
        long now = nanos.getAsLong();
        // An agent that keeps crashing is not merely slow.
        Set<String> mayStart = new HashSet<>(up);
        mayStart.removeAll(pods.crashing());
        boolean lost = view.reach() == Reach.NO_QUORUM
                && recorded.filter(founding -> FormationPlanner.hasLostMembers(view.agents(), mayStart, founding))
                        .isPresent();
        lostAt = lost ? Optional.of(lostAt.orElse(now)) : Optional.empty();
        if (lostAt.filter(at -> now - at >= LOST_FOR.toNanos()).isPresent()) {
            cluster()
                    .ifPresent(id -> found.add(Cause.note(
                            "if the missing nodes are permanently off or erased, or their agents cannot be repaired, run: "
                                    + recoverCommand + id)));
        }
    }

    private void remember() {
        long now = nanos.getAsLong();
        if (known != null && known.clusterId().isPresent() && now - readAt < READ_AGAIN.toNanos()) {
            return;
        }
        readAt = now;
        Optional<Founding> stored = store.read();
        // Deleting the record gives up a lost cluster. For one that works, it is a mistake.
        if (stored.isEmpty()
                && known != null
                && known.clusterId().isPresent()
                && watch.view().confirmed()
                && store.decide(known)) {
            LOG.atWarn().addKeyValue("name", FoundingRecordStore.NAME).log("restored the deleted ConfigMap");
            stored = store.read();
        }
        known = stored.orElse(null);
        recorded = stored;
    }

    /** The view may lag behind the list of agents, so both must be stable for a while. */
    private void noteAgents(List<AgentPod> listed) {
        Set<String> now = listed.stream().map(AgentPod::rest).collect(Collectors.toSet());
        now.addAll(watch.view().agents().stream()
                .map(AgentSight::agent)
                .map(AgentPod::rest)
                .toList());
        if (!now.equals(agentsSeen)) {
            agentsSeen = now;
            agentsSince = nanos.getAsLong();
        }
    }

    private void form(FormationStep step) {
        switch (step) {
            case FormationStep.Decide(Founding founding) -> {
                boolean first = store.decide(founding);
                LOG.atInfo()
                        .addKeyValue("founders", founding.founders())
                        .log(first ? "founders chosen" : "founders were chosen by another operator");
                known = null;
            }
            case FormationStep.Replace(Founding lost, Founding founding) -> {
                if (store.replace(lost, founding)) {
                    LOG.atWarn()
                            .addKeyValue("cluster", lost.clusterId().orElse(""))
                            .addKeyValue("founders", founding.founders())
                            .log("every member of the recorded cluster has lost its data; founding a new cluster");
                }
                known = null;
            }
            case FormationStep.Remember(Founding founding) -> {
                store.remember(founding);
                LOG.atInfo()
                        .addKeyValue("cluster", founding.clusterId().orElse(""))
                        .log("the agents have formed a cluster");
                known = null;
            }
            case FormationStep.Found(AgentPod agent, List<String> founders) ->
                tell(agent, "found", api -> api.found(founders));
            case FormationStep.Join(AgentPod agent, List<String> contacts) ->
                tell(agent, "join", api -> api.join(contacts));
            case FormationStep.Report(AgentPod agent, String why) -> report(agent, why);
            case FormationStep.Halt(String reason, String why) ->
                await(
                        isJustRecovered()
                                ? Cause.note("the agents are leaving the lost cluster")
                                : Cause.warning(reason, why));
            case FormationStep.Wait(String why) -> await(Cause.note(why));
        }
    }

    /** After a recovery, agents need some time to leave the lost cluster. */
    private boolean isJustRecovered() {
        return recoveredAt
                .filter(at -> nanos.getAsLong() - at < LEFT_WITHIN.toNanos())
                .isPresent();
    }

    private void report(AgentPod agent, String why) {
        if (isJustRecovered()) {
            return;
        }
        found.add(Cause.note("on node " + agent.node() + ", " + why));
        long now = nanos.getAsLong();
        Long before = reported.get(agent.node());
        if (before == null || now - before >= REPORT_AGAIN.toNanos()) {
            reported.put(agent.node(), now);
            LOG.atWarn()
                    .addKeyValue("node", agent.node())
                    .addKeyValue("reason", why)
                    .log("ignoring an agent of another cluster");
            report.accept(agent.node(), why);
        }
    }

    /** Also drops the cached founding record, because a user may delete the record to end the wait. */
    private void await(Cause cause) {
        found.add(cause);
        if (!cause.warning()) {
            say(cause.message());
        } else if (isNews(HALTED + cause.message())) {
            LOG.atWarn().addKeyValue("reason", cause.message()).log(HALTED);
        }
        known = null;
    }

    private void tell(AgentPod agent, String what, Call call) {
        if (asked(what + " " + agent.node(), agent, call)) {
            LOG.atInfo()
                    .addKeyValue("node", agent.node())
                    .addKeyValue("to", what)
                    .log("sent an instruction to an agent");
        }
    }

    private void keepInStep(List<ObservedNode> there) {
        QuorumView view = watch.view();
        Optional<AgentPod> source = watch.source();
        Optional<Set<List<NodeExpression>>> meant = conditions.get();
        // Without the labels of a condition that is not known yet, members would lose their VIPs.
        if (!view.confirmed() || source.isEmpty() || meant.isEmpty()) {
            return;
        }
        long now = nanos.getAsLong();
        done.values().removeIf(at -> now - at >= SHOWN_WITHIN.toNanos());
        List<AgentPod> listed = pods.list();
        Set<String> asked = labelsAskedFor(view);
        meant.get().stream().map(NodeConditions::label).forEach(asked::add);
        List<ObservedNode> labelled =
                NodeConditions.labelled(there, view.members().keySet(), meant.get());
        for (MemberStep step : membership.next(view.members().values(), labelled, listed, asked, now)) {
            if (done.containsKey(step)) {
                continue;
            }
            if (!asked(
                    step.getClass().getSimpleName() + " " + step.member(),
                    source.get(),
                    api -> carryOut(step, view, api))) {
                return;
            }
            done.put(step, now);
        }
    }

    private Set<String> labelsAskedFor(QuorumView view) {
        Set<String> names = new HashSet<>(Set.of(zoneLabel));
        view.vips().values().stream()
                .flatMap(vip -> Optional.ofNullable(vip.spec().nodeSelector()).stream())
                .map(Map::keySet)
                .forEach(names::addAll);
        return names;
    }

    private static void carryOut(MemberStep step, QuorumView view, AgentApi api) throws AgentCallException {
        switch (step) {
            case MemberStep.Label(String member, Map<String, String> labels, List<String> leftOut) -> {
                api.label(
                        member,
                        Objects.requireNonNull(view.members().get(member)).labels(),
                        labels);
                LOG.atInfo().addKeyValue("node", member).log("copied the node's labels to the agents' cluster");
                if (!leftOut.isEmpty()) {
                    LOG.atWarn()
                            .addKeyValue("node", member)
                            .addKeyValue("labels", String.join(", ", leftOut))
                            .log("the node has too many labels, so some were not copied to the agents. Labels that a "
                                    + "nodeSelector uses have priority");
                }
            }
            case MemberStep.Drain(String member, String why) -> {
                api.drain(member, true);
                LOG.atInfo()
                        .addKeyValue("node", member)
                        .addKeyValue("reason", why)
                        .log("member drained");
            }
            case MemberStep.Undrain(String member) -> {
                api.drain(member, false);
                LOG.atInfo().addKeyValue("node", member).log("member undrained");
            }
            case MemberStep.Remove(String member, String why) -> {
                api.remove(member);
                LOG.atInfo()
                        .addKeyValue("node", member)
                        .addKeyValue("reason", why)
                        .log("member removed");
            }
        }
    }

    private void collectOrphans() {
        Optional<AgentPod> source = watch.source();
        if (source.isEmpty()) {
            return;
        }
        for (Orphans.Orphan orphan : orphans.find(watch.view(), nanos.getAsLong())) {
            if (asked("delete " + orphan.vip(), source.get(), api -> api.deleteVip(orphan.vip(), orphan.owner()))) {
                LOG.atInfo().addKeyValue("vip", orphan.vip()).log("deleted a VIP whose VirtualIP no longer exists");
            }
        }
    }

    private interface Call {
        void on(AgentApi api) throws AgentCallException;
    }

    /** Calls the agent, and logs each distinct failure once. */
    private boolean asked(String what, AgentPod agent, Call call) {
        try {
            call.on(agents.to(agent));
            failures.remove(what);
            return true;
        } catch (AgentCallException e) {
            if (e.reason().filter(ProblemReason.ALREADY_MEMBER::equals).isPresent()) {
                // The agent has become a member since it was last queried.
                return false;
            }
            String why = String.valueOf(e.getMessage());
            found.add(Cause.note("the request '" + what + "' to the agent on node " + agent.node() + " fails: " + why));
            if (!why.equals(failures.put(what, why))) {
                LOG.atWarn()
                        .addKeyValue("node", agent.node())
                        .addKeyValue("wanted", what)
                        .addKeyValue("reason", why)
                        .log("a request to an agent failed; trying again");
            }
            return false;
        }
    }

    private void say(String word) {
        if (isNews(word)) {
            LOG.atInfo().addKeyValue("reason", word).log("waiting");
        }
    }

    private boolean isNews(String word) {
        boolean news = !word.equals(lastWord);
        lastWord = word;
        return news;
    }
}
