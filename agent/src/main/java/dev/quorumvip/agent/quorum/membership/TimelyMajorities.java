package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.quorum.nodes.ProofResults;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/**
 * A node takes a VIP over only with a majority of the voters whose acks reach it in time. So a distant voter helps to survive a
 * failure only for the nodes that are close to it.
 *
 * @param healthy the members that run, reach each other and can write
 * @param holders those of them that can hold VIPs
 */
record TimelyMajorities(VoterSet voters, Set<NodeId> healthy, List<NodeId> holders, ProofResults proofs) {
    /** The voters that are too distant for some holder. */
    List<NodeId> distant() {
        return holders.stream()
                .flatMap(holder -> proofs.distantFrom(holder).stream())
                .filter(healthy::contains)
                .distinct()
                .toList();
    }

    /** How many members may fail, whichever they are, so that a holder with such a majority is left. */
    int failures() {
        List<NodeId> running =
                voters.members().keySet().stream().filter(healthy::contains).toList();
        int fewest = Integer.MAX_VALUE;
        for (int set = 0; set < 1 << running.size(); set++) {
            List<NodeId> left = BitSet.valueOf(new long[] {set}).stream()
                    .mapToObj(running::get)
                    .toList();
            // These voters are left. The VIPs are lost if each holder that they could still serve fails too.
            long able = holders.stream()
                    .filter(holder -> !voters.contains(holder) || left.contains(holder))
                    .filter(holder -> hasMajority(holder, left))
                    .count();
            fewest = Math.min(fewest, running.size() - left.size() + (int) able);
        }
        return Math.max(0, fewest - 1);
    }

    private boolean hasMajority(NodeId holder, List<NodeId> left) {
        List<NodeId> distant = proofs.distantFrom(holder);
        return left.stream().filter(voter -> !distant.contains(voter)).count() >= voters.majority();
    }
}
