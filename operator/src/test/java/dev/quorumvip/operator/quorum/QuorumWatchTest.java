package dev.quorumvip.operator.quorum;

import static dev.quorumvip.operator.PatientClient.LIMIT;
import static dev.quorumvip.operator.Samples.NOON;
import static dev.quorumvip.operator.Samples.told;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.EventType;
import dev.quorumvip.api.ProofStatus;
import dev.quorumvip.api.SightingStatus;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.operator.Samples;
import dev.quorumvip.operator.agents.AgentPod;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class QuorumWatchTest {
    private final FakeAgents agents = new FakeAgents(3);
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final List<Reach> reached = new CopyOnWriteArrayList<>();
    private final AtomicLong looksAtTheClock = new AtomicLong();
    private volatile LongSupplier clock = System::nanoTime;
    private volatile @Nullable String remembered;
    private @Nullable QuorumWatch watch;

    private QuorumWatch watch() {
        QuorumWatch started = new QuorumWatch(
                agents,
                agents,
                new QuorumListener() {
                    @Override
                    public void changed(QuorumView before, QuorumView now) {
                        reached.add(now.reach());
                    }

                    @Override
                    public void happened(String clusterId, ClusterEvent event) {
                        heard.add(event.id());
                    }
                },
                () -> Optional.ofNullable(remembered),
                () -> {
                    looksAtTheClock.incrementAndGet();
                    return clock.getAsLong();
                },
                InstantSource.system());
        started.start();
        watch = started;
        return started;
    }

    @AfterEach
    void close() {
        if (watch != null) {
            watch.close();
            assertThat(watch.live()).isFalse();
        }
    }

    private static QuorumView awaitView(QuorumWatch watch, Predicate<QuorumView> expected) {
        return await().atMost(LIMIT).until(watch::view, expected);
    }

    private void awaitAsked(String what) {
        await().atMost(LIMIT).until(() -> agents.asked.contains(what));
    }

    private void awaitHeard(String id) {
        await().atMost(LIMIT).until(() -> heard.contains(id));
    }

    private static void awaitSource(QuorumWatch watch, String... nodes) {
        await().atMost(LIMIT)
                .until(() -> watch.source()
                        .map(AgentPod::node)
                        .filter(List.of(nodes)::contains)
                        .isPresent());
    }

    private static void awaitNoSource(QuorumWatch watch) {
        await().atMost(LIMIT).until(() -> watch.source().isEmpty());
    }

    private static ClusterEvent event(String id, String vip) {
        return new ClusterEvent(id, NOON, EventType.TRANSITION, vip, null, "n1", "n2", "MOVED", null, null);
    }

    private static boolean holderIs(QuorumView view, String node) {
        return view.vip("web")
                .map(VipStatus::holder)
                .filter(holder -> holder.name().equals(node))
                .isPresent();
    }

    @Test
    void readsFromTheLeader() {
        agents.leader = 2;
        agents.vips.put("web", told("web", VipState.HELD, "n1"));
        QuorumWatch watch = watch();
        QuorumView view = awaitView(watch, seen -> seen.confirmed() && holderIs(seen, "n1"));
        assertThat(view.members()).containsOnlyKeys("n1", "n2", "n3");
        awaitSource(watch, "n2");
    }

    @Test
    void readsAVipAgainAfterAnEvent() {
        // Nothing is read again because it is old.
        clock = () -> 0;
        agents.vips.put("web", told("web", VipState.HELD, "n1"));
        QuorumWatch watch = watch();
        awaitView(watch, view -> holderIs(view, "n1"));
        awaitAsked("follow n1");

        agents.vips.put("web", told("web", VipState.HELD, "n2"));
        agents.tell(event("9-0", "web"));

        awaitView(watch, view -> holderIs(view, "n2"));
        assertThat(heard).containsExactly("9-0");
    }

    @Test
    void continuesWithAnotherAgentAfterTheLastEvent() {
        AtomicLong nanos = new AtomicLong();
        clock = nanos::get;
        agents.vips.put("web", told("web", VipState.HELD, "n1"));
        watch();
        awaitAsked("follow n1");
        agents.tell(event("9-0", "web"));
        awaitHeard("9-0");

        agents.leader = 3;
        agents.silent.add(1);

        awaitAsked("follow n2 after 9-0");
        nanos.addAndGet(Sightings.ASK_MEMBERS.toNanos());
        awaitAsked("follow n3 after 9-0");
        assertThat(reached).containsOnly(Reach.CONFIRMED);
    }

    @Test
    void keepsTheLastReadOfBusyAgentsWhenItChangesItsSource() {
        AtomicLong nanos = new AtomicLong();
        clock = nanos::get;
        QuorumWatch watch = watch();
        awaitView(
                watch,
                view -> view.confirmed()
                        && view.agents().stream()
                                .allMatch(sight -> sight.standing().isPresent()));
        agents.busy = true;

        agents.leader = 2;
        nanos.set(Duration.ofSeconds(2).toNanos());
        awaitSource(watch, "n2");
        awaitLeaderOfN3(watch, 2);
        agents.leader = 1;
        nanos.set(Duration.ofSeconds(4).toNanos());
        assertThat(awaitLeaderOfN3(watch, 1).reach()).isEqualTo(Reach.CONFIRMED);
        assertThat(reached).containsOnly(Reach.CONFIRMED);

        agents.leader = 2;
        nanos.set(Duration.ofSeconds(10).toNanos());
        assertThat(awaitLeaderOfN3(watch, 2).reach()).isEqualTo(Reach.UNREACHABLE);
    }

    /** The first view after n3 has reported this leader. */
    private static QuorumView awaitLeaderOfN3(QuorumWatch watch, int leader) {
        return awaitView(
                watch,
                view -> view.agents()
                        .getLast()
                        .standing()
                        .map(ClusterStanding::leader)
                        .filter(reported -> reported.id() == leader)
                        .isPresent());
    }

    @Test
    void claimsNothingWithoutAQuorum() {
        agents.vips.put("web", told("web", VipState.HELD, "n1"));
        QuorumWatch watch = watch();
        awaitView(watch, QuorumView::confirmed);

        agents.withoutQuorum.addAll(List.of(1, 2, 3));

        QuorumView view = awaitView(watch, seen -> seen.reach() == Reach.NO_QUORUM);
        assertThat(view.vips()).isEmpty();
        assertThat(view.confirmedAt()).isPresent();
        awaitNoSource(watch);
    }

    @Test
    void ignoresTheTimesOfSightings() throws Exception {
        agents.vips.put("web", seenAt(NOON));
        QuorumWatch watch = watch();
        VipStatus before =
                awaitView(watch, view -> holderIs(view, "n1")).vip("web").orElseThrow();
        agents.asked.clear();

        agents.vips.put("web", seenAt(NOON.plusNanos(1)));

        await().atMost(LIMIT)
                .until(() ->
                        agents.asked.stream().filter("status of n1"::equals).count() >= 2);
        assertThat(awaitView(watch, QuorumView::confirmed).vip("web")).contains(before);
        assertThat(before.seen())
                .singleElement()
                .satisfies(seen -> assertThat(seen.macs()).containsExactly("02:00:00:00:00:01"));
    }

    @Test
    void ignoresTheMeasurementsOfMembers() {
        agents.members.replaceAll((name, member) -> member.withProof(provenAgo(10)));
        QuorumWatch watch = watch();
        QuorumView before = awaitView(watch, QuorumView::confirmed);

        agents.members.replaceAll((name, member) -> member.withProof(provenAgo(2_010)));
        agents.asked.clear();

        await().atMost(LIMIT)
                .until(() ->
                        agents.asked.stream().filter("status of n1"::equals).count() >= 2);
        assertThat(awaitView(watch, QuorumView::confirmed).members()).hasSize(3).isEqualTo(before.members());
    }

    private static ProofStatus provenAgo(long millis) {
        return new ProofStatus(true, millis, "OK", 1, 1L, List.of(), null);
    }

    private static VipStatus seenAt(Instant time) {
        return told("web", VipState.HELD, "n1")
                .withSeen(List.of(new SightingStatus("192.0.2.5", List.of("02:00:00:00:00:01"), "HOLDER", time, time)));
    }

    @Test
    void namesAgentsThatCannotBeReached() {
        agents.silent.addAll(List.of(1, 2, 3));
        QuorumWatch watch = watch();
        QuorumView view = awaitView(watch, seen -> seen.detail().contains("n3 (cannot reach"));
        assertThat(view.reach()).isEqualTo(Reach.UNREACHABLE);
    }

    @Test
    void pausesWhileAnAgentDoesNotAnswer() throws Exception {
        agents.hanging.add(3);
        QuorumWatch watch = watch();
        // After that, the watch no longer waits for the agent, but the call still runs.
        awaitView(watch, view -> view.confirmed() && view.agents().stream().anyMatch(QuorumWatchTest::isGivenUp));
        long before = looksAtTheClock.get();

        Thread.sleep(1_000);

        // About five turns, each with some readings of the clock. Without pauses, there would be many thousands.
        assertThat(looksAtTheClock.get() - before).isLessThan(500);
    }

    private static boolean isGivenUp(AgentSight sight) {
        return sight.agent().node().equals("n3")
                && sight.trouble().filter("no answer within 600 ms"::equals).isPresent();
    }

    @Test
    void namesTheAgentThatKeepsOthersFromFormingACluster() {
        agents.clusters.clear();
        agents.silent.add(3);
        QuorumWatch watch = watch();
        QuorumView view = awaitView(
                watch,
                seen -> seen.detail().contains("n1 is in no cluster")
                        && seen.detail().contains("n3 (cannot reach"));
        assertThat(view.reach()).isEqualTo(Reach.UNFORMED);
    }

    @Test
    void distinguishesUnlistedPodsFromNone() {
        agents.known = false;
        agents.vanish();
        QuorumWatch watch = watch();
        QuorumView view = awaitView(watch, seen -> seen.detail().contains("have not been listed yet"));
        assertThat(view.reach()).isEqualTo(Reach.UNREACHABLE);
        agents.known = true;
        awaitView(watch, seen -> seen.reach() == Reach.NO_AGENTS);
    }

    @Test
    void usesNoSourceWhileThereAreTwoClusters() {
        agents.clusters.put(3, "another");
        QuorumWatch watch = watch();
        awaitView(watch, view -> view.reach() == Reach.SPLIT);
        awaitNoSource(watch);
    }

    @Test
    void usesTheRememberedCluster() {
        agents.clusters.put(3, "another");
        agents.leader = 3;
        remembered = Samples.CLUSTER;
        QuorumWatch watch = watch();
        awaitView(watch, QuorumView::confirmed);
        awaitSource(watch, "n1", "n2");

        agents.clusters.replaceAll((number, cluster) -> "another");

        awaitView(watch, view -> view.reach() == Reach.SPLIT);
        awaitNoSource(watch);
    }

    @Test
    void noticesThatAllAgentsAreGone() {
        QuorumWatch watch = watch();
        awaitView(watch, QuorumView::confirmed);
        agents.vanish();
        awaitView(watch, view -> view.reach() == Reach.NO_AGENTS);
    }

    @Test
    void readsAVipAgainWhileItMoves() {
        agents.vips.put("web", told("web", VipState.ASSIGNED, "n1"));
        QuorumWatch watch = watch();
        awaitView(watch, view -> holderIs(view, "n1"));
        awaitAsked("vip web of n1");
        agents.vips.put("web", told("web", VipState.HELD, "n1"));
        awaitView(
                watch,
                view -> view.vip("web")
                        .map(VipStatus::state)
                        .filter(VipState.HELD::equals)
                        .isPresent());
    }
}
