package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import java.util.Collections;
import java.util.List;

/**
 * A holder's notice that it may run systemd units under a grant. It outlasts the VIP's definition, and controls no unit.
 *
 * @param vip the VIP's name at that time; empty for the unknown units of a lost cluster
 * @param stopMillis within which the units have stopped, once the holder's lease has ended
 */
public record UnitClaim(String vip, GrantNumber grant, List<String> units, long stopMillis) {
    public UnitClaim {
        units = List.copyOf(units);
    }

    /** A recovered cluster numbers its grants far above this one. */
    static UnitClaim ofLostCluster(long stopMillis) {
        return new UnitClaim("", new GrantNumber(1), List.of(), stopMillis);
    }

    public boolean isOfLostCluster() {
        return vip.isEmpty();
    }

    /** Whether the grant has ended. A release would have removed the claim, so nobody has confirmed the stop. */
    public boolean isAbandonedIn(ClusterState state) {
        return isOfLostCluster() || VipRules.granted(state, vip, grant) == null;
    }

    /** Two VIPs may each run a unit of the same name, but not if one may be the successor of the other. */
    boolean precedes(UnitClaim next, ClusterState state) {
        return !grant.equals(next.grant)
                && (isOfLostCluster()
                        || vip.equals(next.vip)
                        || (!Collections.disjoint(units, next.units) && !standsIn(state)));
    }

    /** Whether the VIP still has this name and grant, and its holder may keep it. */
    boolean standsIn(ClusterState state) {
        return state.vip(vip)
                .flatMap(Vip::assignment)
                .filter(assignment -> assignment.grant().equals(grant) && !assignment.revoked())
                .isPresent();
    }
}
