package dev.quorumvip.api;

import java.util.List;

/**
 * Something that is wrong in the cluster, and what to do about it.
 *
 * @param code the kind, as a stable word for programs, such as {@code VIP_UNASSIGNED}
 * @param subject {@code cluster}, or the names of the virtual IPs or members that it concerns
 * @param vips the virtual IPs that it concerns; empty if it concerns none in particular
 * @param cause what is wrong, for people. Details follow the first colon
 * @param nextStep what to do, for people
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
