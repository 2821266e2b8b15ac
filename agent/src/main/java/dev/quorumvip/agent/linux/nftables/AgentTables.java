package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.nftables.Ruleset.Table;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What the fences of all agents and electors on this machine contain, whether their processes run or not. */
public final class AgentTables implements AutoCloseable {
    /** How the names of all their tables begin. */
    public static final String PREFIX = "quorumvip_";

    /** How the names of electors' tables begin. */
    public static final String ELECTOR_PREFIX = PREFIX + "elect_";

    private final Ruleset ruleset;

    private AgentTables(Ruleset ruleset) {
        this.ruleset = ruleset;
    }

    /** In the network namespace of the calling thread. Its methods need CAP_NET_ADMIN. */
    public static AgentTables open() throws NetlinkException {
        return new AgentTables(new Ruleset());
    }

    static boolean isOfAnAgent(String table) {
        return table.startsWith(PREFIX);
    }

    /** The part of a table's name that stands for an address. */
    public static String nameOf(InetAddress ip) {
        return ip.getHostAddress().replaceAll("[^0-9a-f]", "_");
    }

    /** An owned copy counts under the name of its table. */
    public List<String> names() throws NetlinkException {
        return ruleset.tables().stream()
                .map(Table::name)
                .filter(AgentTables::isOfAnAgent)
                .map(OwnerSocket::originalOf)
                .distinct()
                .toList();
    }

    /** Whether a socket still owns a copy of this table, or of the table for its ports. */
    public boolean hasOwnedCopy(String table) throws NetlinkException {
        return ruleset.tables().stream()
                .map(Table::name)
                .anyMatch(
                        List.of(OwnerSocket.copyOf(table), OwnerSocket.copyOf(NftPortFilter.tableOf(table)))::contains);
    }

    /** The cluster address of the agent that made the table. Empty for an elector. */
    public Set<InetAddress> owner(String table) throws NetlinkException {
        return addresses(table, FenceTable.OWNER);
    }

    /** The addresses that the table's process has bound, or was about to bind. */
    public Set<InetAddress> guarded(String table) throws NetlinkException {
        return addresses(table, FenceTable.GUARDED);
    }

    /** Whether the table's process has stopped cleanly, or was killed minutes ago. */
    public boolean isAbandoned(String table) throws NetlinkException {
        return isEmpty(table, FenceTable.AGENT);
    }

    /** The VIPs that any fence lists, also one that has expired. */
    public Set<InetAddress> knownVips() throws NetlinkException {
        Set<InetAddress> all = new HashSet<>();
        for (String table : names()) {
            all.addAll(addresses(table, FenceTable.FENCED));
        }
        return all;
    }

    /** The VIPs that this machine serves only with a grant, whatever translates them. */
    public Set<InetAddress> fencedVips() throws NetlinkException {
        Set<InetAddress> all = new HashSet<>();
        for (String table : names()) {
            if (!isEmpty(table, FenceTable.FENCING)) {
                all.addAll(addresses(table, FenceTable.FENCED));
            }
        }
        return all;
    }

    private Set<InetAddress> addresses(String table, String set) throws NetlinkException {
        Set<InetAddress> all = ruleset.addresses(table, set);
        all.addAll(ruleset.addresses(OwnerSocket.copyOf(table), set));
        return all;
    }

    private boolean isEmpty(String table, String set) throws NetlinkException {
        int ip = PacketFamily.IPV4.number();
        return ruleset.keys(new Table(ip, table), set).isEmpty()
                && ruleset.keys(new Table(ip, OwnerSocket.copyOf(table)), set).isEmpty();
    }

    @Override
    public void close() {
        ruleset.close();
    }
}
