package dev.quorumvip.agent.quorum.reach;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Outbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tests the cluster ports of other members, TCP and UDP. Voters test all members, and the others test the voters, so each
 * link is tested in both directions. The results are reported to the voters.
 *
 * <p>Ordinary traffic does not show a closed port: a stateful firewall lets in whatever looks like an answer. So a test
 * opens a new connection, and sends its datagram from a new port. A port counts as blocked only if its agent is seen to run.
 * Members that do not answer at all are reported too: another voter may see them run.
 */
public final class PortWatch {
    private static final Logger LOG = LoggerFactory.getLogger(PortWatch.class);

    /** How long a test waits for its answers. */
    public static final Duration ROUND = Duration.ofSeconds(1);

    /** A test sends its datagram up to this often, so that a lossy link does not look blocked. */
    private static final int DATAGRAMS = 4;

    /** So many tests in a row must fail. A Raft peer that restarts closes its port for less. */
    private static final int FAILURES = 3;

    private static final Duration WHEN_OPEN = Duration.ofSeconds(15);
    private static final Duration WHEN_CLOSED = Duration.ofSeconds(2);

    /** Two lists of this many nodes fit a datagram. */
    private static final int MOST_REPORTED = 64;

    /** Opens a TCP connection and closes it again. */
    @FunctionalInterface
    public interface Connector {
        /** Completes within {@link #ROUND}, with whether the connection was accepted. */
        CompletableFuture<Boolean> connects(ClusterAddress to);

        /** Whether the machine answers at once. A refusal is an answer too: its kernel works. */
        default CompletableFuture<Boolean> answers(ClusterAddress to) {
            return connects(to);
        }
    }

    /** What this class needs to know of the cluster. */
    public interface Cluster {
        /** The members to test, without this node. */
        Map<NodeId, ClusterAddress> targets();

        /** Replaces this node's report to the voters. */
        void report(Message.Unreachable ports);

        /** Whether a datagram of this member has arrived just now. */
        boolean heard(NodeId node);

        /** Whether this node listens on its TCP port. */
        boolean listening();
    }

    /** A port of {@code to} that {@code from} cannot reach. */
    public record Blocked(NodeId from, NodeId to, Protocol protocol) {}

    public enum Protocol {
        TCP,
        UDP
    }

    private static final class Target {
        private final ClusterAddress address;
        private long nextAt;
        private long round;
        private boolean testing;
        private boolean connected;
        private boolean answered;
        private boolean starting;
        private boolean tcpOpen;
        private int tcpFailures;
        private int udpFailures;

        /** Whether there was ever a result while its agent ran. */
        private boolean decided;

        /** Whether there was ever a result, which may be that its agent is down. */
        private boolean tested;

        /** Whether the last test got no answer, and no other datagram arrived either. */
        private boolean silent;

        private boolean heard;

        private Target(ClusterAddress address, long now) {
            this.address = address;
            this.nextAt = now;
        }

        private boolean isBlocked(Protocol protocol) {
            return (protocol == Protocol.TCP ? tcpFailures : udpFailures) >= FAILURES;
        }
    }

    private final NodeId self;
    private final ClusterAddress address;
    private final UUID clusterId;
    private final AgentLoop loop;
    private final Outbox outbox;
    private final Connector connector;
    private final Cluster cluster;
    private final Map<NodeId, Target> targets = new TreeMap<>();

    /** @param address this node's cluster port */
    public PortWatch(
            NodeId self,
            ClusterAddress address,
            UUID clusterId,
            AgentLoop loop,
            Outbox outbox,
            Connector connector,
            Cluster cluster) {
        this.self = self;
        this.address = address;
        this.clusterId = clusterId;
        this.loop = loop;
        this.outbox = outbox;
        this.connector = connector;
        this.cluster = cluster;
    }

    /** Begins the periodic work; from the loop's thread. */
    public void start() {
        loop.every(ROUND, () -> {
            look();
            report();
        });
    }

    /** A member's renewal has arrived. A new member is tested at once, because it cannot vote before. */
    public void renewed(NodeId node) {
        Target target = targets.get(node);
        if (target == null || (!target.decided && !target.testing)) {
            look();
        }
    }

    public void probed(Message.Probe probe) {
        outbox.send(probe.replyTo(), new Message.ProbeReply(clusterId, cluster.listening()));
    }

    public void answered(NodeId sender, Message.ProbeReply reply) {
        Target target = targets.get(sender);
        if (target != null && target.testing) {
            target.answered = true;
            target.starting |= !reply.listening();
            finishIfOpen(sender, target);
        }
    }

    /** The blocked ports that this node has found. */
    public List<Blocked> blocked() {
        List<Blocked> blocked = new ArrayList<>();
        for (Protocol protocol : Protocol.values()) {
            targetsThat(target -> target.isBlocked(protocol))
                    .forEach(to -> blocked.add(new Blocked(self, to, protocol)));
        }
        return blocked;
    }

    /** Running members whose first test has no result yet. */
    public Set<NodeId> untested() {
        return cluster.targets().keySet().stream()
                .filter(node -> targets.containsKey(node) ? isNew(node, targets.get(node)) : cluster.heard(node))
                .collect(Collectors.toSet());
    }

    /** Members that Raft cannot connect to from this node, or not yet as far as is known. */
    public Set<NodeId> withoutTcp() {
        return cluster.targets().keySet().stream()
                .filter(node -> !targets.containsKey(node) || !targets.get(node).tcpOpen)
                .collect(Collectors.toSet());
    }

    private boolean isNew(NodeId node, Target target) {
        return !target.decided && cluster.heard(node);
    }

    private void look() {
        long now = loop.now();
        Map<NodeId, ClusterAddress> wanted = cluster.targets();
        targets.keySet().retainAll(wanted.keySet());
        wanted.forEach((node, where) -> {
            Target target = targets.computeIfAbsent(node, n -> new Target(where, now));
            boolean heard = cluster.heard(node);
            if (heard != target.heard) {
                target.heard = heard;
                target.silent = false;
                target.nextAt = now;
            }
            if (!target.testing && (now - target.nextAt >= 0 || isNew(node, target))) {
                test(node, target);
            }
        });
    }

    private void test(NodeId node, Target target) {
        long round = ++target.round;
        target.testing = true;
        target.connected = false;
        target.answered = false;
        target.starting = false;
        loop.whenDone(connector.connects(target.address), (accepted, failure) -> {
            if (target.testing && target.round == round && Boolean.TRUE.equals(accepted)) {
                target.connected = true;
                target.tcpOpen = true;
                finishIfOpen(node, target);
            }
        });
        send(node, target, round, DATAGRAMS);
    }

    private void send(NodeId node, Target target, long round, int left) {
        if (!target.testing || target.round != round) {
            return;
        }
        if (left == 0) {
            finish(node, target);
            return;
        }
        if (!target.answered) {
            outbox.sendUnsolicited(target.address, new Message.Probe(clusterId, address));
        }
        loop.after(ROUND.dividedBy(DATAGRAMS), () -> send(node, target, round, left - 1));
    }

    private void finishIfOpen(NodeId node, Target target) {
        if (target.connected && target.answered) {
            finish(node, target);
        }
    }

    private void finish(NodeId node, Target target) {
        List<Protocol> before = blockedOf(target);
        boolean runs = target.connected || (!target.starting && (target.answered || cluster.heard(node)));
        target.testing = false;
        target.tcpFailures = runs && !target.connected ? target.tcpFailures + 1 : 0;
        target.udpFailures = runs && !target.answered ? target.udpFailures + 1 : 0;
        target.tcpOpen &= !target.isBlocked(Protocol.TCP);
        List<Protocol> blocked = blockedOf(target);
        boolean suspect = target.tcpFailures + target.udpFailures > 0;
        boolean conclusive = !suspect || !blocked.isEmpty();
        target.tested |= conclusive;
        target.silent = !runs && !target.answered;
        target.decided |= runs && conclusive;
        // With many members, a voter tests one a second.
        Duration pause = runs && !suspect
                ? Duration.ofSeconds(Math.max(WHEN_OPEN.toSeconds(), targets.size()))
                : suspect && blocked.isEmpty() ? Duration.ZERO : WHEN_CLOSED;
        target.nextAt = loop.now() + pause.toNanos();
        if (!blocked.isEmpty() && !blocked.equals(before)) {
            LOG.atWarn()
                    .addKeyValue("address", target.address)
                    .addKeyValue("protocols", CommaList.of(blocked))
                    .log(
                            "a member's cluster port cannot be reached: open the port in every firewall between the nodes");
        } else if (runs && blocked.isEmpty() && !before.isEmpty()) {
            LOG.atInfo().addKeyValue("address", target.address).log("a member's cluster port can be reached again");
        }
        report();
    }

    private static List<Protocol> blockedOf(Target target) {
        return List.of(Protocol.values()).stream().filter(target::isBlocked).toList();
    }

    private List<NodeId> targetsThat(Predicate<Target> which) {
        return targets.entrySet().stream()
                .filter(e -> which.test(e.getValue()))
                .map(Map.Entry::getKey)
                .limit(MOST_REPORTED)
                .toList();
    }

    /** A member that is not listed counts as reached, so the report waits until all are tested. */
    private void report() {
        if (targets.values().stream().allMatch(target -> target.tested)) {
            cluster.report(new Message.Unreachable(clusterId, unreached(Protocol.TCP), unreached(Protocol.UDP)));
        }
    }

    private List<NodeId> unreached(Protocol protocol) {
        return targetsThat(target -> target.isBlocked(protocol) || target.silent);
    }
}
