package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds, on the leader, the nodes whose link loses many datagrams (docs/adr/0015-partial-failures.md).
 *
 * <p>It counts gaps in the round numbers of a node's renewals, and of its acks to the leader. So a late datagram is no loss,
 * and an outage counts once, however long it is.
 */
public final class LinkLosses {
    private static final Logger LOG = LoggerFactory.getLogger(LinkLosses.class);

    /** A link is lossy if this many of its last 64 datagrams came after a gap. That takes a loss of about 30 %. */
    private static final int LOSSY = 20;

    /** A link is clean with at most this many. The distance to {@link #LOSSY} keeps chance from moving a VIP. */
    private static final int CLEAN = 2;

    private final Predicate<NodeId> alive;
    private final Map<NodeId, Link> links = new HashMap<>();

    public LinkLosses(Predicate<NodeId> alive) {
        this.alive = alive;
    }

    /** A node's renewal has arrived. */
    public void renewed(NodeId node, long epoch, long round) {
        Link link = links.computeIfAbsent(node, first -> new Link());
        link.renewals.add(epoch, round);
        judge(node, link);
    }

    /** A voter's ack to a renewal of this node has arrived. */
    public void acknowledged(NodeId voter, long epoch, long round) {
        Link link = links.computeIfAbsent(voter, first -> new Link());
        link.acks.add(epoch, round);
        judge(voter, link);
    }

    /** Whether this node's link is lossy, while another node's is clean. So the fault is not the leader's. */
    public boolean isLossy(NodeId node) {
        Link link = links.get(node);
        return link != null && link.blamed;
    }

    /** Whether the links to all live nodes are lossy, and there are at least two. The fault may then be the leader's. */
    boolean areAllLossy() {
        List<Link> live = live();
        return live.size() >= 2 && live.stream().allMatch(link -> link.gaps() >= LOSSY);
    }

    /** Forgets former members, and the acks of former voters: no newer ones would replace them. */
    public void retain(Set<NodeId> members, Predicate<NodeId> isVoter) {
        links.keySet().retainAll(members);
        links.forEach((node, link) -> link.acks = isVoter.test(node) ? link.acks : new Rounds());
    }

    /** Call it when leadership changes. Nodes leave out followers on purpose, so only a leader can count losses. */
    public void clear() {
        links.clear();
    }

    private void judge(NodeId node, Link link) {
        if (link.blamed && link.gaps() <= CLEAN) {
            link.blamed = false;
            LOG.atInfo().addKeyValue("node", node).log("a node's link has stopped losing datagrams");
        } else if (!link.blamed && link.gaps() >= LOSSY && live().stream().anyMatch(link::isWorseThan)) {
            link.blamed = true;
            LOG.atWarn()
                    .addKeyValue("node", node)
                    .log("a node's link loses many datagrams: moving the node's VIPs to other eligible nodes");
        }
    }

    private List<Link> live() {
        return links.entrySet().stream()
                .filter(link -> alive.test(link.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    private static final class Link {
        private final Rounds renewals = new Rounds();
        private Rounds acks = new Rounds();
        private boolean blamed;

        int gaps() {
            return Math.max(renewals.gaps(), acks.gaps());
        }

        /** A spare sends no acks, so it does not prove that the leader's own datagrams arrive. */
        boolean isWorseThan(Link other) {
            return renewals.isWorseThan(other.renewals) || acks.isWorseThan(other.acks);
        }
    }

    private static final class Rounds {
        /** One bit for each of the last 64 rounds that arrived. It is set if the round before it did not. */
        private long history;

        private long count;
        private long lastEpoch;
        private long lastRound;

        int gaps() {
            return Long.bitCount(history);
        }

        /** A node that has only just been heard proves nothing. */
        boolean isWorseThan(Rounds other) {
            return gaps() >= LOSSY && other.gaps() <= CLEAN && other.count >= LOSSY;
        }

        void add(long epoch, long round) {
            if (epoch > lastEpoch || (epoch == lastEpoch && round > lastRound)) {
                history = (history << 1) | (epoch == lastEpoch && round > lastRound + 1 ? 1 : 0);
                count++;
                lastEpoch = epoch;
                lastRound = round;
            }
        }
    }
}
