package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/**
 * CRITICAL: a virtual IP is not served, or the agent cannot confirm that it is served. WARNING: something is broken, or a
 * failover is at risk. INFO: the condition may be intentional. OK: a verdict has this severity when there are no problems.
 */
public enum Severity {
    /** Nothing needs attention. Only a verdict has it. */
    OK,
    /** Worth knowing, and possibly intended. It does not change the verdict. */
    INFO,
    /** Clients are served, but something is broken or a failover is at risk. */
    @JsonEnumDefaultValue
    WARNING,
    /** Clients of a virtual IP are not served, or that cannot be confirmed. */
    CRITICAL;

    /** The exit status of a monitoring plugin with this result. */
    public int checkStatus() {
        return switch (this) {
            case OK, INFO -> 0;
            case WARNING -> 1;
            case CRITICAL -> 2;
        };
    }
}
