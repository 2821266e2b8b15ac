package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.consul.LimitedConsul;
import dev.quorumvip.e2e.consul.LimitedConsul.Manner;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.WireProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Consul refuses three of four requests for their number: that takes the lock from nobody, and the VIP stays. */
@Tag("thorough")
@SuppressWarnings("NullAway.Init") // the fields are set before each test
class ElectLimitsIT extends ElectFixture {
    /** {@code ElectionUnderLimitsTest} has five minutes of it, many times, in virtual time. */
    private static final Duration LIMITED = Duration.ofSeconds(Integer.getInteger("quorumvip.limited.seconds", 20));

    private static final List<Manner> MANNERS = List.of(Manner.TOLD, Manner.KEPT, Manner.TOLD, Manner.KEPT);

    /** What the manual advises under heavy limits. The lease is as long, so a pause of a busy machine does not end it. */
    private static final String LOCK_DELAY = "--lock-delay=5s";

    private WireProbe probe;
    private LimitedConsul limited;

    @Override
    void begin() throws Exception {
        probe = WireProbe.start(network, VIP);
        limited = LimitedConsul.before(first(), consul.speakPlainly(first()));
    }

    @Override
    void end() throws Exception {
        if (limited != null) {
            limited.close();
        }
        if (probe != null) {
            probe.close();
        }
    }

    @Test
    void theVipStaysUnderRequestLimits() throws Exception {
        electors.start(first(), "--bind", LOCK_DELAY, "--addr=" + limited.address());
        awaitLeader(first());
        electors.start(other(first()), "--bind", LOCK_DELAY);
        awaitLogged(other(first()), "another node leads");
        awaitTrue(first() + " answers for the VIP", probe.answersFromNowOn(first().mac()::equals));
        int refused = limited.refused();
        Instant from = Instant.now();
        for (Manner manner : MANNERS) {
            limited.limit(manner);
            Thread.sleep(LIMITED.dividedBy(MANNERS.size()));
        }
        RecordingVerdict verdict = new RecordingVerdict(probe.recording(from, Instant.now()));
        System.out.printf(
                "elect: --bind, %d s of limits, %d requests refused: longest outage %d ms%n",
                LIMITED.toSeconds(),
                limited.refused() - refused,
                verdict.longestOutageSince(from).duration().toMillis());
        assertThat(electors.output(first())).doesNotContain("LOCK LOST");
        assertThat(verdict.holdings()).extracting(RecordingVerdict.Holding::mac).containsExactly(first().mac());
        assertThat(limited.refused() - refused).isGreaterThan((int) LIMITED.toSeconds());
    }
}
