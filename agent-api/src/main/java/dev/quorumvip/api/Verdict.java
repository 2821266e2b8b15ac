package dev.quorumvip.api;

/**
 * A two-line summary of the cluster's state. The severity is that of the most severe finding, ignoring INFO findings.
 *
 * @param headline A short description of the most severe finding, or a statement that there are no problems.
 * @param summary How many virtual IPs are served, and how many members answer.
 */
public record Verdict(Severity severity, String headline, String summary) {}
