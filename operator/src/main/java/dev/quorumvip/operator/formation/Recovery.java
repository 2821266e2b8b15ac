package dev.quorumvip.operator.formation;

import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.RecoveryPlan;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.operator.agents.AgentPod;
import dev.quorumvip.operator.agents.AgentSwitchboard;
import dev.quorumvip.operator.events.Notice;
import dev.quorumvip.operator.quorum.AgentSight;
import dev.quorumvip.operator.quorum.QuorumView;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a cluster whose majority is gone for good, when an administrator requests it on the ConfigMap.
 *
 * <pre>
 * After {@link #REQUEST} names the recorded cluster: the survivor with the newest log is recorded in {@link #SURVIVOR},
 *     so that a retry cannot found a second cluster on another one.
 * After that: the survivor founds a new cluster, whose id replaces the recorded one. The other agents leave the old
 *     cluster by themselves, and are told to join like new ones.
 * After success or refusal: both annotations are removed, so that a request never waits for a later outage.
 * After somebody ran {@code quorumvip recover} on an agent: the new cluster is recorded as well.
 * </pre>
 */
public final class Recovery {
    /** The annotation that requests a recovery. Its value is the id of the lost cluster. */
    public static final String REQUEST = "quorumvip.io/recover";

    /** The annotation that names the node on which the cluster is recovered. */
    static final String SURVIVOR = "quorumvip.io/recover-on";

    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    private static final Duration POLL = Duration.ofSeconds(2);

    /** Each answer takes 1.5 s, because the agent asks the other members. */
    private static final int ASKED_AT_ONCE = 100;

    /** An agent's plan, or why it has none. */
    private record Answer(AgentPod agent, Optional<RecoveryPlan> plan, Optional<String> refusal) {}

    private final ConfigMapFoundingStore store;
    private final AgentSwitchboard agents;
    private final BiConsumer<HasMetadata, Notice> events;
    private final LongSupplier nanos;
    private final InstantSource wall;
    private @Nullable Long polledAt;

    /** @param events posts an Event */
    public Recovery(
            ConfigMapFoundingStore store,
            AgentSwitchboard agents,
            BiConsumer<HasMetadata, Notice> events,
            LongSupplier nanos,
            InstantSource wall) {
        this.store = store;
        this.agents = agents;
        this.events = events;
        this.nanos = nanos;
        this.wall = wall;
    }

    /** Takes the next step, if one is due. Returns whether the ConfigMap now records a new cluster. */
    public boolean advance(QuorumView view) {
        long now = nanos.getAsLong();
        if (polledAt != null && now - polledAt < POLL.toNanos()) {
            return false;
        }
        polledAt = now;
        return store.get().map(map -> advance(map, view)).orElse(false);
    }

    private boolean advance(ConfigMap map, QuorumView view) {
        Map<String, String> annotations = map.getMetadata().getAnnotations();
        String cluster = ConfigMapFoundingStore.founding(map).clusterId().orElse("");
        String requested = annotations.get(REQUEST);
        if (requested == null) {
            return !view.confirmed() && !cluster.isEmpty() && follow(map, cluster, view);
        }
        if (cluster.isEmpty()) {
            return refuse(map, "no cluster has been founded yet");
        }
        if (!requested.equals(cluster)) {
            return refuse(map, REQUEST + " is '" + requested + "', but must be the cluster id " + cluster);
        }
        String survivor = annotations.get(SURVIVOR);
        if (survivor != null) {
            return recover(map, cluster, survivor, view);
        }
        return view.confirmed()
                ? refuse(map, "a majority of the voters is still reachable")
                : choose(map, cluster, view);
    }

    private boolean choose(ConfigMap map, String cluster, QuorumView view) {
        List<Answer> answers = askMembers(cluster, view);
        Optional<String> best = answers.stream()
                .filter(answer -> answer.refusal().isEmpty())
                .max(Comparator.comparingLong(
                        answer -> answer.plan().orElseThrow().logIndex()))
                .map(answer -> answer.agent().node());
        if (best.isEmpty()) {
            String why = answers.stream()
                    .map(answer -> cannotRecover(
                            answer.agent().node(), answer.refusal().orElseThrow()))
                    .collect(Collectors.joining("; "));
            return refuse(map, why.isEmpty() ? "no member of the cluster is reachable" : why);
        }
        store.annotate(SURVIVOR, best.get());
        return recover(map, cluster, best.get(), view);
    }

    /** An agent that was only slow counts as unreached in the view. It may have the newest log, so it is asked too. */
    private List<Answer> askMembers(String cluster, QuorumView view) {
        List<AgentPod> members = view.agents().stream()
                .filter(sight -> sight.clusterId().equals(Optional.of(cluster)))
                // A spare that has restarted without a quorum reports that it is joining.
                .filter(sight -> !sight.state().equals(Optional.of(MembershipState.REMOVED)))
                .map(AgentSight::agent)
                .toList();
        List<AgentSight> asked = view.agents().stream()
                .filter(sight ->
                        members.contains(sight.agent()) || sight.standing().isEmpty())
                .toList();
        return ask(asked).stream()
                .filter(answer -> members.contains(answer.agent())
                        || answer.plan().map(RecoveryPlan::clusterId).equals(Optional.of(cluster)))
                .toList();
    }

    private boolean recover(ConfigMap map, String cluster, String survivor, QuorumView view) {
        Optional<AgentPod> agent = view.agents().stream()
                .map(AgentSight::agent)
                .filter(pod -> pod.node().equals(survivor))
                .findFirst();
        if (agent.isEmpty()) {
            return refuse(map, "the node '" + survivor + "' has no agent");
        }
        try {
            return recovered(map, agents.to(agent.get()).recover(cluster), survivor);
        } catch (AgentCallException e) {
            if (e.status().orElse(HttpURLConnection.HTTP_UNAVAILABLE) < HttpURLConnection.HTTP_INTERNAL_ERROR) {
                return refuse(map, cannotRecover(survivor, String.valueOf(e.getMessage())));
            }
            // It may have been done. The call is idempotent.
            LOG.atWarn()
                    .addKeyValue("node", survivor)
                    .addKeyValue("reason", e.getMessage())
                    .log("the recovery request failed; retrying until the recovery annotations are removed");
            return false;
        }
    }

    private boolean follow(ConfigMap map, String cluster, QuorumView view) {
        List<AgentSight> elsewhere = view.agents().stream()
                .filter(sight -> sight.isAstray(cluster) && sight.leads())
                .toList();
        return ask(elsewhere).stream()
                .filter(answer -> answer.plan().map(RecoveryPlan::recoveredFrom).equals(Optional.of(cluster)))
                .findFirst()
                .map(answer -> recovered(
                        map,
                        answer.plan().map(RecoveryPlan::clusterId).orElseThrow(),
                        answer.agent().node()))
                .orElse(false);
    }

    private List<Answer> ask(List<AgentSight> sights) {
        return sights.stream()
                .gather(Gatherers.mapConcurrent(ASKED_AT_ONCE, sight -> ask(sight.agent())))
                .toList();
    }

    private Answer ask(AgentPod agent) {
        try {
            RecoveryPlan plan = agents.to(agent).recoveryPlan();
            return new Answer(agent, Optional.of(plan), Optional.ofNullable(plan.refusal()));
        } catch (AgentCallException e) {
            return new Answer(agent, Optional.empty(), Optional.of(String.valueOf(e.getMessage())));
        }
    }

    private static String cannotRecover(String node, String why) {
        return "node " + node + " cannot recover the cluster (" + why + ")";
    }

    private boolean recovered(ConfigMap map, String cluster, String survivor) {
        store.conclude(List.of(REQUEST, SURVIVOR), Optional.of(cluster));
        report(map, false, "Recovered", "the cluster was recovered on node " + survivor + ". Its new id is " + cluster);
        return true;
    }

    private boolean refuse(ConfigMap map, String why) {
        store.conclude(List.of(REQUEST, SURVIVOR), Optional.empty());
        report(map, true, "RecoveryRefused", "the recovery was refused and nothing was changed: " + why);
        return false;
    }

    private void report(ConfigMap map, boolean warning, String reason, String note) {
        (warning ? LOG.atWarn() : LOG.atInfo()).log(note);
        Instant now = wall.instant();
        events.accept(map, new Notice(FoundingRecordStore.NAME, now.toString(), warning, reason, "Recover", note, now));
    }
}
