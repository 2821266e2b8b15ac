package dev.quorumvip.agent.quorum.recovery;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.DiskGeneration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The generations of this node's disk, and those that it has seen of other nodes.
 *
 * @param history the last generation of each of this node's recent runs, oldest first
 * @param seen the newest generation of each other node, the most recently updated last
 */
public record Generations(List<DiskGeneration> history, List<Seen> seen) {
    public static final Generations NONE = new Generations(List.of(), List.of());

    /** So many runs take less than half of a datagram. */
    static final int MOST_RUNS = 32;

    /** More than a cluster has members. Former members are kept too, because their snapshots may be booted. */
    static final int MOST_SEEN = 256;

    public record Seen(long node, DiskGeneration generation) {}

    public Generations {
        history = List.copyOf(history);
        seen = List.copyOf(seen);
    }

    /** Adds a generation of this node's disk. */
    Generations next(long run) {
        DiskGeneration next = new DiskGeneration(
                run, history.isEmpty() ? 1 : history.getLast().number() + 1);
        return new Generations(append(history.stream().filter(old -> old.run() != run), next, MOST_RUNS), seen);
    }

    Optional<DiskGeneration> seenOf(NodeId node) {
        return seen.stream()
                .filter(entry -> entry.node == node.value())
                .map(Seen::generation)
                .findFirst();
    }

    /** Records another node's newest generation. A history that lacks the known one is outdated or rolled back, and is ignored. */
    Generations see(NodeId node, List<DiskGeneration> theirs) {
        Optional<DiskGeneration> known = seenOf(node);
        if (theirs.isEmpty()
                || known.filter(old -> old.equals(theirs.getLast()) || lacks(theirs, old))
                        .isPresent()) {
            return this;
        }
        Stream<Seen> others = seen.stream().filter(entry -> entry.node != node.value());
        return new Generations(history, append(others, new Seen(node.value(), theirs.getLast()), MOST_SEEN));
    }

    /** Whether the disk with this history has certainly never reached that generation. */
    static boolean lacks(List<DiskGeneration> history, DiskGeneration generation) {
        boolean forgotten = history.size() >= MOST_RUNS
                && generation.number() < history.getFirst().number();
        return !forgotten
                && history.stream()
                        .noneMatch(own -> own.run() == generation.run() && own.number() >= generation.number());
    }

    private static <T> List<T> append(Stream<T> items, T last, int limit) {
        List<T> all = Stream.concat(items, Stream.of(last)).toList();
        return all.subList(Math.max(0, all.size() - limit), all.size());
    }
}
