package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Vip;
import java.util.Comparator;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * Chooses the nodes that watch a VIP from outside. All VIPs of a holder have the same two, so that the rate of its
 * replies grows neither with the cluster nor with its VIPs.
 *
 * <p>All nodes that have applied the same log choose the same ones without asking each other, and little changes when a
 * node joins or leaves (rendezvous hashing).
 */
public final class Observers {
    /** Two, because one may be cut off from the network or have just died. */
    static final int FOR_EACH_VIP = 2;

    private Observers() {}

    /**
     * Chooses among the live voters, without the VIP's holder. Only they have the log, and know the holders in time to find
     * conflicts. If the holder is the only voter, as in a pair, spares watch whether it answers.
     */
    public static Set<NodeId> of(Vip vip, ClusterState state) {
        Set<NodeId> voters = state.voters().map(all -> all.members().keySet()).orElse(Set.of());
        boolean alone = voters.size() == 1
                && vip.holder().filter(voters::contains).isPresent()
                && state.level().covers(FeatureLevel.SIXTH);
        return (alone ? state.members().keySet() : voters)
                .stream()
                        .filter(node -> state.member(node).filter(Member::open).isPresent())
                        .filter(node -> vip.holder().filter(node::equals).isEmpty())
                        .sorted(Comparator.comparingLong(
                                node -> rank(vip.holder().map(NodeId::value).orElse(0L), node)))
                        .limit(FOR_EACH_VIP)
                        .collect(Collectors.toSet());
    }

    /** The first number of a random generator is used as a hash of its seed. */
    private static long rank(long holder, NodeId node) {
        return new SplittableRandom(node.value() ^ Long.rotateLeft(holder, Integer.SIZE)).nextLong();
    }
}
