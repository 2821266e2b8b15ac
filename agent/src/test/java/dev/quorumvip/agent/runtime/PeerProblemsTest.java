package dev.quorumvip.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import java.net.InetAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PeerProblemsTest {
    private static final InetAddress PEER = InetAddress.ofLiteral("192.0.2.12");

    private long now;
    private final PeerProblems problems = new PeerProblems(() -> now);

    @Test
    void aProblemLastsUntilItIsResolvedOrNotRepeated() {
        assertThat(reportAfter(100)).isZero();
        assertThat(reportAfter(20)).hasSeconds(20);
        assertThat(reportAfter(20)).hasSeconds(40);
        assertThat(reportAfter(30)).isZero();
        problems.resolved(PEER);
        assertThat(reportAfter(1)).isZero();
    }

    private Duration reportAfter(int seconds) {
        now += Duration.ofSeconds(seconds).toNanos();
        problems.report(PEER, new MachineDiagnostic.OtherSecret(PEER));
        return problems.duration(PEER);
    }
}
