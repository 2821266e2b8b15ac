package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** How urgent a {@link Finding} or a {@link Verdict} is, from least to most. */
public enum Severity {
    /** Nothing needs attention. Only a verdict has it. */
    OK,
    /** Worth knowing, and possibly intended. It does not change the verdict. */
    INFO,
    /** Clients are served, but something is broken or a failover is at risk. */
    @JsonEnumDefaultValue
    WARNING,
    /** Clients of a virtual IP are not served, or that cannot be confirmed. */
    CRITICAL
}
