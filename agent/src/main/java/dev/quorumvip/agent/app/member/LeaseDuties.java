package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.quorum.session.SessionClient;
import java.time.Duration;

/**
 * The lease work that differs between the event loop and its stand-in. {@link ClusterMember} has the loop's implementation, and
 * {@link StandInDuties} is the stand-in's. See {@link SessionClient.Events} for the events.
 */
interface LeaseDuties {
    /** @param calm whether the leader has just renewed, on time, and the last renewal was answered promptly */
    void renew(boolean calm);

    SessionClient.NodeReport report(long round);

    void confirmed(Duration roundTrip, Duration marginLeft);

    void bringInLine();

    void sessionChanged();

    void removedFromCluster();
}
