package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.placement.Eligibility;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import dev.quorumvip.agent.quorum.session.SessionClient;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.layer2.conflict.SegmentMonitor;
import dev.quorumvip.agent.serving.local.LocalHolder;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A running member's state outside the log. Views are derived from it on the agent's loop. */
public interface MemberFacts {
    SessionClient session();

    NodeTable peers();

    /** Which members can hold which VIPs. A node heard from within {@code heardSpan} is alive. */
    Eligibility eligibility(ClusterState state, Duration heardSpan, long now);

    SegmentMonitor segment();

    /** Empty until the port tests have started. */
    Optional<PortWatch> ports();

    /** The feature level in this node's replica, and the members that hold it back. */
    FeatureLevelStatus featureLevel();

    /** How many failures the cluster can tolerate; empty unless this node votes or leads, with a quorum and a current log. */
    Optional<FailureTolerance> failureTolerance();

    /** The VIP that this node has bound and advertised under this grant. */
    Optional<HeldVip> held(GrantNumber grant);

    /** The wall-clock time, for display only. */
    Instant wallNow();

    LocalHolder holder();

    List<Diagnostic> blockedJoins();

    /** Sends this node's findings to the voters, if that is due. */
    void tellFindings(List<Finding> own);
}
