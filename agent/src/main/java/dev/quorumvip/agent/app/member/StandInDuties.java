package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.quorum.session.SessionClient;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.StandIn;
import dev.quorumvip.agent.serving.local.StandInHolder;
import java.time.Duration;

/**
 * What the {@link StandIn} does in place of the event loop, which is blocked in a kernel call. Work that would bind or remove an
 * address is queued for the loop. This is the only class that asks which of the two threads is running.
 */
final class StandInDuties implements LeaseDuties {
    /**
     * A machine on which one kernel call takes longer than this is considered broken. It still votes, but lets its own lease
     * expire.
     */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    private final AgentLoop loop;
    private final Duration leaseDuration;
    private final SessionClient session;
    private final LeaderController leader;
    private final StandInHolder holder;
    private final LeaseDuties onLoop;

    StandInDuties(
            AgentLoop loop,
            Duration leaseDuration,
            SessionClient session,
            LeaderController leader,
            StandInHolder holder,
            LeaseDuties onLoop) {
        this.loop = loop;
        this.leaseDuration = leaseDuration;
        this.session = session;
        this.leader = leader;
        this.holder = holder;
        this.onLoop = onLoop;
    }

    /** These duties on the stand-in's thread, and the loop's on the loop's thread. Do not keep the result. */
    LeaseDuties ofCurrentThread() {
        return loop.waited().isPresent() ? this : onLoop;
    }

    /** Opens no session, because that would end the session that the blocked task is acting on. */
    @Override
    public void renew(boolean calm) {
        Duration waited = waited();
        if (waited.compareTo(LONGEST_WAIT) < 0) {
            session.renew();
        }
        if (waited.compareTo(leaseDuration) >= 0) {
            leader.stalled();
        }
    }

    @Override
    public SessionClient.NodeReport report(long round) {
        return holder.reportAfter(waited(), round);
    }

    @Override
    public void confirmed(Duration roundTrip, Duration marginLeft) {
        holder.confirmed(roundTrip, marginLeft);
    }

    @Override
    public void bringInLine() {
        holder.keepServing(waited());
    }

    @Override
    public void sessionChanged() {
        loop.deliver(onLoop::sessionChanged);
    }

    @Override
    public void removedFromCluster() {
        loop.deliver(onLoop::removedFromCluster);
    }

    private Duration waited() {
        return loop.waited().orElseThrow();
    }
}
