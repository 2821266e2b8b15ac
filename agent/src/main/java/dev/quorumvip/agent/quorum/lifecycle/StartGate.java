package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.runtime.AgentLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Keeps a restarted member from voting and serving until its peers have had the chance to reveal a rollback.
 *
 * <pre>
 * After all awaited peers have answered: open.
 * After the network has proven to work: open within {@link #GRACE}.
 * After {@link #LIMIT}: open.
 * While an awaited peer runs with another secret: stay closed. Afterwards: open within {@link #GRACE}.
 * </pre>
 */
final class StartGate {
    /** Two requests. A Raft peer takes longer than this to start, so a restart is not delayed. */
    static final Duration GRACE = Duration.ofMillis(500);

    /** A switch port with spanning tree forwards after twice the default forward delay of 15 s (IEEE 802.1D). */
    static final Duration LIMIT = Duration.ofSeconds(30);

    private final AgentLoop loop;
    private final NavigableSet<ClusterAddress> awaited = new TreeSet<>();
    private final List<Runnable> waiting = new ArrayList<>();
    private Optional<ClusterAddress> heldFor = Optional.empty();
    private long holds;
    private boolean open = true;

    StartGate(AgentLoop loop) {
        this.loop = loop;
    }

    /** Closes the gate until {@link #await} opens it. */
    void close() {
        open = false;
    }

    void await(Collection<ClusterAddress> peers, Duration limit) {
        awaited.addAll(peers);
        if (awaited.isEmpty()) {
            open();
        } else {
            openAfter(limit);
        }
    }

    boolean isOpen() {
        return open;
    }

    List<ClusterAddress> awaited() {
        return List.copyOf(awaited);
    }

    /** That peer knows of no rollback. */
    void answered(ClusterAddress peer) {
        if (awaited.remove(peer) && awaited.isEmpty()) {
            open();
        }
        networkWorks();
    }

    void networkWorks() {
        if (!awaited.isEmpty()) {
            openAfter(GRACE);
        }
    }

    /** Sets or clears the peer that runs with another secret, and so cannot tell what it knows. */
    void holdFor(Optional<ClusterAddress> peer) {
        if (!peer.equals(heldFor)) {
            heldFor = peer;
            holds++;
            networkWorks();
        }
    }

    Optional<ClusterAddress> heldFor() {
        return heldFor;
    }

    private void openAfter(Duration wait) {
        long since = holds;
        loop.after(wait, () -> {
            if (holds == since && heldFor.isEmpty()) {
                open();
            }
        });
    }

    void whenOpen(Runnable work) {
        if (open) {
            work.run();
        } else {
            waiting.add(work);
        }
    }

    private void open() {
        open = true;
        awaited.clear();
        heldFor = Optional.empty();
        List<Runnable> due = List.copyOf(waiting);
        waiting.clear();
        due.forEach(Runnable::run);
    }
}
