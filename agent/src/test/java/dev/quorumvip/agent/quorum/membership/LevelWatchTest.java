package dev.quorumvip.agent.quorum.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Member 1 watches; each has opened session 1, unless told otherwise. */
class LevelWatchTest {
    private static final NodeId SELF = new NodeId(1);
    private static final Duration WINDOW = Duration.ofMinutes(7);
    private static final FeatureLevel TWO = new FeatureLevel(2);
    private static final Set<SessionId> ALL = sessions(1, 2, 3);

    private boolean restarted;
    private final LevelWatch watch = new LevelWatch(SELF, WINDOW, () -> restarted);
    private ClusterState state = founded();

    @Test
    void risesSoonInANewClusterWhereAllCanReadIt() {
        assertThat(asked(0, ALL)).containsExactly(2L, 3L);
        answer(2, 1);
        answer(3, 1);
        watch.tick(state, ALL, 1);
        assertThat(watch.rise(state, LevelWatch.NEW_CLUSTER.toNanos())).isEmpty();
        assertThat(watch.untilRise(state, 1)).contains(LevelWatch.NEW_CLUSTER);
        assertThat(watch.rise(state, 1 + LevelWatch.NEW_CLUSTER.toNanos())).contains(TWO);
        apply(new Command.RaiseLevel(TWO));
        assertThat(watch.untilRise(state, Long.MAX_VALUE / 2))
                .as("it has risen")
                .isEmpty();
    }

    @Test
    void leavesTimeToGoBackAfterARestart() {
        apply(new Command.OpenSession(new SessionId(new NodeId(3), 2)));
        Set<SessionId> live = Set.of(session(1, 1), session(2, 1), session(3, 2));
        watch.tick(state, live, 0);
        answer(2, 1);
        answer(3, 2, true);
        watch.tick(state, live, 0);
        assertThat(watch.rise(state, WINDOW.toNanos() - 1)).isEmpty();
        assertThat(watch.rise(state, WINDOW.toNanos())).contains(TWO);
    }

    @Test
    void leavesTimeToGoBackAfterItsOwnRestart() {
        restarted = true;
        watch.tick(state, ALL, 0);
        answer(2, 1);
        answer(3, 1);
        watch.tick(state, ALL, 0);
        assertThat(watch.untilRise(state, 0)).contains(WINDOW);
    }

    /** On a busy machine a new member may lose its first session while the cluster is being founded. */
    @Test
    void aMemberThatLostItsFirstSessionHasNotRestarted() {
        apply(new Command.OpenSession(session(3, 2)));
        Set<SessionId> live = Set.of(session(1, 1), session(2, 1), session(3, 2));
        watch.tick(state, live, 0);
        answer(2, 1);
        answer(3, 2);
        watch.tick(state, live, 0);
        assertThat(watch.untilRise(state, 0)).contains(LevelWatch.NEW_CLUSTER);
    }

    @Test
    void aMemberThatDoesNotAnswerKeepsItDownAndIsAskedEverLessOften() {
        int questions = 0;
        Duration hour = Duration.ofHours(1);
        for (long now = 0; now < hour.toNanos(); now += Duration.ofMillis(100).toNanos()) {
            questions += asked(now, ALL).contains(3L) ? 1 : 0;
            answer(2, 1);
        }
        assertThat(questions).isBetween(8, 14);
        assertThat(watch.rise(state, hour.toNanos())).isEmpty();
        assertThat(lacking(ALL)).containsExactly("n3 OLDER");
    }

    @Test
    void statusCallsNoMemberOlderBeforeItsAnswerIsDue() {
        long due = LevelWatch.ANSWER_DUE.toNanos();
        assertThat(seenLacking(0)).as("before any request").containsExactly("n2 SILENT", "n3 SILENT");

        watch.tick(state, ALL, 0);
        answer(2, 1);

        assertThat(seenLacking(due - 1)).as("n2 supports only level 2").containsExactly("n2 OLDER", "n3 SILENT");
        assertThat(seenLacking(due)).containsExactly("n2 OLDER", "n3 OLDER");
    }

    @Test
    void aSilentMemberKeepsItDownWhateverItSaidBefore() {
        watch.tick(state, ALL, 0);
        answer(2, 1);
        answer(3, 1);
        Set<SessionId> without3 = sessions(1, 2);
        watch.tick(state, without3, 1);
        assertThat(watch.rise(state, Duration.ofDays(3).toNanos())).isEmpty();
        assertThat(lacking(without3)).containsExactly("n3 SILENT");
    }

    @Test
    void anAnswerCountsNoLongerThanItsSession() {
        watch.tick(state, ALL, 0);
        answer(2, 1);
        answer(3, 1);
        apply(new Command.OpenSession(session(3, 2)));
        Set<SessionId> live = Set.of(session(1, 1), session(2, 1), session(3, 2));
        assertThat(asked(1, live)).containsExactly(3L);
        answer(3, 1);
        assertThat(lacking(live)).containsExactly("n3 OLDER");
        answer(3, 2);
        assertThat(lacking(live)).isEmpty();
    }

    @Test
    void tellsEverybodyWhenTheLevelHasRisen() {
        watch.tick(state, ALL, 0);
        answer(2, 1);
        answer(3, 1);
        long later = Duration.ofHours(1).toNanos();
        assertThat(asked(later, ALL)).isEmpty();
        apply(new Command.RaiseLevel(TWO));
        assertThat(asked(later, ALL)).containsExactly(2L, 3L);
        answer(2, 1);
        assertThat(asked(later * 2, ALL)).containsExactly(3L);
    }

    @Test
    void whoCannotReadTheClustersLevelIsTooOldForIt() {
        apply(new Command.RaiseLevel(TWO));
        watch.tick(state, ALL, 0);
        answer(2, 1);
        assertThat(watch.tooOld(state, 1))
                .as("nobody has had the time to answer")
                .isEmpty();
        assertThat(watch.tooOld(state, Duration.ofSeconds(1).toNanos())).containsExactly(new NodeId(3));
    }

    @Test
    void aLeavingMemberKeepsNothingDown() {
        apply(new Command.StartRemoval(new NodeId(3)));
        watch.tick(state, sessions(1, 2), 0);
        answer(2, 1);
        assertThat(lacking(sessions(1, 2))).isEmpty();
    }

    private List<Long> asked(long now, Set<SessionId> live) {
        return watch.tick(state, live, now).stream()
                .map(Member::id)
                .map(NodeId::value)
                .toList();
    }

    private List<String> seenLacking(long now) {
        return watch.seenLacking(state, FeatureLevel.NEWEST, ALL, now).stream()
                .map(each -> each.member().name() + " " + each.why())
                .toList();
    }

    private List<String> lacking(Set<SessionId> live) {
        return watch.lacking(state, TWO, live).stream()
                .map(each -> each.member().name() + " " + each.why())
                .toList();
    }

    private void answer(long node, long epoch) {
        answer(node, epoch, false);
    }

    private void answer(long node, long epoch, boolean afterRestart) {
        watch.answered(
                session(node, epoch), new Message.LevelReply(new UUID(1, 2), epoch, state.level(), TWO, afterRestart));
    }

    private void apply(Command command) {
        ClusterState.Applied applied = state.apply(command);
        assertThat(applied.outcome().accepted()).isTrue();
        state = applied.state();
    }

    private static SessionId session(long node, long epoch) {
        return new SessionId(new NodeId(node), epoch);
    }

    private static Set<SessionId> sessions(long... nodes) {
        return LongStream.of(nodes).mapToObj(node -> session(node, 1)).collect(Collectors.toSet());
    }

    private static ClusterState founded() {
        ClusterState state = ClusterState.unfounded()
                .apply(new Command.Found(new UUID(1, 2), SELF, "n1", address(1)))
                .state();
        for (long node = 2; node <= 3; node++) {
            state = state.apply(new Command.AddMember(new NodeId(node), "n" + node, address(node)))
                    .state();
        }
        for (SessionId session : ALL) {
            state = state.apply(new Command.OpenSession(session)).state();
        }
        return state;
    }

    private static ClusterAddress address(long node) {
        return ClusterAddress.parse("10.0.0." + node + ":8800");
    }
}
