package dev.quorumvip.api;

/**
 * Body of {@code POST /v1/cluster/recovery}.
 *
 * @param clusterId the cluster to replace. A request that is repeated or late cannot replace the new cluster too
 */
public record RecoveryRequest(String clusterId) {}
