package dev.quorumvip.api;

/**
 * The answer to {@code POST /v1/cluster/recovery} and {@code POST /v1/cluster/rejoin}.
 *
 * @param clusterId the new cluster
 * @param formerClusterId the cluster that it replaces
 */
public record Recovered(String clusterId, String formerClusterId) {}
