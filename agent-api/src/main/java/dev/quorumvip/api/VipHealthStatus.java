package dev.quorumvip.api;

import java.time.Instant;
import java.util.List;

/**
 * Whether the answering node could serve a virtual IP, judged by its health checks.
 *
 * @param health PASSING, FAILING, or UNKNOWN until the checks have a result.
 * @param since When the health state began.
 * @param reason A human-readable explanation of the health state.
 * @param checks In the order of the definition.
 */
public record VipHealthStatus(
        @Schema(ref = Schema.VIP_NAME) String vip,
        String health,
        Instant since,
        String reason,
        List<CheckStatus> checks) {
    public VipHealthStatus {
        checks = List.copyOf(checks);
    }
}
