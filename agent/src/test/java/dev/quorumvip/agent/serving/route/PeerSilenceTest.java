package dev.quorumvip.agent.serving.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PeerSilenceTest {
    private static final Duration CHECK = Duration.ofMillis(250);

    private final PeerSilence silence = new PeerSilence(0);
    private long now;
    private long acknowledged = 48;
    private boolean outstanding;
    private boolean answersPings = true;
    private int pings;

    @Test
    void aPeerThatAcknowledgesKeepalivesIsNotPinged() {
        for (int second = 0; second < 10; second++) {
            acknowledged += 19;
            assertThat(after(Duration.ofSeconds(1))).isZero();
        }
        assertThat(pings).isZero();
    }

    @Test
    void lastsUntilOutstandingDataIsAcknowledged() {
        outstanding = true;
        assertThat(after(Duration.ofSeconds(3))).hasMillis(2_750);

        acknowledged += 19;
        assertThat(after(CHECK)).isZero();
    }

    @Test
    void pingsFindADeadLinkBetweenRareKeepalives() {
        assertThat(after(Duration.ofSeconds(10))).isZero();

        answersPings = false;
        assertThat(after(Duration.ofSeconds(4))).isGreaterThanOrEqualTo(Duration.ofMillis(2_500));

        answersPings = true;
        assertThat(after(CHECK)).isZero();
    }

    @Test
    void aPeerThatNeverAnsweredPingsIsNotSilentAndIsRarelyPinged() {
        answersPings = false;
        assertThat(after(Duration.ofSeconds(60))).isZero();
        assertThat(pings).isEqualTo(2);
    }

    @Test
    void aNewFirewallRuleAgainstPingsCountsOnlyUntilTheNextKeepalive() {
        after(Duration.ofSeconds(10));
        answersPings = false;
        assertThat(after(Duration.ofSeconds(10))).isPositive();

        acknowledged += 19;
        assertThat(after(Duration.ofSeconds(60))).isZero();
    }

    private Duration after(Duration time) {
        for (long end = now + time.toNanos(); now < end; ) {
            now += CHECK.toNanos();
            silence.observe(now, acknowledged, outstanding, () -> {
                pings++;
                return answersPings;
            });
        }
        return silence.at(now);
    }
}
