package dev.quorumvip.agent.quorum.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader hears B and C. */
class LinkLossesTest {
    private static final NodeId B = new NodeId(2);
    private static final NodeId C = new NodeId(3);

    private final Set<NodeId> alive = new HashSet<>(Set.of(B, C));
    private final LinkLosses losses = new LinkLosses(alive::contains);
    private final Random random = new Random(1);
    private long round;

    @Test
    void blamesTheNodeThatLosesRenewalsUntilItsLinkIsClean() {
        rounds(200, 0.4, 0);
        assertThat(losses.isLossy(B)).isTrue();
        assertThat(losses.isLossy(C)).isFalse();
        assertThat(losses.areAllLossy()).isFalse();

        rounds(200, 0.2, 0);
        assertThat(losses.isLossy(B)).as("better, but not clean").isTrue();

        rounds(64, 0, 0);
        assertThat(losses.isLossy(B)).isFalse();
    }

    @Test
    void blamesAVoterThatSendsWellButMissesTheLeadersRenewals() {
        everyOtherAckOfB(true);
        assertThat(losses.isLossy(B)).isTrue();

        losses.retain(alive, C::equals);
        rounds(1, 0, 0);
        assertThat(losses.isLossy(B)).as("as a spare, which sends no acks").isFalse();
    }

    @Test
    void aSpareDoesNotProveThatTheLeadersDatagramsArrive() {
        everyOtherAckOfB(false);
        assertThat(losses.isLossy(B)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.05, 0.1, 0.15, 0.2, 0.3, 0.5})
    void blamesNobodyInAnHourOfEqualLosses(double loss) {
        for (int i = 0; i < 36_000; i++) {
            rounds(1, loss, loss);
            assertThat(losses.isLossy(B) || losses.isLossy(C))
                    .as("round %d", round)
                    .isFalse();
        }
    }

    @Test
    void suspectsTheLeaderOnlyIfItHearsTwoLossyNodes() {
        rounds(200, 0.5, 0.5);
        assertThat(losses.areAllLossy()).isTrue();

        alive.remove(C);
        assertThat(losses.areAllLossy()).isFalse();
    }

    @Test
    void aSilentOrNewNodeDoesNotProveThatTheLeadersLinkIsClean() {
        rounds(200, 0, 0);
        alive.remove(C);
        rounds(200, 0.5, 1);
        assertThat(losses.isLossy(B)).isFalse();

        losses.retain(Set.of(B), voter -> true);
        alive.add(C);
        rounds(10, 0.5, 0);
        assertThat(losses.isLossy(B)).isFalse();
    }

    @Test
    void outagesAndNewSessionsAreNoLossyLink() {
        rounds(64, 0, 0);
        for (int outage = 0; outage < 10; outage++) {
            rounds(100, 1, 0);
            rounds(5, 0, 0);
        }
        for (int epoch = 2; epoch < 64; epoch++) {
            losses.renewed(B, epoch, round + 2L * epoch);
        }
        assertThat(losses.isLossy(B)).isFalse();
    }

    private void everyOtherAckOfB(boolean cVotes) {
        for (int i = 0; i < 64; i++) {
            rounds(1, 0, 0);
            if (cVotes) {
                losses.acknowledged(C, 1, round);
            }
            if (round % 2 == 0) {
                losses.acknowledged(B, 1, round);
            }
        }
    }

    private void rounds(int count, double lossOfB, double lossOfC) {
        for (int i = 0; i < count; i++) {
            round++;
            if (random.nextDouble() >= lossOfB) {
                losses.renewed(B, 1, round);
            }
            if (random.nextDouble() >= lossOfC) {
                losses.renewed(C, 1, round);
            }
        }
    }
}
