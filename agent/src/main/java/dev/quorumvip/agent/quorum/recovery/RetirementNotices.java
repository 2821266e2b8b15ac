package dev.quorumvip.agent.quorum.recovery;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Recovery;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord.Retired;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Outbox;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Notifies the members of replaced clusters, until each has acknowledged it. Use it on the agent's loop. */
public final class RetirementNotices {
    /** Shorter than the time that voters need from their start to their first assignment. */
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** Members without a vote can hold nothing without the voters, who notify them too. */
    private static final int OTHERS_EVERY = 20;

    private record Recipient(ClusterAddress address, UUID clusterId) {}

    private final NodeId self;
    private final ClusterAddress address;
    private final AgentLoop loop;
    private final Outbox outbox;

    /** Those that have not acknowledged, and whether they are notified in each round. */
    private final Map<Recipient, Boolean> pending = new LinkedHashMap<>();

    private @Nullable RecoveryRecord record;
    private boolean repeating;
    private long round;

    RetirementNotices(NodeId self, ClusterAddress address, AgentLoop loop, Outbox outbox) {
        this.self = self;
        this.address = address;
        this.loop = loop;
        this.outbox = outbox;
    }

    /** The message by which an agent of any release learns that it is no longer a member, and removes its VIPs. */
    public static Message.Notice removal(UUID clusterId, NodeId node, ClusterAddress address) {
        VoterSet unread = new VoterSet(VoterSetVersion.FIRST, new TreeMap<>(Map.of(node, address)));
        return new Message.Notice(
                clusterId,
                new Message.Knowledge(node, 0, Optional.empty(), unread, Message.MemberState.REMOVED, 0, List.of()));
    }

    /** Notifies everybody of this record, which must be on disk. */
    void announce(RecoveryRecord now) {
        record = now;
        for (Retired retired : now.retired()) {
            retired.others().forEach(other -> pending.putIfAbsent(new Recipient(other, retired.clusterId()), false));
            retired.voters().forEach(voter -> pending.put(new Recipient(voter, retired.clusterId()), true));
        }
        pending.keySet().removeIf(recipient -> recipient.address().equals(address));
        round = 0;
        startRepeating();
    }

    /** Notifies a node that knows only an earlier recovery. */
    void add(ClusterAddress to, UUID clusterId) {
        pending.put(new Recipient(to, clusterId), true);
        startRepeating();
    }

    void acknowledged(ClusterAddress from, Recovery.Noted noted) {
        if (record != null && record.successor().id().equals(noted.successor())) {
            pending.remove(new Recipient(from, noted.clusterId()));
        }
    }

    /** Whether the agent at that address may still act as a member of a replaced cluster. */
    boolean awaits(ClusterAddress from) {
        return pending.keySet().stream()
                .anyMatch(recipient -> recipient.address().equals(from));
    }

    /** Answers a datagram of a replaced cluster. */
    void answer(NodeId sender, ClusterAddress from, UUID clusterId) {
        send(new Recipient(from, clusterId), removal(clusterId, sender, from));
    }

    /** Notifies that address now, if it has not acknowledged. */
    void notifyNow(ClusterAddress to) {
        pending.keySet().stream().filter(r -> r.address().equals(to)).forEach(this::send);
    }

    private void startRepeating() {
        if (!repeating) {
            repeating = true;
            repeat();
        }
    }

    private void repeat() {
        boolean all = round++ % OTHERS_EVERY == 0;
        pending.forEach((recipient, often) -> {
            if (often || all) {
                send(recipient);
            }
        });
        repeating = !pending.isEmpty();
        if (repeating) {
            loop.after(INTERVAL, this::repeat);
        }
    }

    private void send(Recipient to) {
        // Older releases answer this with a beacon. That gives their node id for the removal.
        send(to, new Message.Founding.Hello(self, address));
    }

    /** @param forOlderReleases is sent too if the cluster may have agents that drop the notice */
    private void send(Recipient to, Message forOlderReleases) {
        RecoveryRecord known = record;
        if (known == null) {
            return;
        }
        known.retired(to.clusterId()).ifPresent(retired -> {
            outbox.send(to.address(), new Recovery.Replaced(to.clusterId(), known.successor()));
            if (retired.olderReleases()) {
                outbox.send(to.address(), forOlderReleases);
            }
        });
    }
}
