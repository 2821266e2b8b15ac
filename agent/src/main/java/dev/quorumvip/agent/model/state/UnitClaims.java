package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState.Applied;
import java.util.List;
import java.util.stream.Stream;

/**
 * The units that may be running in the cluster, and the rules for claiming them. A claim ends with its grant's release, or when
 * a successor has waited for its stop time.
 *
 * @param longestStopMillis of all claims so far. A recovery waits for it, because the survivor may have missed the last claims
 * @param listings of the nodes that list any units. Only placement uses them
 */
public record UnitClaims(List<UnitClaim> claims, long longestStopMillis, List<Listing> listings) {
    private static final UnitClaims NONE = new UnitClaims(List.of(), 0, List.of());

    /** The names of the VIPs for which a node lists units. */
    public record Listing(NodeId node, List<String> vips) {
        public Listing {
            vips = List.copyOf(vips);
        }
    }

    public UnitClaims {
        claims = List.copyOf(claims);
        listings = List.copyOf(listings);
    }

    public static UnitClaims of(ClusterState state) {
        return state.units().orElse(NONE);
    }

    /** The claims whose units must have stopped before those of {@code next} start. */
    public List<UnitClaim> before(UnitClaim next, ClusterState state) {
        return claims.stream().filter(claim -> claim.precedes(next, state)).toList();
    }

    public List<String> listedBy(NodeId node) {
        return listings.stream()
                .filter(listing -> listing.node.equals(node))
                .findAny()
                .map(Listing::vips)
                .orElse(List.of());
    }

    /** Whether a member lists units for the VIP, and this node does not. */
    public static boolean lacks(NodeId node, String vip, ClusterState state) {
        UnitClaims all = of(state);
        return !all.listings.isEmpty()
                && !all.listedBy(node).contains(vip)
                && all.ofMembers(state).anyMatch(listing -> listing.vips.contains(vip));
    }

    private Stream<Listing> ofMembers(ClusterState state) {
        return listings.stream().filter(listing -> state.member(listing.node).isPresent());
    }

    static Applied list(ClusterState state, Command.ListUnits c) {
        UnitClaims all = of(state);
        if (all.listedBy(c.node()).equals(c.vips())) {
            return state.acceptUnchanged();
        }
        List<Listing> listings = Stream.concat(
                        all.ofMembers(state).filter(listing -> !listing.node.equals(c.node())),
                        Stream.of(new Listing(c.node(), c.vips())))
                .filter(listing -> !listing.vips.isEmpty())
                .toList();
        return ClusterState.accept(state.withUnits(new UnitClaims(all.claims, all.longestStopMillis, listings)));
    }

    static Applied claim(ClusterState state, Command.ClaimUnits c) {
        UnitClaims all = of(state);
        if (!c.claim().standsIn(state)) {
            return state.refuse(RefusalCause.NOT_ASSIGNED);
        }
        if (all.claims.contains(c.claim())) {
            return state.acceptUnchanged();
        }
        List<UnitClaim> before = all.before(c.claim(), state);
        if (!before.stream()
                .allMatch(claim -> claim.isAbandonedIn(state) && c.stopped().contains(claim.grant()))) {
            return state.refuse(RefusalCause.NOT_AS_EXPECTED);
        }
        return ClusterState.accept(state.withUnits(all.replace(before, c.claim())));
    }

    static Applied awaitLost(ClusterState state, Command.AwaitLostUnits c) {
        UnitClaims all = of(state);
        List<UnitClaim> repeated =
                all.claims.stream().filter(UnitClaim::isOfLostCluster).toList();
        return ClusterState.accept(state.withUnits(all.replace(repeated, UnitClaim.ofLostCluster(c.stopMillis()))));
    }

    /** A holder releases a grant only after its units have stopped. */
    static ClusterState released(ClusterState state, GrantNumber grant) {
        UnitClaims all = of(state);
        List<UnitClaim> left = all.claims.stream()
                .filter(claim -> !claim.grant().equals(grant))
                .toList();
        return left.size() == all.claims.size()
                ? state
                : state.withUnits(new UnitClaims(left, all.longestStopMillis, all.listings));
    }

    private UnitClaims replace(List<UnitClaim> ended, UnitClaim next) {
        return new UnitClaims(
                Stream.concat(claims.stream().filter(claim -> !ended.contains(claim)), Stream.of(next))
                        .toList(),
                Math.max(longestStopMillis, next.stopMillis()),
                listings);
    }
}
