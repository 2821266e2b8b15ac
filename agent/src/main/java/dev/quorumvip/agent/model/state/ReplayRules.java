package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.FeatureLevel;

/**
 * The rules of the state machine that differ between feature levels. They must never change: a stored log has to replay
 * to the state that its writers had.
 */
final class ReplayRules {
    /** The level that a recovered cluster has from its {@code found} entry. */
    static final FeatureLevel RECOVERED = new FeatureLevel(4);

    private ReplayRules() {}

    /** Otherwise {@code add-member} keeps the name of an existing member. */
    static boolean renamesMembers(FeatureLevel level) {
        return level.value() >= 2;
    }

    /** Otherwise a held VIP is revoked when a change makes it bind differently. */
    static boolean amendsHeldVips(FeatureLevel level) {
        return level.value() >= 3;
    }

    /** Otherwise a VIP is refused if another one has its link-local address, on whichever interface. */
    static boolean sharesLinkLocalAddresses(FeatureLevel level) {
        return level.value() >= 3;
    }

    /** Otherwise {@code assign} ends every move request, also one that its proposer did not know. */
    static boolean keepsLateMoves(FeatureLevel level) {
        return level.value() >= 6;
    }

    /** Whether {@code record-timing} also has the effect of {@code record-claim}. */
    static boolean timingClaims(FeatureLevel level) {
        return level.value() < 6;
    }
}
