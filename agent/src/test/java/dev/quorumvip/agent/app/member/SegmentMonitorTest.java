package dev.quorumvip.agent.app.member;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.ReconfigurationEpoch;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.serving.layer2.announcement.Interest;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.agent.serving.layer2.conflict.ClaimProbe;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SegmentMonitorTest {
    private static final VipAddress WEB = VipAddress.parse("192.0.2.100/24");

    /** Nothing else happens between the question and the answer, such as a voter's word, that would have it listen. */
    @Test
    void listensForTheAnswerToItsFirstQuestion() {
        try (MemberBench bench = new MemberBench()) {
            bench.start();
            bench.confirm();
            assignWeb(bench, A);
            bench.loop.advance(ClaimProbe.JITTER);
            assertThat(bench.cluster().segment().listensFor(WEB.ip())).isTrue();
            assertThat(bench.ports.filters().getLast()).isEqualTo(new Interest(Set.of(WEB.ip()), Set.of(WEB.ip())));
        }
    }

    /** A VIP that comes from another node is bound without a probe. */
    @Test
    void getsClaimsOfAnAddressThatItTakesOver() {
        try (MemberBench bench = new MemberBench()) {
            bench.start();
            bench.confirm();
            bench.log.append(new Command.SetVip("web", VipDefinition.of(WEB)));
            bench.log.append(new Command.Assign("web", session(A, 1), TransitionReason.FIRST_ASSIGNMENT, 1_000));
            bench.moved();
            bench.confirmedFor(Duration.ofSeconds(1));
            assertThat(bench.addresses.ours()).hasSize(1);
            assertThat(bench.ports.filters().getLast().claims()).containsExactly(WEB.ip());
        }
    }

    /** It would go on to compare who answers with who had the VIP when it stopped. */
    @Test
    void doesNotWatchTheVipsOfOthersOnceItIsNoVoter() {
        try (MemberBench bench = new MemberBench()) {
            bench.start();
            bench.confirm();
            bench.log.append(new Command.OpenSession(session(B, 1)));
            assignWeb(bench, B);
            assertThat(stepsListeningForWeb(bench))
                    .as("only after each request")
                    .isBetween(1, 20);
            assertThat(bench.ports.filters())
                    .as("one filter for all requests")
                    .containsOnlyOnce(new Interest(Set.of(WEB.ip()), Set.of()));
            bench.log.empty();
            bench.moved();
            bench.loop.advance(Duration.ofSeconds(2));
            assertThat(stepsListeningForWeb(bench)).isZero();
        }
    }

    /** As in a new cluster, whose first VIPs are assigned before its voters are complete. */
    @Test
    void watchesTheVipsOfOthersOnceItBecomesAVoter() {
        try (MemberBench bench = new MemberBench()) {
            bench.start();
            bench.confirm();
            bench.log.append(new Command.OpenSession(session(B, 1)));
            VoterSet all = bench.log.state().voters().orElseThrow();
            SortedMap<NodeId, ClusterAddress> others = new TreeMap<>(all.members());
            others.remove(A);
            changeVoters(bench, others);
            assignWeb(bench, B);
            assertThat(stepsListeningForWeb(bench)).isZero();

            changeVoters(bench, all.members());

            assertThat(stepsListeningForWeb(bench)).isPositive();
        }
    }

    private static void changeVoters(MemberBench bench, SortedMap<NodeId, ClusterAddress> voters) {
        ClusterState before = bench.log.state();
        bench.log.append(new Command.ChangeVoters(
                ReconfigurationEpoch.NONE, before.voters().orElseThrow().version(), voters));
        VoterSet changed = bench.log.state().voters().orElseThrow();
        assertThat(changed.members()).isEqualTo(voters);
        bench.log.append(new Command.Settled(changed.version()));
        bench.moved();
    }

    /** Of a hundred steps of 100 ms, in which a witness asks twice. */
    private static int stepsListeningForWeb(MemberBench bench) {
        int listening = 0;
        for (int step = 0; step < 100; step++) {
            bench.loop.advance(Duration.ofMillis(100));
            listening += bench.cluster().segment().listensFor(WEB.ip()) ? 1 : 0;
        }
        return listening;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void judgesWhoAnswersOnlyWithALogThatIsUpToDate(boolean behind) {
        try (MemberBench bench = new MemberBench()) {
            bench.start();
            bench.confirm();
            bench.log.lead(false, B);
            bench.log.append(new Command.OpenSession(session(B, 1)));
            bench.log.append(new Command.DescribeMember(B, new TreeMap<>(), List.of(new MacAddress(2))));
            assignWeb(bench, B);
            if (behind) {
                bench.behind();
            }
            NeighbourClaim another = new NeighbourClaim(WEB.ip(), new MacAddress(9), NeighbourClaim.Kind.ANSWER);
            for (int i = 0; i < 300; i++) {
                bench.loop.advance(Duration.ofMillis(100));
                bench.loop.run(() -> bench.cluster().segment().heard(MemberBench.ETH0, another));
            }
            assertThat(bench.outbox.take(Message.Conflict.class).isEmpty()).isEqualTo(behind);
        }
    }

    @Test
    void theFeatureLevelNeverFalls() {
        try (MemberBench bench = new MemberBench()) {
            bench.log.append(new Command.RaiseLevel(FeatureLevel.NEWEST));
            assertThat(bench.loop.ask(bench.cluster()::level)).isEqualTo(FeatureLevel.NEWEST);
            bench.log.empty();
            assertThat(bench.loop.ask(bench.cluster()::level)).isEqualTo(FeatureLevel.NEWEST);
        }
    }

    private static void assignWeb(MemberBench bench, NodeId holder) {
        bench.log.append(new Command.SetVip("web", VipDefinition.of(WEB)));
        bench.log.append(new Command.Assign("web", session(holder, 1), TransitionReason.FIRST_ASSIGNMENT, 0));
        bench.moved();
    }
}
