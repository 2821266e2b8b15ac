package dev.quorumvip.agent.quorum.founding;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Ballot;
import dev.quorumvip.agent.model.protocol.Message.Founder;
import dev.quorumvip.agent.model.protocol.Message.Founding;
import dev.quorumvip.agent.quorum.founding.FoundingMachine.FoundingEffect.Send;
import dev.quorumvip.agent.quorum.founding.FoundingMachine.FoundingEvent;
import dev.quorumvip.agent.quorum.founding.FoundingMachine.FoundingEvent.Persisted;
import dev.quorumvip.agent.quorum.founding.FoundingMachine.FoundingEvent.Received;
import dev.quorumvip.agent.quorum.founding.FoundingMachine.FoundingEvent.Tick;
import dev.quorumvip.retry.Backoff;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Lets a new node agree with its initial peers on the founder of their cluster.
 *
 * <ul>
 *   <li>It regularly sends a hello to all listed peers.
 *   <li>When a majority of them, including itself, has sent a hello within a second, the first of those in the list
 *       proposes itself as founder.
 *   <li>On a request of a proposer, it promises or accepts, and answers once that is on disk.
 *   <li>When a majority has accepted, the founder is chosen: it founds the cluster, the others join it, and all tell
 *       those that do not know it yet.
 *   <li>After a higher ballot, or when it is no longer the first of a running majority, the proposer gives up, and waits
 *       for a random time before it may try again. Otherwise its ballot lasts as long as the disks need.
 * </ul>
 *
 * <p>Two machines never name different founders, even if datagrams are lost, repeated or late and nodes restart, as
 * long as the records stay on disk and every peer has the same list. If the caller finds an existing cluster, it stops
 * using this machine.
 *
 * <p>It reads no clock and sends nothing itself. Use it from one thread only.
 */
public final class FoundingMachine {
    static final Duration HELLO_INTERVAL = Duration.ofMillis(200);
    static final Duration CHOSEN_INTERVAL = Duration.ofMillis(500);

    /**
     * How long a ballot takes at most with fast disks. Nodes that have promised something to a proposer wait this long
     * before they propose themselves.
     */
    static final Duration BALLOT_WITHIN = Duration.ofSeconds(1);

    static final Duration ASK_AGAIN_INTERVAL = Duration.ofMillis(100);

    /** The range of the random wait after a failed ballot. It is doubled up to four times. */
    static final Duration BACK_OFF = Duration.ofMillis(200);

    /** A longer write was an outage of the disk, and must not prolong the wait after a failed ballot. */
    private static final Duration LONGEST_WRITE = Duration.ofSeconds(10);

    /**
     * The highest valid ballot number. No real founding comes near it, and invalid ones must not use up the numbers.
     */
    static final long MAX_BALLOT_NUMBER = 1L << 48;

    private final NodeId self;
    private final ClusterAddress selfAddress;
    private final FoundingPeers peers;
    private final FoundingAcceptor acceptor;
    private final RandomGenerator random;
    private final Founder candidate;

    private long highestNumber;
    private @Nullable FoundingProposal proposal;
    private @Nullable Founder chosen;
    private int failedBallots;

    private boolean started;
    private long nextTalkNanos;
    private long nextAskNanos;
    private long nextBallotNanos;
    private long proposedAtNanos;

    /** How long this node took to write its last promise to itself. A ballot is three such writes in a row. */
    private long writeNanos;

    private final DurableReplies replies = new DurableReplies();
    private final Queue<Founding> toSelf = new ArrayDeque<>();
    private List<FoundingEffect> effects = new ArrayList<>();

    /**
     * @param peers the initial peers, including this node. Each of them must have the same list
     * @param record the record from disk; {@link FoundingRecord#EMPTY} only if there never was one
     * @param random for waits and for the id of the cluster
     * @throws IllegalArgumentException if the list names a peer twice or lacks this node
     */
    public FoundingMachine(
            NodeId self,
            ClusterAddress selfAddress,
            List<ClusterAddress> peers,
            FoundingRecord record,
            RandomGenerator random) {
        this.self = self;
        this.selfAddress = selfAddress;
        this.peers = new FoundingPeers(self, selfAddress, peers);
        this.acceptor = new FoundingAcceptor(record);
        this.random = random;
        this.candidate = new Founder(self, selfAddress, randomUuid(random));
    }

    /**
     * Handles an event.
     *
     * @param nowNanos the time by a monotonic clock
     * @return the actions to take, in this order
     */
    public List<FoundingEffect> step(FoundingEvent event, long nowNanos) {
        if (!started) {
            started = true;
            nextTalkNanos = nowNanos;
            nextBallotNanos = nowNanos;
        }
        switch (event) {
            case Tick() -> tick(nowNanos);
            case Received(ClusterAddress from, NodeId sender, Founding message) ->
                received(from, sender, message, nowNanos);
            case Persisted(long token) -> replies.durable(token).forEach(reply -> send(reply.to(), reply.message()));
        }
        for (Founding message = toSelf.poll(); message != null; message = toSelf.poll()) {
            handle(selfAddress, message, nowNanos);
        }
        List<FoundingEffect> done = effects;
        effects = new ArrayList<>();
        return done;
    }

    /** Whether a founder is chosen, or enough peers are running to choose one. */
    public boolean hasMajority(long nowNanos) {
        return chosen != null || peers.majorityRuns(nowNanos);
    }

    private void tick(long now) {
        if (now - nextTalkNanos >= 0) {
            nextTalkNanos = now + (chosen == null ? HELLO_INTERVAL : CHOSEN_INTERVAL).toNanos();
            talk();
        }
        if (chosen != null) {
            return;
        }
        if (proposal != null && proposal.isLate(now) && !peers.mayPropose(now)) {
            giveUp(now);
        }
        if (proposal == null && now - nextBallotNanos >= 0 && peers.mayPropose(now)) {
            propose(now);
        } else if (proposal != null && now - nextAskNanos >= 0) {
            ask(proposal, now);
        }
    }

    private void talk() {
        Founding message = chosen == null ? new Founding.Hello(self, selfAddress) : new Founding.Chosen(chosen);
        peers.others().forEach(peer -> send(peer, message));
    }

    private void received(ClusterAddress from, NodeId sender, Founding message, long now) {
        if (message instanceof Founding.Hello(NodeId node, ClusterAddress address)) {
            if (!node.equals(sender) || !address.equals(from)) {
                return;
            }
            if (!peers.isListed(from)) {
                peers.unlistedHello(now);
                return;
            }
        }
        if (peers.recognise(from, sender)) {
            handle(from, message, now);
        }
    }

    private void handle(ClusterAddress from, Founding message, long now) {
        if (chosen != null) {
            if (!(message instanceof Founding.Chosen)) {
                send(from, new Founding.Chosen(chosen));
            }
            return;
        }
        switch (message) {
            case Founding.Hello hello -> peers.hello(from, now);
            case Founding.Prepare prepare -> answer(from, prepare.ballot(), () -> acceptor.answer(prepare), now);
            case Founding.Accept accept -> {
                if (peers.isListed(accept.founder().address())) {
                    answer(from, accept.ballot(), () -> acceptor.answer(accept), now);
                }
            }
            case Founding.Promise promise -> promised(from, promise, now);
            case Founding.Accepted(Ballot ballot) -> accepted(from, ballot, now);
            case Founding.Rejected(Ballot ballot, Ballot promised) -> rejected(ballot, promised, now);
            case Founding.Chosen(Founder founder) -> {
                if (peers.isListed(founder.address())) {
                    decide(founder, now);
                }
            }
        }
    }

    // As acceptor

    /** Answers a proposer once the acceptor's record is on disk. */
    private void answer(ClusterAddress to, Ballot ballot, Supplier<Founding> answer, long now) {
        // A ballot has to come from its proposer. While the nodes' lists differ, a majority proves nothing.
        if (!peers.owns(ballot.proposer(), to) || !isSound(ballot) || peers.disputed(now)) {
            return;
        }
        FoundingRecord before = acceptor.record();
        Founding message = answer.get();
        if (message instanceof Founding.Rejected) {
            send(to, message);
            return;
        }
        if (!to.equals(selfAddress)) {
            // Two simultaneous proposers would only reject each other's ballots.
            postponeBallot(now + BALLOT_WITHIN.toNanos() + random.nextLong(BACK_OFF.toNanos()));
        }
        if (!acceptor.record().equals(before)) {
            effects.add(replies.changed(acceptor.record()));
        }
        if (replies.allDurable()) {
            send(to, message);
        } else {
            replies.keep(new Send(to, message));
        }
    }

    private static boolean isSound(Ballot ballot) {
        return ballot.number() >= 1 && ballot.number() <= MAX_BALLOT_NUMBER;
    }

    // As proposer

    private void propose(long now) {
        long promised = acceptor.record().promised().map(Ballot::number).orElse(0L);
        highestNumber = Math.max(highestNumber, promised) + 1;
        FoundingProposal next = new FoundingProposal(
                new Ballot(highestNumber, self), candidate, peers.majority(), now + BALLOT_WITHIN.toNanos());
        proposal = next;
        proposedAtNanos = now;
        nextAskNanos = now + ASK_AGAIN_INTERVAL.toNanos();
        // Asks only itself at first. Once its own promise is on disk, it cannot use this ballot again after a restart.
        send(selfAddress, new Founding.Prepare(next.ballot()));
    }

    private void ask(FoundingProposal running, long now) {
        nextAskNanos = now + ASK_AGAIN_INTERVAL.toNanos();
        if (running.isPromisedBy(selfAddress)) {
            peers.listed().forEach(peer -> running.question(peer).ifPresent(question -> send(peer, question)));
        }
    }

    private void promised(ClusterAddress from, Founding.Promise promise, long now) {
        FoundingProposal running = proposal;
        if (running == null || !running.ballot().equals(promise.ballot())) {
            return;
        }
        if (from.equals(selfAddress)) {
            writeNanos = Math.min(now - proposedAtNanos, LONGEST_WRITE.toNanos());
        }
        boolean majority = running.promised(from, promise.accepted());
        if (majority || from.equals(selfAddress)) {
            ask(running, now);
        }
    }

    private void accepted(ClusterAddress from, Ballot ballot, long now) {
        FoundingProposal running = proposal;
        if (running != null && running.ballot().equals(ballot) && running.accepted(from)) {
            decide(running.founder(), now);
        }
    }

    private void rejected(Ballot ballot, Ballot promised, long now) {
        if (isSound(promised)) {
            highestNumber = Math.max(highestNumber, promised.number());
        }
        if (proposal != null && proposal.ballot().equals(ballot)) {
            giveUp(now);
        }
    }

    private void giveUp(long now) {
        proposal = null;
        long range = Math.max(
                new Backoff(BACK_OFF, BACK_OFF.multipliedBy(16))
                        .doubled(failedBallots++)
                        .toNanos(),
                6 * writeNanos);
        postponeBallot(now + random.nextLong(range));
    }

    private void postponeBallot(long untilNanos) {
        if (untilNanos - nextBallotNanos > 0) {
            nextBallotNanos = untilNanos;
        }
    }

    private void decide(Founder founder, long now) {
        chosen = founder;
        proposal = null;
        nextTalkNanos = now + CHOSEN_INTERVAL.toNanos();
        talk();
        if (founder.node().equals(self)) {
            effects.add(new FoundingEffect.Found(founder));
        } else if (founder.address().equals(selfAddress)) {
            effects.add(new FoundingEffect.FounderLost(founder));
        } else {
            effects.add(new FoundingEffect.JoinFounder(founder));
        }
    }

    private void send(ClusterAddress to, Founding message) {
        if (to.equals(selfAddress)) {
            toSelf.add(message);
        } else {
            effects.add(new Send(to, message));
        }
    }

    /** A version 4 UUID: RFC 9562 §5.4. */
    private static UUID randomUuid(RandomGenerator random) {
        long high = (random.nextLong() & ~0xf000L) | 0x4000L;
        long low = (random.nextLong() & ~(0b11L << 62)) | (0b10L << 62);
        return new UUID(high, low);
    }

    /** What happens to a {@link FoundingMachine}. */
    public sealed interface FoundingEvent {
        /** Time has passed. It should come about every 50 ms. Its rate affects only the speed, never the result. */
        record Tick() implements FoundingEvent {}

        /**
         * A datagram arrived.
         *
         * @param from the address it came from
         * @param sender the node that sent it, by its seal
         */
        record Received(ClusterAddress from, NodeId sender, Message.Founding message) implements FoundingEvent {}

        /** The record of {@link FoundingEffect.Persist} with this token, or of a later one, is on disk. */
        record Persisted(long token) implements FoundingEvent {}
    }

    /** An action that {@link FoundingMachine} asks for. Actions have to be taken in the given order. */
    public sealed interface FoundingEffect {
        record Send(ClusterAddress to, Message.Founding message) implements FoundingEffect {}

        /**
         * Write {@code record} to disk, replacing the one before. Then report it with {@link FoundingEvent.Persisted}.
         * Until then, the machine delays answers that depend on it. Do not report a failed write: it is safe if the machine
         * never answers.
         *
         * @param token a number that grows with each record
         */
        record Persist(long token, FoundingRecord record) implements FoundingEffect {}

        /** This node is the founder: found the cluster with this id now. Requested only once. */
        record Found(Founder founder) implements FoundingEffect {}

        /** Another node is the founder: join it at its address. Requested only once. */
        record JoinFounder(Founder founder) implements FoundingEffect {}

        /**
         * The chosen founder had this node's address, but then lost its data directory. Nobody can found the cluster until
         * the data directories of all listed peers are emptied. Reported only once.
         */
        record FounderLost(Founder founder) implements FoundingEffect {}
    }
}
