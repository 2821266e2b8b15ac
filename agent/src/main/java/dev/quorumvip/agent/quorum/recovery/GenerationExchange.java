package dev.quorumvip.agent.quorum.recovery;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.DiskGeneration;
import dev.quorumvip.agent.model.protocol.Message.Recovery;
import dev.quorumvip.agent.runtime.Outbox;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * Lets members remember how far each other's disks have come. No lease and no commit waits for it.
 *
 * <pre>
 * After this node's disk has changed: write a new generation, and then send the history until each peer has confirmed it.
 * After a peer's history has arrived: remember its newest generation, and answer with the remembered one.
 * After an answer names a generation that the history lacks: this disk was rolled back.
 * </pre>
 *
 * <p>Must be used on the agent's loop.
 */
public final class GenerationExchange {
    private final UUID clusterId;
    private final long run;
    private final Outbox outbox;
    private final BiConsumer<Generations, Runnable> store;
    private final Set<ClusterAddress> confirmed = new HashSet<>();
    private Generations wanted;

    /** Only this history may be sent. After a crash, any later one would look like a rollback. */
    private Generations onDisk;

    /**
     * @param run see {@link DiskGeneration#run}
     * @param store writes the record after all earlier ones, and then calls back on the loop
     */
    public GenerationExchange(
            UUID clusterId, long run, Generations stored, Outbox outbox, BiConsumer<Generations, Runnable> store) {
        this.clusterId = clusterId;
        this.run = run;
        this.wanted = stored;
        this.onDisk = stored;
        this.outbox = outbox;
        this.store = store;
    }

    /** Whether this disk has a generation. The cluster then has the feature level that the exchange needs. */
    public boolean hasHistory() {
        return !onDisk.history().isEmpty();
    }

    /** Begins a new generation, which {@link #save} writes. */
    public void advance() {
        wanted = wanted.next(run);
    }

    /** Writes what has changed, if anything, and then runs {@code then}. */
    public void save(Runnable then) {
        Generations record = wanted;
        if (record.equals(onDisk)) {
            then.run();
            return;
        }
        store.accept(record, () -> {
            if (!record.history().equals(onDisk.history())) {
                confirmed.clear();
            }
            onDisk = record;
            then.run();
        });
    }

    /** Sends the history to those of these peers that have not confirmed it. */
    public void announce(Collection<ClusterAddress> peers) {
        List<ClusterAddress> behind =
                peers.stream().filter(peer -> !confirmed.contains(peer)).toList();
        if (!behind.isEmpty()) {
            outbox.sendToAll(behind, new Recovery.History(clusterId, onDisk.history()));
        }
    }

    public void received(NodeId sender, ClusterAddress from, Recovery.History message) {
        Optional<Long> runBefore = wanted.seenOf(sender).map(DiskGeneration::run);
        wanted = wanted.see(sender, message.history());
        Optional<DiskGeneration> seen = wanted.seenOf(sender);
        if (!seen.map(DiskGeneration::run).equals(runBefore)) {
            // A peer that has restarted or is new may not have written what was confirmed from that address.
            confirmed.remove(from);
        }
        outbox.send(from, new Recovery.HistoryReply(clusterId, sender, seen));
    }

    /** Tells a node what is remembered of its disk, if anything. A disk from before its first generation does not ask. */
    public void remind(NodeId node, ClusterAddress at) {
        Optional<DiskGeneration> seen = wanted.seenOf(node);
        if (seen.isPresent()) {
            outbox.send(at, new Recovery.HistoryReply(clusterId, node, seen));
        }
    }

    /** Returns whether the reply proves that this node's disk was rolled back. */
    public boolean provesRollback(ClusterAddress from, Recovery.HistoryReply reply) {
        List<DiskGeneration> history = onDisk.history();
        if (reply.seen().equals(history.isEmpty() ? Optional.empty() : Optional.of(history.getLast()))) {
            confirmed.add(from);
        }
        return reply.seen().filter(seen -> Generations.lacks(history, seen)).isPresent();
    }
}
