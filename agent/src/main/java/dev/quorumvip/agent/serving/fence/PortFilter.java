package dev.quorumvip.agent.serving.fence;

import dev.quorumvip.agent.model.cluster.Port;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lets other machines reach a VIP at the ports of its definition alone. It applies wherever the address is on this
 * machine, so nothing has to be done when a VIP moves.
 */
public interface PortFilter extends AutoCloseable {
    /** For a node that holds nothing. */
    PortFilter NONE = open -> {};

    /**
     * Sets the limits, in place of all former ones. Returns at once, and they hold a moment later.
     *
     * @param open the ports of each address. Addresses that are missing are not limited
     */
    void limit(Map<InetAddress, Set<Port>> open);

    /** Why the limits do not hold; empty if they do. */
    default Optional<String> problem() {
        return Optional.empty();
    }

    /** Removes the limits. */
    @Override
    default void close() {}
}
