package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.runtime.log.LeaderRefusedException;
import dev.quorumvip.agent.runtime.log.NoQuorumException;
import dev.quorumvip.log.RootCause;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.RaftException;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.jspecify.annotations.Nullable;

/**
 * Sends one request to the leader. It first tries the leader that the local peer follows, then the peer that answered
 * last, then peers that others name as leader, and then all voters in turn, until the time is up.
 *
 * <p>A leader that is cut off simply does not answer. So an attempt also ends when the local peer follows another
 * leader.
 *
 * <p>If a peer names a leader that has just not answered, only the link from here may be cut. The next attempt then
 * goes through that peer.
 *
 * <p>All attempts have the same call id. By it Ratis recognises a repeated request, and does not apply it twice.
 */
final class LeaderCall {
    private static final Duration PAUSE = Duration.ofMillis(25);

    /** An entry may wait for the one before it. */
    private static final int ATTEMPT_SYNCS = 2;

    /** An election (5) may come first. */
    private static final int SYNCS = 5 + ATTEMPT_SYNCS;

    private final LeaderCalls calls;
    private final RaftClientRequest.Type type;
    private final Message message;
    private final long callId;
    private final Duration extraTime;
    private final long begunNanos = System.nanoTime();

    private final Map<RaftPeerId, RaftPeer> learned = new LinkedHashMap<>();
    private @Nullable RaftPeer suggested;

    /** The last peer that did not answer. */
    private @Nullable RaftPeerId silent;

    /** The peer through which the next attempt goes. */
    private @Nullable RaftPeer relay;

    private boolean followed;
    private int turn;
    private Exception problem = new IOException("no voter is known");

    LeaderCall(LeaderCalls calls, RaftClientRequest.Type type, Message message, long callId, Duration extraTime) {
        this.extraTime = extraTime;
        this.calls = calls;
        this.type = type;
        this.message = message;
        this.callId = callId;
        RaftPeerId seen = calls.seenLeader();
        this.suggested = seen == null ? calls.lastLeader : calls.known().get(seen);
    }

    byte[] untilAnswered() throws NoQuorumException, LeaderRefusedException, InterruptedException {
        while (remainingNanos() > 0) {
            RaftPeer target = next();
            if (target != null) {
                RaftClientReply reply = attempt(target);
                if (reply != null) {
                    calls.lastLeader = target;
                    return reply.getMessage().getContent().toByteArray();
                }
            }
            // The first suggestion is followed immediately, and the next one after a pause, because two peers may name
            // each other.
            boolean jump = suggested != null && !followed;
            followed = jump;
            if (!jump) {
                TimeUnit.NANOSECONDS.sleep(Math.max(0, Math.min(PAUSE.toNanos(), remainingNanos())));
            }
        }

        throw new NoQuorumException(
                "the request timed out after " + timeout().toMillis()
                        + " ms while waiting for a leader that has a majority. Last attempt: " + problem.getMessage()
                        + ". Changes are possible again when a majority is back",
                problem);
    }

    private long remainingNanos() {
        return timeout().toNanos() - (System.nanoTime() - begunNanos);
    }

    private Duration timeout() {
        return calls.local.disks().extend(calls.timeout, SYNCS).plus(extraTime);
    }

    private @Nullable RaftPeer next() {
        RaftPeer hint = suggested;
        suggested = null;
        if (hint != null) {
            return hint;
        }
        Map<RaftPeerId, RaftPeer> known = calls.known();
        known.putAll(learned);
        RaftPeerId seen = calls.seenLeader();
        if (turn++ % 2 == 0 && seen != null && known.containsKey(seen)) {
            return known.get(seen);
        }
        // This peer leads only if it sees itself as the leader.
        if (known.size() > 1) {
            known.remove(calls.local.id());
        }
        if (known.size() > 1) {
            known.remove(silent);
        }
        List<RaftPeer> all = List.copyOf(known.values());
        return all.isEmpty() ? null : all.get(turn / 2 % all.size());
    }

    /** Returns the answer, or null if there was none and another attempt should follow. */
    private @Nullable RaftClientReply attempt(RaftPeer target) throws LeaderRefusedException, InterruptedException {
        RaftPeer through = relay == null ? target : relay;
        relay = null;
        try {
            RaftClientReply reply = target.getId().equals(calls.local.id()) ? here(target) : there(target, through);
            if (reply.isSuccess()) {
                return reply;
            }
            learn(target, reply.getException());
        } catch (RaftException e) {
            learn(target, e);
        } catch (InterruptedIOException e) {
            throw new InterruptedException(e.getMessage());
        } catch (TimeoutException e) {
            problem = new IOException("this node is the leader, but cannot reach a majority of the voters", e);
        } catch (IOException | RuntimeException e) {
            silent = through.equals(target) ? target.getId() : null;
            problem = failed(target, String.valueOf(RootCause.of(e).getMessage()), e);
        }
        return null;
    }

    /**
     * Asks the local peer and waits until the time is up. If it has lost its majority, it steps down, which also ends
     * the wait.
     */
    private RaftClientReply here(RaftPeer target) throws IOException, InterruptedException, TimeoutException {
        long nanos = Math.max(1, remainingNanos());
        try {
            return calls.local.submit(request(target, nanos)).get(nanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw Causes.io(e);
        }
    }

    private RaftClientReply there(RaftPeer target, RaftPeer through) throws IOException, InterruptedException {
        long nanos = Math.min(
                remainingNanos(),
                calls.local.disks().extend(calls.attemptTimeout, ATTEMPT_SYNCS).toNanos());
        return untilAnotherLeads(
                target, calls.threads.submit(() -> calls.local.rpc().ask(through, request(target, nanos))));
    }

    /** Asks another peer. The attempt has its own time limit, which is much longer than an election. */
    private RaftClientReply untilAnotherLeads(RaftPeer target, Future<RaftClientReply> attempt)
            throws IOException, InterruptedException {
        RaftPeerId before = calls.seenLeader();
        try {
            while (true) {
                try {
                    return attempt.get(PAUSE.toNanos(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    RaftPeerId now = calls.seenLeader();
                    if (now != null && !now.equals(before) && !now.equals(target.getId())) {
                        throw new IOException("another node became the leader before an answer arrived");
                    }
                }
            }
        } catch (ExecutionException e) {
            throw Causes.io(e);
        } finally {
            attempt.cancel(true);
        }
    }

    private RaftClientRequest request(RaftPeer target, long timeoutNanos) {
        return RaftClientRequest.newBuilder()
                .setClientId(calls.clientId)
                .setServerId(target.getId())
                .setGroupId(calls.group)
                .setCallId(callId)
                .setMessage(message)
                .setType(type)
                .setTimeoutMs(Math.max(1, TimeUnit.NANOSECONDS.toMillis(timeoutNanos)))
                .build();
    }

    private void learn(RaftPeer from, RaftException refusal) throws LeaderRefusedException {
        switch (refusal) {
            case StateMachineException e ->
                throw new LeaderRefusedException("the leader refused: " + Causes.withoutPeer(e), e);
            case NotLeaderException e -> {
                e.getPeers().forEach(p -> learned.put(p.getId(), p));
                RaftPeer leader = e.getSuggestedLeader();
                if (leader != null) {
                    suggested = leader;
                    if (leader.getId().equals(silent) && !from.getId().equals(calls.local.id())) {
                        relay = from;
                        silent = null;
                    }
                }
                problem = new IOException(name(from) + " is not the leader"
                        + (leader == null
                                ? " and knows of no leader"
                                : " and redirected the request to " + leader.getAddress()));
            }
            default -> problem = failed(from, Causes.withoutPeer(refusal), refusal);
        }
    }

    private IOException failed(RaftPeer peer, String why, Exception cause) {
        return new IOException("the call to " + name(peer) + " failed (" + why + ")", cause);
    }

    private String name(RaftPeer peer) {
        return peer.getId().equals(calls.local.id()) ? "this node" : peer.getAddress();
    }
}
