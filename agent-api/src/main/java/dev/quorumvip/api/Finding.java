package dev.quorumvip.api;

import java.util.List;

/**
 * A problem in the cluster, with a suggested action.
 *
 * @param code A stable identifier for the kind of finding, such as VIP_UNASSIGNED.
 * @param subject The names of the affected virtual IPs or members, or 'cluster'.
 * @param vips The affected virtual IPs. Empty if the finding is not about specific virtual IPs.
 * @param cause A human-readable description of the problem. Details follow the first colon.
 * @param nextStep A human-readable suggested action.
 */
public record Finding(
        Severity severity, String code, String subject, List<String> vips, String cause, String nextStep) {
    public Finding {
        vips = List.copyOf(vips);
    }

    /** A finding about the agent's own machine. The agent fills in the subject. */
    public static Finding of(Severity severity, String code, String cause, String nextStep) {
        return new Finding(severity, code, "", List.of(), cause, nextStep);
    }

    /** The same finding for these virtual IPs. */
    public Finding forVips(List<String> names) {
        return new Finding(severity, code, subject, names, cause, nextStep);
    }

    /** The same finding with another subject. */
    public Finding about(String other) {
        return new Finding(severity, code, other, vips, cause, nextStep);
    }

    /** Cause and next step in one line. */
    public String sentence() {
        return nextStep.isEmpty() ? cause : cause + ": " + nextStep;
    }
}
