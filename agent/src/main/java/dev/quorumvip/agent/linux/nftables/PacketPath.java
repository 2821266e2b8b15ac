package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import java.util.List;
import java.util.Map;

/** Access to this agent's tables that waits for no other program's transaction. */
interface PacketPath extends AutoCloseable {
    /** The kernel drops answers that do not fit into the socket's buffer, and each may take a page of it. */
    int MOST_KEYS = 32;

    /** The kernel mostly carries the command out before this returns. But it may do so later, in another order, or never. */
    void send(GateCommand command);

    /**
     * Looks elements up.
     *
     * @param keys {@link #MOST_KEYS} at most
     * @return those that exist, each with the milliseconds until it expires, or 0
     */
    Map<Key, Integer> find(PacketFamily family, String set, List<Key> keys) throws NetlinkException;

    /** A number that no other table of this name has had; 0 if there is no table. */
    int handle(PacketFamily family) throws NetlinkException;

    /** Sleeps for a fraction of a millisecond, so that a kernel thread can work on the commands. */
    void pause();

    @Override
    void close();
}
