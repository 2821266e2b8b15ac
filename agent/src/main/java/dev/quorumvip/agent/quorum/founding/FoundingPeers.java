package dev.quorumvip.agent.quorum.founding;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which of the listed peers are running, and their node ids.
 *
 * <p>The first sender from a listed address is its owner. If another node sends from there later, the address loses its
 * vote: its owner has lost its data directory, and so forgotten what it had promised.
 */
final class FoundingPeers {
    /** How long a peer counts as seen after its last hello. */
    static final Duration SEEN_WITHIN = Duration.ofSeconds(1);

    /**
     * How long the lists count as different after the last hello from a node that is not listed here. It is long enough
     * for some lost datagrams.
     */
    static final Duration DISPUTED_WITHIN = Duration.ofSeconds(5);

    private final ClusterAddress selfAddress;
    private final List<ClusterAddress> listed;
    private final Map<ClusterAddress, NodeId> owners = new HashMap<>();
    private final Set<ClusterAddress> replaced = new HashSet<>();
    private final Map<ClusterAddress, Long> hellos = new HashMap<>();
    private @Nullable Long lastUnlistedHello;

    FoundingPeers(NodeId self, ClusterAddress selfAddress, List<ClusterAddress> listed) {
        this.selfAddress = selfAddress;
        this.listed = List.copyOf(listed);
        if (!this.listed.contains(selfAddress)) {
            throw new IllegalArgumentException(
                    "the initial peers " + listed + " do not contain this node's own address " + selfAddress);
        }
        if (this.listed.stream().distinct().count() != this.listed.size()) {
            throw new IllegalArgumentException("the initial peers " + listed + " contain the same address twice");
        }
        owners.put(selfAddress, self);
    }

    List<ClusterAddress> listed() {
        return listed;
    }

    List<ClusterAddress> others() {
        return listed.stream().filter(peer -> !peer.equals(selfAddress)).toList();
    }

    int majority() {
        return listed.size() / 2 + 1;
    }

    boolean isListed(ClusterAddress address) {
        return listed.contains(address);
    }

    /**
     * Whether {@code sender} is the node at the address {@code from}. The first sender from an address is remembered as
     * its node.
     */
    boolean recognise(ClusterAddress from, NodeId sender) {
        if (!listed.contains(from) || from.equals(selfAddress) || replaced.contains(from)) {
            return false;
        }
        NodeId owner = owners.get(from);
        if (owner != null && !owner.equals(sender)) {
            replaced.add(from);
            return false;
        }
        if (owner == null && owners.containsValue(sender)) {
            // The data directory was copied, so two nodes could propose different founders under the same ballot.
            return false;
        }
        owners.put(from, sender);
        return true;
    }

    boolean owns(NodeId node, ClusterAddress address) {
        return node.equals(owners.get(address));
    }

    void hello(ClusterAddress from, long nowNanos) {
        hellos.put(from, nowNanos);
    }

    /** A node that is not listed here has sent a hello, so this node is in its list. */
    void unlistedHello(long nowNanos) {
        lastUnlistedHello = nowNanos;
    }

    /** Whether the nodes have different lists. Each list could then have its own majority. */
    boolean disputed(long nowNanos) {
        return lastUnlistedHello != null && nowNanos - lastUnlistedHello <= DISPUTED_WITHIN.toNanos();
    }

    /** Whether a majority is running, and this node is the first of them in the list. */
    boolean mayPropose(long nowNanos) {
        return majorityRuns(nowNanos) && seen(nowNanos).getFirst().equals(selfAddress);
    }

    /** Whether a majority is running with the same list. */
    boolean majorityRuns(long nowNanos) {
        return seen(nowNanos).size() >= majority() && !disputed(nowNanos);
    }

    private List<ClusterAddress> seen(long nowNanos) {
        return listed.stream().filter(peer -> isSeen(peer, nowNanos)).toList();
    }

    private boolean isSeen(ClusterAddress peer, long nowNanos) {
        if (peer.equals(selfAddress)) {
            return true;
        }
        Long heard = hellos.get(peer);
        return heard != null && nowNanos - heard <= SEEN_WITHIN.toNanos() && !replaced.contains(peer);
    }
}
