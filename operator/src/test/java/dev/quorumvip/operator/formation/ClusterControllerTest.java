package dev.quorumvip.operator.formation;

import static dev.quorumvip.operator.PatientClient.LIMIT;
import static dev.quorumvip.operator.Samples.CLUSTER;
import static dev.quorumvip.operator.Samples.told;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.VipState;
import dev.quorumvip.crd.NodeExpression;
import dev.quorumvip.operator.Samples;
import dev.quorumvip.operator.members.NodeSource;
import dev.quorumvip.operator.members.ObservedNode;
import dev.quorumvip.operator.quorum.FakeAgents;
import dev.quorumvip.operator.quorum.QuorumListener;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.quorum.QuorumWatch;
import dev.quorumvip.operator.quorum.Reach;
import dev.quorumvip.operator.vip.Orphans;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Runs the controller one turn at a time, with agents, nodes and the founding record in memory. */
class ClusterControllerTest {
    private static final String ZONE = "example.org/room";

    private final FakeAgents agents = new FakeAgents(4);
    private final AtomicBoolean mandate = new AtomicBoolean(true);
    private final AtomicBoolean recovers = new AtomicBoolean();
    private final AtomicLong nanos = new AtomicLong();
    private final Store store = new Store();
    private final QuorumWatch watch =
            new QuorumWatch(agents, agents, new NoListener(), this::cluster, () -> 0, InstantSource.system());
    private final List<String> reports = new ArrayList<>();
    private Optional<Set<List<NodeExpression>>> conditions = Optional.of(Set.of());
    private final ClusterController keeper = new ClusterController(
            watch,
            agents,
            agents,
            new Nodes(),
            store,
            view -> recovers.getAndSet(false),
            new ClusterController.Settings("quorum-vip", 3, ZONE),
            new Orphans(() -> Optional.of(Set.of()), orphan -> true),
            (node, note) -> reports.add(node + ": " + note),
            () -> conditions,
            mandate::get,
            nanos::get);

    @AfterEach
    void close() {
        keeper.close();
        watch.close();
    }

    private Optional<String> cluster() {
        return keeper.cluster();
    }

    private void awaitAnswers() {
        await().atMost(LIMIT)
                .until(() -> watch.view().agents().size() == 4
                        && watch.view().agents().stream()
                                .allMatch(a -> a.state().isPresent()));
    }

    private void awaitConfirmation() {
        awaitAnswers();
        await().atMost(LIMIT).until(() -> watch.view().confirmed());
    }

    private void later(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private Stream<String> changes() {
        return agents.asked.stream().filter(ask -> ask.matches("(label|drain|remove|delete|found|join).*"));
    }

    @Test
    void warnsOnceOfAgentsInAnotherClusterButNotRightAfterARecovery() {
        store.known = new Founding(List.of(), Optional.of("recovered"));
        watch.start();
        awaitAnswers();
        Logger log = (Logger) LoggerFactory.getLogger(ClusterController.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);
        try {
            recovers.set(true);
            keeper.tick();
            assertThat(lines.list).extracting(ILoggingEvent::getLevel).doesNotContain(Level.WARN);
            later(Duration.ofHours(1));
            keeper.tick();
            keeper.tick();
            assertThat(lines.list)
                    .filteredOn(line -> line.getLevel().equals(Level.WARN))
                    .extracting(ILoggingEvent::getMessage)
                    .containsExactly("the operator cannot manage the cluster until the cause is fixed");
        } finally {
            log.detachAppender(lines);
        }
    }

    @Test
    void changesNoAgentWhileAnotherReplicaMayLead() {
        store.known = new Founding(List.of(), Optional.of(CLUSTER));
        agents.vips.put("web", told("web", VipState.HELD, "n1"));
        watch.start();
        awaitConfirmation();
        mandate.set(false);

        keeper.tick();
        later(Duration.ofHours(1));
        keeper.tick();

        assertThat(changes()).isEmpty();
        mandate.set(true);
        keeper.tick();
        // The node cache may be as stale as the Lease was.
        assertThat(changes()).isEmpty();
        later(Duration.ofSeconds(10));
        keeper.tick();
        assertThat(changes()).contains("label n1", "label n4");
        later(Duration.ofSeconds(30));
        keeper.tick();
        assertThat(changes()).contains("delete web of kubernetes/uid-of-web");
    }

    @Test
    void advisesRecoveryWhenAgentsKeepCrashingButNotWhileTheyStart() {
        store.known = new Founding(List.of(), Optional.of(CLUSTER), List.of("10.0.0.1:8800", "10.0.0.2:8800"));
        agents.withoutQuorum.add(1);
        agents.silent.addAll(Set.of(2, 3, 4));
        watch.start();
        await().atMost(LIMIT).until(() -> watch.view().reach() == Reach.NO_QUORUM);

        assertThat(causesAfterAnHour()).doesNotContain(Recovery.REQUEST);
        agents.crashing.addAll(Set.of("n2", "n3", "n4"));
        assertThat(causesAfterAnHour()).contains(Recovery.REQUEST + "=" + CLUSTER);
    }

    private String causesAfterAnHour() {
        for (int i = 0; i < 3; i++) {
            keeper.tick();
            later(Duration.ofMinutes(20));
        }
        return keeper.causes().toString();
    }

    @Test
    void concludesNothingBeforeTheAgentsHadTimeToAnswer() {
        store.known = new Founding(List.of(), Optional.of(CLUSTER));

        keeper.tick();
        assertThat(changes()).isEmpty();

        watch.start();
        awaitConfirmation();
        keeper.tick();
        assertThat(changes()).isNotEmpty();
    }

    @Test
    void followsTheClusterThatItRemembersAndReportsTheStray() {
        store.known = new Founding(List.of(), Optional.of(CLUSTER));
        agents.clusters.put(4, "another");
        agents.leader = 4;
        keeper.tick();
        watch.start();
        awaitConfirmation();
        keeper.tick();
        keeper.tick();

        assertThat(watch.source())
                .hasValueSatisfying(source -> assertThat(source.node()).isNotEqualTo("n4"));
        assertThat(changes()).contains("label n1");
        assertThat(reports)
                .singleElement()
                .satisfies(report -> assertThat(report).startsWith("n4: the agent belongs to cluster another"));
    }

    @Test
    void replacesOnlyTheLabelsThatItHasSeenAndTriesAgain() {
        store.known = new Founding(List.of(), Optional.of(CLUSTER));
        agents.members.put("n1", Samples.member(1, Map.of("rack", "1"), false, true));
        agents.changedMeanwhile = true;
        watch.start();
        awaitConfirmation();
        keeper.tick();
        assertThat(agents.asked).contains("refused n1 with {rack=1}");
        assertThat(changes()).isEmpty();

        agents.changedMeanwhile = false;
        keeper.tick();
        assertThat(changes()).contains("label n1");
    }

    /** A new replica would otherwise remove the labels of conditions that it has not read yet. */
    @Test
    void labelsNoMemberBeforeTheNodeExpressionsAreKnown() {
        store.known = new Founding(List.of(), Optional.of(CLUSTER));
        conditions = Optional.empty();
        watch.start();
        awaitConfirmation();
        keeper.tick();
        assertThat(changes()).isEmpty();

        conditions = Optional.of(Set.of(List.of(NodeExpression.NOT_EXCLUDED)));
        keeper.tick();
        assertThat(changes()).contains("label n1");
    }

    @Test
    void foundsANewClusterAfterTheLostClustersRecordWasDeleted() {
        store.known = new Founding(List.of("10.0.0.1:8800"), Optional.of("lost"));
        agents.clusters.clear();
        watch.start();
        awaitAnswers();
        keeper.tick();
        assertThat(changes()).isEmpty();
        assertThat(keeper.causes())
                .singleElement()
                .satisfies(cause -> assertThat(cause.message())
                        .endsWith("run: kubectl -n quorum-vip delete configmap quorum-vip-cluster"));

        store.known = null;
        keeper.tick();
        keeper.tick();

        assertThat(changes()).contains("found");
    }

    @Test
    void restoresTheDeletedRecordOfAWorkingClusterEvenBesideAnAgentOfAnother() {
        Founding record = new Founding(List.of("10.0.0.1:8800"), Optional.of(CLUSTER));
        store.known = record;
        agents.clusters.put(4, "another");
        keeper.tick();
        watch.start();
        awaitConfirmation();
        keeper.tick();

        store.known = null;
        later(Duration.ofSeconds(2));
        keeper.tick();

        assertThat(store.known).isEqualTo(record);
    }

    @Test
    void choosesFoundersFromDifferentZonesByTheAgentsZoneLabel() {
        agents.clusters.clear();
        watch.start();
        awaitAnswers();

        keeper.tick();

        assertThat(store.known)
                .isEqualTo(new Founding(List.of("10.0.0.1:8800", "10.0.0.3:8800", "10.0.0.4:8800"), Optional.empty()));
    }

    @Test
    void closesWithoutBeingStarted() {
        keeper.close();
        assertThat(keeper.live()).isFalse();
    }

    /** Four nodes, of which the first two are in one zone. */
    private static final class Nodes implements NodeSource {
        @Override
        public List<ObservedNode> list() {
            return Stream.of(1, 2, 3, 4)
                    .map(number -> new ObservedNode(
                            "n" + number, Map.of(ZONE, "room-" + Math.max(2, number)), Optional.empty()))
                    .toList();
        }

        @Override
        public Set<String> up() {
            return Set.of("n1", "n2", "n3", "n4");
        }

        @Override
        public boolean known() {
            return true;
        }
    }

    private static final class Store implements FoundingRecordStore {
        private @Nullable Founding known;

        @Override
        public Optional<Founding> read() {
            return Optional.ofNullable(known);
        }

        @Override
        public boolean decide(Founding founding) {
            known = founding;
            return true;
        }

        @Override
        public boolean replace(Founding lost, Founding founding) {
            return lost.equals(known) && decide(founding);
        }

        @Override
        public void remember(Founding founding) {
            known = founding;
        }
    }

    private static final class NoListener implements QuorumListener {
        @Override
        public void changed(QuorumView before, QuorumView now) {}

        @Override
        public void happened(String clusterId, ClusterEvent event) {}
    }
}
