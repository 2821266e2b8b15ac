package dev.quorumvip.api;

/**
 * Which cluster to replace.
 *
 * @param clusterId The cluster ID from the recovery plan. The ID prevents a repeated or delayed request from replacing the
 *     new cluster.
 */
public record RecoveryRequest(String clusterId) {}
