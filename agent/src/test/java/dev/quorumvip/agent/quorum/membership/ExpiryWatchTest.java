package dev.quorumvip.agent.quorum.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.protocol.Message.CloseVerdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ExpiryWatchTest {
    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final NodeId C = new NodeId(3);
    private static final NodeId D = new NodeId(4);
    private static final SessionId DEAD = new SessionId(C, 7);
    private static final VoterSetVersion V1 = VoterSetVersion.FIRST;
    private static final VoterSet VOTERS = voters(V1, A, B, C);

    private final ExpiryWatch watch = new ExpiryWatch(20);

    @Test
    void asksFirstWhetherAMajorityWouldClose() {
        assertThat(watch.tick(List.of(DEAD), VOTERS, Optional.empty(), 0))
                .containsExactly(new ExpiryWatch.Ask(DEAD, V1, true));
        assertThat(watch.answered(A, DEAD, V1, true, CloseVerdict.CLOSED)).isFalse();
        assertThat(watch.tick(List.of(DEAD), VOTERS, Optional.empty(), 1))
                .as("not yet time to ask again")
                .isEmpty();
        assertThat(watch.answered(B, DEAD, V1, true, CloseVerdict.CLOSED)).isTrue();
        assertThat(watch.tick(List.of(DEAD), VOTERS, Optional.empty(), 2))
                .containsExactly(new ExpiryWatch.Ask(DEAD, V1, false));
    }

    @Test
    void isReadyOnlyAfterAMajorityClosedForGood() {
        untilClosing();
        assertThat(watch.ready(V1)).isEmpty();
        watch.answered(A, DEAD, V1, false, CloseVerdict.CLOSED);
        assertThat(watch.ready(V1)).isEmpty();
        assertThat(watch.answered(B, DEAD, V1, false, CloseVerdict.CLOSED)).isTrue();
        assertThat(watch.ready(V1)).containsExactly(DEAD);
    }

    @Test
    void countsOneVoterOnce() {
        untilClosing();
        watch.answered(A, DEAD, V1, false, CloseVerdict.CLOSED);
        watch.answered(A, DEAD, V1, false, CloseVerdict.CLOSED);
        assertThat(watch.ready(V1)).isEmpty();
    }

    @Test
    void countsNoRefusalAndNoStranger() {
        untilClosing();
        watch.answered(A, DEAD, V1, false, CloseVerdict.STILL_PROMISED);
        watch.answered(B, DEAD, V1, false, CloseVerdict.QUARANTINED);
        watch.answered(new NodeId(9), DEAD, V1, false, CloseVerdict.CLOSED);
        watch.answered(C, DEAD, V1, false, CloseVerdict.CLOSED);
        assertThat(watch.ready(V1)).isEmpty();
    }

    @Test
    void countsNoWillingnessAsAClose() {
        untilClosing();
        assertThat(watch.ready(V1)).isEmpty();
    }

    @Test
    void beginsAnewUnderAnotherVoterSet() {
        untilClosing();
        watch.answered(A, DEAD, V1, false, CloseVerdict.CLOSED);
        VoterSet next = voters(V1.next(), A, B, C, new NodeId(4));
        assertThat(watch.tick(List.of(DEAD), next, Optional.empty(), 50))
                .containsExactly(new ExpiryWatch.Ask(DEAD, V1.next(), true));
        watch.answered(B, DEAD, V1, false, CloseVerdict.CLOSED);
        assertThat(watch.ready(V1)).isEmpty();
        assertThat(watch.ready(V1.next())).isEmpty();
    }

    @Test
    void forgetsASessionThatRenewsAgain() {
        untilClosing();
        watch.tick(List.of(), VOTERS, Optional.empty(), 30);
        assertThat(watch.tick(List.of(DEAD), VOTERS, Optional.empty(), 31))
                .containsExactly(new ExpiryWatch.Ask(DEAD, V1, true));
    }

    @Test
    void halfOfAnEvenSetIsEnoughBecauseTheOtherHalfIsNoMajority() {
        VoterSet four = voters(V1, A, B, C, D);
        assertThat(closedBy(List.of(A), four, Optional.empty())).isFalse();
        assertThat(closedBy(List.of(A, B), four, Optional.empty())).isTrue();
    }

    /** Until the change has settled a lease may rest on a majority of the former voters: here B and C, or A alone. */
    @Test
    void whileAChangeSettlesEveryMajorityOfTheFormerVotersHasToHaveOneThatClosed() {
        VoterSet four = voters(V1.next(), A, B, C, D);
        VoterSet three = voters(V1, A, B, C);
        assertThat(closedBy(List.of(A, D), four, Optional.of(three))).isFalse();
        assertThat(closedBy(List.of(A, D), four, Optional.empty())).isTrue();
        assertThat(closedBy(List.of(A, B), four, Optional.of(three))).isTrue();

        VoterSet two = voters(V1.next(), A, B);
        assertThat(closedBy(List.of(B), two, Optional.of(voters(V1, A)))).isFalse();
        assertThat(closedBy(List.of(A), two, Optional.of(voters(V1, A)))).isTrue();
    }

    /** Whether that gets the session to its end: by their willingness first, and then by their closes. */
    private static boolean closedBy(List<NodeId> nodes, VoterSet voters, Optional<VoterSet> settling) {
        ExpiryWatch watch = new ExpiryWatch(20);
        for (boolean dryRun : List.of(true, false)) {
            watch.tick(List.of(DEAD), voters, settling, 0);
            boolean enough = false;
            for (NodeId node : nodes) {
                enough = watch.answered(node, DEAD, voters.version(), dryRun, CloseVerdict.CLOSED);
            }
            if (!enough) {
                return false;
            }
        }
        return watch.ready(voters.version()).equals(List.of(DEAD));
    }

    @Test
    void settlesWithAMajorityOfAnOddNumberOfFormerVoters() {
        SettleWatch settle = new SettleWatch(20);
        VoterSet former = voters(V1, A, B, C);
        assertThat(settle.tick(Optional.of(former), 0)).contains(former);
        assertThat(settle.tick(Optional.of(former), 1)).isEmpty();
        settle.settled(A, V1);
        settle.settled(new NodeId(4), V1);
        assertThat(settle.ready(former, 0)).isFalse();
        settle.settled(B, V1.next());
        assertThat(settle.ready(former, 0)).isFalse();
        settle.settled(B, V1);
        assertThat(settle.ready(former, 0)).isTrue();
        settle.tick(Optional.empty(), 30);
        assertThat(settle.ready(former, 0)).isFalse();
    }

    /** Of two voters one may be lost for good when they grow to three. */
    @Test
    void settlesWithHalfOfAnEvenNumberOfFormerVoters() {
        SettleWatch settle = new SettleWatch(20);
        VoterSet former = voters(V1, A, B);
        settle.tick(Optional.of(former), 0);
        assertThat(settle.ready(former, 0)).isFalse();
        settle.settled(C, V1);
        assertThat(settle.ready(former, 0)).isFalse();
        settle.settled(A, V1);
        assertThat(settle.ready(former, 0)).isTrue();
    }

    @Test
    void aNoticeSettlesAfterItsTimeAlsoUnderTheNextLeader() {
        SettleWatch settle = new SettleWatch(20);
        VoterSet former = voters(V1, A);
        settle.announced(A, V1, Duration.ofNanos(1_000), 0);
        settle.clear();
        settle.tick(Optional.of(former), 0);

        assertThat(settle.ready(former, 1_000))
                .as("the voter's clock may be slower")
                .isFalse();
        assertThat(settle.ready(former, 1_001)).isTrue();
    }

    private void untilClosing() {
        watch.tick(List.of(DEAD), VOTERS, Optional.empty(), 0);
        watch.answered(A, DEAD, V1, true, CloseVerdict.CLOSED);
        watch.answered(B, DEAD, V1, true, CloseVerdict.CLOSED);
        watch.tick(List.of(DEAD), VOTERS, Optional.empty(), 1);
    }

    static VoterSet voters(VoterSetVersion version, NodeId... nodes) {
        TreeMap<NodeId, ClusterAddress> members = new TreeMap<>();
        for (NodeId node : nodes) {
            members.put(node, ClusterAddress.parse("192.0.2." + node + ":8800"));
        }
        return new VoterSet(version, members);
    }
}
