package dev.quorumvip.operator.formation;

import static dev.quorumvip.operator.Samples.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.api.RecoveryPlan;
import dev.quorumvip.operator.PatientClient;
import dev.quorumvip.operator.Samples;
import dev.quorumvip.operator.events.Notice;
import dev.quorumvip.operator.quorum.AgentSight;
import dev.quorumvip.operator.quorum.FakeAgents;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.quorum.Reach;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(https = false, crud = true, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // the fields are set before each test
class RecoveryTest {
    private final FakeAgents agents = new FakeAgents(2);
    private final List<Notice> events = new ArrayList<>();
    private KubernetesClient client;
    private ConfigMapFoundingStore store;

    @BeforeEach
    void found() {
        store = new ConfigMapFoundingStore(client, "quorum-vip");
        store.decide(new Founding(List.of(), Optional.of(CLUSTER)));
    }

    private static RecoveryPlan plan(String cluster, @Nullable String recoveredFrom, long logIndex) {
        return new RecoveryPlan(cluster, recoveredFrom, null, logIndex, List.of(), List.of(), List.of());
    }

    /** Each time by a new replica of the operator. */
    private boolean advance(AgentSight... sights) {
        QuorumView view = new QuorumView(
                Reach.NO_QUORUM,
                "",
                Optional.empty(),
                Map.of(),
                Map.of(),
                Optional.empty(),
                List.of(),
                List.of(sights),
                Optional.empty());
        return new Recovery(store, agents, (about, notice) -> events.add(notice), () -> 0, InstantSource.system())
                .advance(view);
    }

    private Optional<String> recorded() {
        return store.read().flatMap(Founding::clusterId);
    }

    @Test
    void recoversOnceOnTheSurvivorWithTheNewestLog() {
        agents.plans.putAll(Map.of(1, plan(CLUSTER, null, 7), 2, plan(CLUSTER, null, 9)));
        assertThat(advance(Samples.member(1, CLUSTER), Samples.member(2, CLUSTER)))
                .isFalse();
        store.annotate(Recovery.REQUEST, CLUSTER);

        assertThat(advance(Samples.member(1, CLUSTER), Samples.member(2, CLUSTER)))
                .isTrue();

        assertThat(agents.asked).containsExactly("recover n2");
        assertThat(recorded()).contains("recovered");
        assertThat(events)
                .extracting(Notice::note)
                .containsExactly("the cluster was recovered on node n2. Its new id is recovered");
        assertThat(events).extracting(Notice::warning).containsExactly(false);
    }

    @Test
    void recoversOnASurvivorThatWasOnlySlowToAnswer() {
        agents.silent.add(1);
        agents.plans.put(2, plan(CLUSTER, null, 9));
        store.annotate(Recovery.REQUEST, CLUSTER);

        assertThat(advance(Samples.silent(1), Samples.silent(2))).isTrue();

        assertThat(agents.asked).containsExactly("recover n2");
    }

    @Test
    void neverRecoversOnASlowAgentOfAnotherCluster() {
        agents.silent.add(1);
        agents.plans.put(2, plan("another", null, 9));
        store.annotate(Recovery.REQUEST, CLUSTER);

        assertThat(advance(Samples.silent(1), Samples.silent(2))).isFalse();

        assertThat(agents.asked).isEmpty();
        assertThat(events).extracting(Notice::reason).containsExactly("RecoveryRefused");
    }

    @Test
    void neverTurnsToAnotherSurvivorAfterALostAnswer() {
        store.annotate(Recovery.REQUEST, CLUSTER);
        store.annotate(Recovery.SURVIVOR, "n2");
        agents.silent.add(2);
        assertThat(advance(Samples.member(1, CLUSTER), Samples.silent(2))).isFalse();
        assertThat(agents.asked).isEmpty();

        agents.silent.clear();
        assertThat(advance(Samples.member(1, CLUSTER), Samples.member(2, "recovered")))
                .isTrue();
        assertThat(agents.asked).containsExactly("recover n2");
    }

    @Test
    void refusesARequestForAnotherCluster() {
        store.annotate(Recovery.REQUEST, "true");
        assertThat(advance(Samples.member(1, CLUSTER))).isFalse();
        assertThat(agents.asked).isEmpty();
        assertThat(events)
                .extracting(Notice::note)
                .singleElement()
                .asString()
                .contains("must be the cluster id " + CLUSTER);
        assertThat(events).extracting(Notice::warning).containsExactly(true);
    }

    @Test
    void followsARecoveryByHandButNoUnrelatedCluster() {
        agents.plans.put(1, plan("new", null, 1));
        assertThat(advance(Samples.member(1, "new"))).isFalse();
        assertThat(recorded()).contains(CLUSTER);

        agents.plans.put(1, plan("new", CLUSTER, 1));
        assertThat(advance(Samples.member(1, "new"))).isTrue();
        assertThat(recorded()).contains("new");
    }
}
