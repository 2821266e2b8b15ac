package dev.quorumvip.agent.serving.address;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * The network interfaces of this machine. All methods ask the kernel, and throw {@link IOException} when it refuses or
 * does not answer. Safe for use by several threads.
 */
public interface LinkTable {
    /** The interface that has this name now, empty if there is none. */
    Optional<Link> byName(String name) throws IOException;

    /** All interfaces. */
    List<Link> list() throws IOException;

    /**
     * Addresses of machines that this one has talked to on an interface, the most recent first. Link-local ones count only for
     * routers, because the other end of a virtual cable has one too.
     */
    default List<InetAddress> neighbours(int interfaceIndex) throws IOException {
        return List.of();
    }
}
