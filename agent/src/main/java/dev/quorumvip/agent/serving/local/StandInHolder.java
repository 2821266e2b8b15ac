package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.quorum.session.SessionClient;
import dev.quorumvip.agent.runtime.StandIn;
import java.time.Duration;

/**
 * All that the {@link StandIn} may do with the {@link LocalHolder}, whose other methods may be blocked in a kernel call at that
 * time. No method here binds or removes an address, or makes a call that takes the kernel's network lock.
 *
 * <p>{@code waited} is how long the event loop has been blocked.
 */
public interface StandInHolder {
    /** This node's state, for a renewal. After a long wait, it says that the node cannot take VIPs. */
    SessionClient.NodeReport reportAfter(Duration waited, long round);

    /**
     * Extends the kernel's deadline. Served VIPs stay served, even if revoked. After a long wait, releases the VIPs that are not
     * bound yet, provided that the kernel fence can block their addresses whenever they appear.
     */
    void keepServing(Duration waited);

    /** Records that a majority has acknowledged a renewal. */
    void confirmed(Duration roundTrip, Duration marginLeft);

    /** Sends the held VIPs and all reports again, because a voter may have missed some. */
    void listAgain();
}
