package dev.quorumvip.agent.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic.CheckFails;
import dev.quorumvip.api.CheckStatus;
import dev.quorumvip.api.HealthReport;
import dev.quorumvip.api.VipHealthStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailingChecksTest {
    @Test
    void vipsWithTheSameFailureShareAFinding() {
        Instant at = Instant.EPOCH;
        CheckStatus forbidden = new CheckStatus("app", "exec", "FAILING", at, null, null, 0, 0, null);
        CheckStatus refused = new CheckStatus("port", "tcp", "FAILING", at, "connection refused", at, 0, 3, null);
        HealthReport report = new HealthReport(List.of(
                new VipHealthStatus("db", "FAILING", at, "", List.of(refused)),
                new VipHealthStatus("web", "FAILING", at, "", List.of(forbidden, refused))));

        assertThat(FailingChecks.of(report))
                .containsExactly(
                        new CheckFails("port", List.of("db", "web"), Optional.of("connection refused"), true),
                        new CheckFails("app", List.of("web"), Optional.empty(), true));
    }

    @Test
    void aRoleCheckIsAFindingOnlyIfItMayNotRun() {
        Instant at = Instant.EPOCH;
        CheckStatus replica = new CheckStatus("primary", "http", "FAILING", at, "HTTP 503", at, 0, 3, true);
        CheckStatus forbidden = new CheckStatus("primary", "exec", "FAILING", at, null, null, 0, 0, true);
        HealthReport report = new HealthReport(List.of(
                new VipHealthStatus("db/primary", "FAILING", at, "", List.of(replica)),
                new VipHealthStatus("pg/primary", "FAILING", at, "", List.of(forbidden))));

        assertThat(FailingChecks.of(report))
                .containsExactly(new CheckFails("primary", List.of("pg"), Optional.empty(), true));
    }

    @Test
    void aFailingCheckWithAWeightOnlyLowersThePriority() {
        CheckStatus check =
                new CheckStatus("cache", "tcp", "FAILING", Instant.EPOCH, "refused", Instant.EPOCH, 0, 3, null);
        HealthReport report = new HealthReport(
                List.of(new VipHealthStatus("web/cache", "FAILING", Instant.EPOCH, "", List.of(check))));
        assertThat(FailingChecks.of(report))
                .containsExactly(
                        new MachineDiagnostic.CheckFails("cache", List.of("web"), Optional.of("refused"), false));
    }
}
