package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.state.Member;

/**
 * How many members, and which, become voters.
 *
 * @param most the largest number of voters; odd, from 1 to {@value #MOST_VOTERS}
 * @param zoneLabel the label with a member's zone. Voters are spread over the zones. Members without the label count as
 *     one zone
 * @param drainOnStop whether a stop counts as a drain, and a drain alone may make the voter set smaller
 */
public record VoterRules(int most, String zoneLabel, boolean drainOnStop) {
    /** With more voters each decision takes longer, and seven already survive three failures. */
    public static final int MOST_VOTERS = 7;

    /** Enough for nearly all clusters: five voters survive two failures at the same time. */
    public static final int USUAL_VOTERS = 5;

    /** The label that Kubernetes uses. */
    public static final String DEFAULT_ZONE_LABEL = "topology.kubernetes.io/zone";

    /** Five voters, spread over the zones of Kubernetes. */
    public static final VoterRules DEFAULT = new VoterRules(USUAL_VOTERS, DEFAULT_ZONE_LABEL, false);

    public VoterRules {
        if (most < 1 || most > MOST_VOTERS || most % 2 == 0) {
            throw new IllegalArgumentException(most + " is not an odd number from 1 to " + MOST_VOTERS);
        }
    }

    /** The zone of {@code member}; empty if it has no such label. */
    String zoneOf(Member member) {
        return member.labels().getOrDefault(zoneLabel, "");
    }
}
