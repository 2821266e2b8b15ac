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
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Member 1 watches; each has opened session 1, unless told otherwise. */
class LevelWatchTest {
    private static final NodeId SELF = new NodeId(1);
    private static final Duration WINDOW = Duration.ofMinutes(7);
    private static final Set<SessionId> ALL = sessions(1, 2, 3);

    private final LevelWatch watch = new LevelWatch(SELF, WINDOW);
    private ClusterState state = founded();

    @Test
    void risesWhenAllHaveSupportedItForTheWindow() {
        assertThat(asked(0, ALL)).containsExactly(2L, 3L);
        answer(2, 1);
        answer(3, 1);
        watch.tick(state, ALL, 1);
        assertThat(watch.untilRise(state, 1)).contains(WINDOW);
        assertThat(watch.rise(state, WINDOW.toNanos())).isEmpty();
        assertThat(watch.rise(state, 1 + WINDOW.toNanos())).contains(FeatureLevel.NEWEST);
        apply(new Command.RaiseLevel(FeatureLevel.NEWEST));
        assertThat(watch.untilRise(state, Long.MAX_VALUE / 2))
                .as("it has risen")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWindowStartsAgainAfterADowngradeButNotAfterARestart(boolean downgraded) {
        watch.tick(state, ALL, 0);
        answer(2, 1);
        answer(3, 1);
        watch.tick(state, ALL, 0);
        apply(new Command.OpenSession(session(3, 2)));
        Set<SessionId> live = Set.of(session(1, 1), session(2, 1), session(3, 2));
        long now = WINDOW.toNanos();
        watch.tick(state, live, now);
        assertThat(watch.rise(state, now)).as("its release is unknown").isEmpty();

        answer(3, 2, downgraded ? FeatureLevel.BASE : FeatureLevel.NEWEST);
        answer(3, 2);
        watch.tick(state, live, now);

        assertThat(watch.untilRise(state, now)).contains(downgraded ? WINDOW : Duration.ZERO);
    }

    @Test
    void aMemberThatDoesNotAnswerKeepsItDown() {
        Duration hour = Duration.ofHours(1);
        watch.tick(state, ALL, 0);
        answer(2, 1);
        assertThat(asked(hour.toNanos(), ALL)).containsExactly(3L);
        assertThat(watch.rise(state, hour.toNanos())).isEmpty();
        assertThat(lacking(ALL)).containsExactly("n3 SILENT");
    }

    @Test
    void onlyAnAnswerShowsThatAMemberRunsAnOlderRelease() {
        assertThat(lacking(ALL)).as("before any request").containsExactly("n2 SILENT", "n3 SILENT");
        watch.tick(state, ALL, 0);
        answer(2, 1, FeatureLevel.BASE);
        watch.tick(state, ALL, Duration.ofHours(1).toNanos());
        assertThat(lacking(ALL)).containsExactly("n2 OLDER", "n3 SILENT");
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
        assertThat(lacking(live)).containsExactly("n3 SILENT");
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
        apply(new Command.RaiseLevel(FeatureLevel.NEWEST));
        assertThat(asked(later, ALL)).containsExactly(2L, 3L);
        answer(2, 1);
        assertThat(asked(later * 2, ALL)).containsExactly(3L);
    }

    @Test
    void whoCannotReadTheClustersLevelIsTooOldForIt() {
        apply(new Command.RaiseLevel(FeatureLevel.NEWEST));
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

    private List<String> lacking(Set<SessionId> live) {
        return watch.lacking(state, live).stream()
                .map(each -> each.member().name() + " " + each.why())
                .toList();
    }

    private void answer(long node, long epoch) {
        answer(node, epoch, FeatureLevel.NEWEST);
    }

    private void answer(long node, long epoch, FeatureLevel supported) {
        watch.answered(
                session(node, epoch), new Message.LevelReply(new UUID(1, 2), epoch, state.level(), supported, true));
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
                .apply(new Command.Found(
                        new UUID(1, 2), SELF, "n1", address(1), Optional.empty(), Optional.of(FeatureLevel.BASE)))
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
