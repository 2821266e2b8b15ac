package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.model.finding.FenceFault;
import java.util.List;
import java.util.Map;

/** Accesses this agent's tables. Only {@link Route#TRANSACTION} waits for other programs' transactions. */
interface PacketPath extends AutoCloseable {
    /** The kernel drops answers that do not fit into the socket's buffer, and each may take a page of it. */
    int MOST_KEYS = 32;

    /** Sends a command. The kernel usually executes it before this returns, but may do so later, out of order, or never. */
    void send(GateCommand command);

    /** Sends commands that differ only in their subjects. */
    default void sendAll(List<GateCommand> commands) {
        commands.forEach(this::send);
    }

    /** The ways in which a command can reach the rules. */
    enum Route {
        LOOPBACK,
        /** The output hook, for machines that have IPv6 on some interface but not on {@code lo}. */
        OUTPUT,
        /** A transaction with the effect of the command, for machines on which packets do not reach the rules. */
        TRANSACTION;

        /** The family's routes, the preferred one first. */
        static List<Route> of(PacketFamily family) {
            return family == PacketFamily.IPV6
                    ? List.of(LOOPBACK, OUTPUT, TRANSACTION)
                    : List.of(LOOPBACK, TRANSACTION);
        }
    }

    /** Sends the family's commands by this route from now on. The initial route is {@link Route#LOOPBACK}. */
    void use(PacketFamily family, Route route);

    /** The likely reason why the family's latest commands had no effect as packets. */
    FenceFault diagnose(PacketFamily family);

    /**
     * Looks up elements, in the table and in its owned copy.
     *
     * @param keys at most {@link #MOST_KEYS} keys
     * @return the elements that exist in either, each with the milliseconds until it expires, or 0
     */
    Map<Key, Integer> find(PacketFamily family, String set, List<Key> keys) throws NetlinkException;

    /** The same for the elements that exist in both, each with the earlier expiry. */
    default Map<Key, Integer> findInBoth(PacketFamily family, String set, List<Key> keys) throws NetlinkException {
        return find(family, set, keys);
    }

    /** The table's handle, which no other table of this name has had; 0 if there is no table. */
    int handle(PacketFamily family) throws NetlinkException;

    /** Sleeps for a fraction of a millisecond, so that a kernel thread can process the commands. */
    void pause();

    @Override
    void close();
}
