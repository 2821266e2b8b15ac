package dev.quorumvip.agent.serving.fence;

import dev.quorumvip.agent.model.cluster.Network;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Has what containers and other machines send through this one leave with a VIP as its source. Connections keep the source that
 * they began with. What this machine sends itself is never changed.
 */
public interface SourceNat extends AutoCloseable {
    /** For a node that holds nothing. */
    SourceNat NONE = sources -> {};

    /**
     * What is to leave with one address of a VIP.
     *
     * @param vip the VIP's name
     * @param source the address
     * @param link the name of the interface that has it. What leaves by another one keeps its source
     * @param from the senders, of the address's family
     * @param except where to they keep their own source, of the same family
     */
    record Rule(String vip, InetAddress source, String link, List<Network> from, List<Network> except) {}

    /**
     * All that is to be done.
     *
     * @param rules the first one that fits a connection counts
     * @param elsewhere addresses of VIPs that this machine does not have. TCP connections that left with one of them are reset,
     *     because the answers go to another machine. Their programs would wait for minutes
     */
    record Sources(List<Rule> rules, Set<InetAddress> elsewhere) {
        /** Nothing is to be done. */
        public static final Sources NONE = new Sources(List.of(), Set.of());

        public Sources {
            rules = List.copyOf(rules);
            elsewhere = Set.copyOf(elsewhere);
        }
    }

    /**
     * Does this from now on, in place of all that was asked for before. Returns at once, and it holds a moment later. Without
     * this process it ends by itself.
     */
    void translate(Sources sources);

    /** Why this does not work; empty if it does. */
    default Optional<String> problem() {
        return Optional.empty();
    }

    /** Leaves all connections as they are. */
    @Override
    default void close() {}
}
