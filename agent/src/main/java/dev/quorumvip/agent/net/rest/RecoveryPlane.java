package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.Recovered;
import dev.quorumvip.api.RecoveryPlan;
import java.util.UUID;

/**
 * What the REST API asks of the agent to recover a lost cluster. Any thread may call it. {@link ClusterUnavailableException} means
 * that the agent was too slow; the change may still take effect.
 */
public interface RecoveryPlane {
    RecoveryPlan plan() throws ClusterUnavailableException;

    /** Replaces that cluster with a new one. When this returns, the decision is on disk. */
    Recovered recover(UUID clusterId) throws ConflictException, ClusterUnavailableException;

    /** Joins the cluster that has replaced this node's. When this returns, the decision is on disk. */
    Recovered rejoin() throws ConflictException, ClusterUnavailableException;
}
