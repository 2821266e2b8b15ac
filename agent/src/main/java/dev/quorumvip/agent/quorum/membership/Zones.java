package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** Counts the voters in each zone, so that the failure of a zone affects as few of them as possible. */
final class Zones {
    private final ClusterState state;
    private final VoterRules rules;
    private final Map<String, Integer> voters = new HashMap<>();

    /** @param voters the present voters, and those that are about to become voters */
    Zones(ClusterState state, VoterRules rules, Collection<NodeId> voters) {
        this.state = state;
        this.rules = rules;
        voters.forEach(voter -> this.voters.merge(zone(voter), 1, Integer::sum));
    }

    /** Sorts nodes in the zone with the fewest voters first, then by id. */
    Comparator<NodeId> fewestFirst() {
        return Comparator.<NodeId>comparingInt(node -> voters.getOrDefault(zone(node), 0))
                .thenComparing(Comparator.naturalOrder());
    }

    /** Sorts nodes in the zone with the most voters first, then by descending id. */
    Comparator<NodeId> mostFirst() {
        return fewestFirst().reversed();
    }

    private String zone(NodeId node) {
        return state.member(node).map(rules::zoneOf).orElse("");
    }
}
