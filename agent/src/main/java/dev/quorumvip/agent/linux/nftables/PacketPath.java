package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import java.util.List;
import java.util.Map;

/** Accesses this agent's tables without waiting for other programs' transactions. */
interface PacketPath extends AutoCloseable {
    /** The kernel drops answers that do not fit into the socket's buffer, and each may take a page of it. */
    int MOST_KEYS = 32;

    /** Sends a command. The kernel usually executes it before this returns, but may do so later, out of order, or never. */
    void send(GateCommand command);

    /**
     * Looks up elements.
     *
     * @param keys at most {@link #MOST_KEYS} keys
     * @return the elements that exist, each with the milliseconds until it expires, or 0
     */
    Map<Key, Integer> find(PacketFamily family, String set, List<Key> keys) throws NetlinkException;

    /** The table's handle, which no other table of this name has had; 0 if there is no table. */
    int handle(PacketFamily family) throws NetlinkException;

    /** Sleeps for a fraction of a millisecond, so that a kernel thread can process the commands. */
    void pause();

    @Override
    void close();
}
