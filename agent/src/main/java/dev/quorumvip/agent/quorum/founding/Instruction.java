package dev.quorumvip.agent.quorum.founding;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.finding.Denial;
import java.net.Inet4Address;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells a waiting node how to get into a cluster. */
public sealed interface Instruction {
    /** The largest number of founders, which is the largest number of voters. */
    int MOST_FOUNDERS = 7;

    /** The largest number of members to ask. A few are enough. */
    int MOST_CONTACTS = 32;

    /** The addresses that it names, in the order they were given. */
    List<ClusterAddress> addresses();

    /**
     * Found a cluster together with others.
     *
     * @param addresses all founders, this node among them, each once
     */
    record Found(List<ClusterAddress> addresses) implements Instruction {
        public Found {
            addresses = List.copyOf(addresses);
        }
    }

    /**
     * Join a cluster.
     *
     * @param addresses members, each once
     */
    record Join(List<ClusterAddress> addresses) implements Instruction {
        public Join {
            addresses = List.copyOf(addresses);
        }
    }

    /** Returns why this instruction is wrong for the node at {@code own}; empty if it is right. */
    default Optional<Denial> problemFor(ClusterAddress own) {
        Optional<ClusterAddress> otherFamily = addresses().stream()
                .filter(address -> isIpv4(address) != isIpv4(own))
                .findFirst();
        if (otherFamily.isPresent()) {
            return Optional.of(new Denial.OtherFamily(otherFamily.get(), own));
        }
        return switch (this) {
            case Found(List<ClusterAddress> peers)
            when !peers.contains(own) -> Optional.of(new Denial.NotAmongFounders(own));
            case Join(List<ClusterAddress> members)
            when members.equals(List.of(own)) -> Optional.of(Denial.Plain.JOINS_ITSELF);
            default -> Optional.empty();
        };
    }

    /** Whether {@code told} already contains this instruction. */
    default boolean isPartOf(Instruction told) {
        return switch (this) {
            case Found(List<ClusterAddress> peers) ->
                told instanceof Found(List<ClusterAddress> before)
                        && Set.copyOf(before).equals(Set.copyOf(peers));
            case Join(List<ClusterAddress> members) ->
                told instanceof Join(List<ClusterAddress> before) && before.containsAll(members);
        };
    }

    /**
     * The resulting instruction for a node that got {@code told} before and is in no cluster yet: the same again, or
     * with more members to ask. Empty if the two contradict each other. A founder that joined another cluster, or the
     * reverse, could help to found two clusters.
     */
    default Optional<Instruction> after(Instruction told) {
        if (isPartOf(told)) {
            return Optional.of(told);
        }
        return switch (this) {
            case Join(List<ClusterAddress> members)
            when told instanceof Join(List<ClusterAddress> before) ->
                Optional.of(new Join(Stream.concat(members.stream(), before.stream())
                        .distinct()
                        .limit(MOST_CONTACTS)
                        .toList()));
            default -> Optional.empty();
        };
    }

    private static boolean isIpv4(ClusterAddress address) {
        return address.ip() instanceof Inet4Address;
    }
}
