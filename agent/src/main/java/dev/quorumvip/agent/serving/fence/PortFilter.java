package dev.quorumvip.agent.serving.fence;

import dev.quorumvip.agent.model.cluster.Port;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Lets other machines reach a VIP at the ports of its definition alone. It applies wherever the address is on this
 * machine, so nothing has to be done when a VIP moves.
 */
public interface PortFilter extends AutoCloseable {
    /** For a node that holds nothing, or cannot use nftables. It limits nothing. */
    PortFilter NONE = (open, written) -> written.accept(Map.of());

    /**
     * Replaces all limits at once, without waiting for the kernel.
     *
     * @param open the ports of each address; must differ from those of the last call. Addresses that are missing are not limited
     * @param written receives the limits that the kernel has, after each attempt to write or restore these. It is called on any
     *     thread, and not for a call that a later one has replaced
     */
    void limit(Map<InetAddress, Set<Port>> open, Consumer<Map<InetAddress, Set<Port>>> written);

    /** Why the limits do not hold; empty if they do. */
    default Optional<String> problem() {
        return Optional.empty();
    }

    /** Removes the limits. */
    @Override
    default void close() {}
}
