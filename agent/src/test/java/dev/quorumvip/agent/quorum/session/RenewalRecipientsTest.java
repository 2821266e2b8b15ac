package dev.quorumvip.agent.quorum.session;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.D;
import static dev.quorumvip.agent.testkit.Sample.PROMISE;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.session;
import static dev.quorumvip.agent.testkit.Sample.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.protocol.Message.Renew;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The renewals of node A, whose leader is C. */
class RenewalRecipientsTest {
    private static final NodeId E = new NodeId(5);

    private final RenewalRecipients recipients = new RenewalRecipients(A);

    private VoterSet counted = voters(3, A, B, C);
    private VoterSet newest = counted;
    private long epoch = 1;
    private long round;
    private boolean eligible = true;
    private long raftIncarnation = 1;
    private int pages = 1;
    private List<Holding> holding = List.of();

    @Test
    void leavesAVoterOutTwiceInARowAtMost() {
        for (int i = 0; i < 2; i++) {
            assertThat(renew(A, B, C)).isEqualTo(addresses(B, C));
            assertThat(recipients.askedAll()).isTrue();
            assertThat(renew(A, C)).isEqualTo(addresses(C));
            assertThat(renew(A, C)).isEqualTo(addresses(C));
            assertThat(recipients.askedAll()).isFalse();
        }
    }

    @Test
    void asksAsManyAsAMajorityNeeds() {
        counted = newest = voters(5, A, B, C, D, E);
        renew(A, B, C, D, E);
        assertThat(renew()).isEqualTo(addresses(B, C));

        counted = newest = voters(6, A, B, C, D);
        renew(A, B, C, D);
        assertThat(renew()).isEqualTo(addresses(B, C));

        counted = newest = voters(8, A, C);
        renew(A, C);
        assertThat(renew()).isEqualTo(addresses(C));
    }

    @Test
    void asksAllAfterAnyAckWasMissing() {
        renew(A, C);
        assertThat(renew(B, C)).as("B did not answer").isEqualTo(addresses(B, C));
        assertThat(renew(A, B, C)).as("its own voter did not").isEqualTo(addresses(B, C));
        assertThat(renew(A)).isEqualTo(addresses(C));
        assertThat(renew()).as("the leader did not").isEqualTo(addresses(B, C));
    }

    @Test
    void countsOnlyAcksOfTheLastRound() {
        renew();
        renew(A, C);
        recipients.acknowledged(B, round - 1);
        assertThat(recipients.allAcknowledged()).isFalse();
        recipients.acknowledged(B, round);
        assertThat(recipients.allAcknowledged()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"session", "voters", "eligible", "raft peer", "pages", "holding"})
    void tellsAllOfAnyChange(String what) {
        renew(A, B, C);
        switch (what) {
            case "session" -> epoch++;
            case "voters" -> counted = newest = voters(5, A, B, C);
            case "eligible" -> eligible = false;
            case "raft peer" -> raftIncarnation++;
            case "pages" -> pages++;
            default -> holding = List.of(new Holding(new GrantNumber(1), 1, "eth0", 5));
        }
        assertThat(renew(A, B, C)).isEqualTo(addresses(B, C));
        assertThat(renew()).isEqualTo(addresses(C));
    }

    @Test
    void asksBothSetsWhileTheVotersChangeAndWaitsForTheNewOne() {
        newest = voters(5, A, C, D);
        renew(A, C, D);
        assertThat(recipients.allAcknowledged()).isTrue();
        assertThat(renew()).isEqualTo(addresses(B, C, D));
    }

    @Test
    void asksAllUnlessItAndTheLeaderAreVoters() {
        counted = newest = voters(3, B, C, D);
        renew(B, C, D);
        assertThat(renew()).isEqualTo(addresses(B, C, D));

        counted = newest = voters(5, A, B, D);
        renew(A, B, D);
        assertThat(renew()).isEqualTo(addresses(B, D));
    }

    /** A calm round, which these voters acknowledge. Returns where it went. */
    private List<ClusterAddress> renew(NodeId... acknowledging) {
        Renew renew = new Renew(
                CLUSTER,
                session(A, epoch),
                ++round,
                counted.version(),
                PROMISE,
                eligible,
                raftIncarnation,
                pages,
                holding);
        Collection<ClusterAddress> asked = recipients.majority(renew, counted, newest, C);
        Stream.of(acknowledging).forEach(voter -> recipients.acknowledged(voter, round));
        return List.copyOf(asked);
    }

    private static List<ClusterAddress> addresses(NodeId... voters) {
        return Stream.of(voters).map(voter -> address(voter)).toList();
    }
}
