package dev.quorumvip.api;

/**
 * The state of the cluster in two lines.
 *
 * @param severity that of the worst finding; {@link Severity#OK} if none is above {@link Severity#INFO}
 * @param headline the worst finding in a few words, or that all is well
 * @param summary how many virtual IPs are served, how many members answer, and how many failures the cluster survives
 */
public record Verdict(Severity severity, String headline, String summary) {}
