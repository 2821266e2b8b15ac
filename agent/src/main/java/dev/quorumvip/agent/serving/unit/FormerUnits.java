package dev.quorumvip.agent.serving.unit;

import dev.quorumvip.agent.model.ClockSlew;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.UnitClaim;
import dev.quorumvip.agent.model.state.UnitClaims;
import dev.quorumvip.agent.quorum.lease.ClockRate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Times the stop of units whose grant has ended without a release. Their holder's lease ended before the log said so. So they
 * have stopped one stop time after this node has seen that, however old its state is.
 */
final class FormerUnits {
    private ClusterState state = ClusterState.unfounded();
    private Map<GrantNumber, Long> abandonedSince = Map.of();

    /** The time on this node's clock within which another machine's timer has certainly ended. */
    static Duration safely(Duration stopTime) {
        return ClockRate.safely(ClockSlew.latest(stopTime));
    }

    /** @param now read after the state */
    void learn(ClusterState newest, long now) {
        state = newest;
        Map<GrantNumber, Long> since = new HashMap<>();
        for (UnitClaim claim : UnitClaims.of(state).claims()) {
            if (claim.isAbandonedIn(state)) {
                since.put(claim.grant(), abandonedSince.getOrDefault(claim.grant(), now));
            }
        }
        abandonedSince = since;
    }

    /** The claims whose units must stop before those of {@code own} start. */
    List<UnitClaim> before(UnitClaim own) {
        return UnitClaims.of(state).before(own, state);
    }

    boolean isAbandoned(UnitClaim claim) {
        return abandonedSince.containsKey(claim.grant());
    }

    boolean haveStopped(UnitClaim former, UnitClaim own, long now) {
        Long since = abandonedSince.get(former.grant());
        // The survivor of a lost cluster may not have heard of its units.
        long millis = former.isOfLostCluster() ? Math.max(former.stopMillis(), own.stopMillis()) : former.stopMillis();
        return since != null && now - since >= safely(Duration.ofMillis(millis)).toNanos();
    }
}
