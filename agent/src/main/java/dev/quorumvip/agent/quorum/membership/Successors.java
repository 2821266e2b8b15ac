package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The members that could lead next.
 *
 * @param able members that were heard just now and, as far as is known, can lead
 * @param secondChoice those of them that should lead only if no other can
 */
public record Successors(Set<NodeId> able, Set<NodeId> secondChoice) {

    public Successors {
        able = Set.copyOf(able);
        secondChoice = Set.copyOf(secondChoice);
    }

    /** All of them, the first choice first. */
    public Stream<NodeId> all() {
        return new TreeSet<>(able).stream().sorted(Comparator.comparing(secondChoice::contains));
    }

    public Stream<NodeId> firstChoice() {
        return all().filter(node -> !secondChoice.contains(node));
    }
}
