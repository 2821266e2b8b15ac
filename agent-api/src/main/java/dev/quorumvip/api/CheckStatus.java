package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One health check on the answering node. A check that several virtual IPs share is counted once.
 *
 * @param name The name in the definition.
 * @param kind http, tcp, exec, listening or process
 * @param state PASSING, FAILING, or UNKNOWN until the check has a result.
 * @param since When the state began.
 * @param lastResult The latest result, in human-readable form. Null before the first run.
 * @param lastAt When the latest result arrived. Null before the first run.
 * @param passed The number of runs that passed.
 * @param failed The number of runs that failed.
 * @param role True for a role check, which should fail on all nodes but one. Absent otherwise.
 */
public record CheckStatus(
        String name,
        String kind,
        String state,
        Instant since,
        @Nullable String lastResult,
        @Nullable Instant lastAt,
        @Schema(min = 0) long passed,
        @Schema(min = 0) long failed,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean role) {}
