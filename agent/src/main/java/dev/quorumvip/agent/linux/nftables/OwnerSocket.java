package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.process.Program;
import dev.quorumvip.agent.linux.process.ServiceManager;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives tables an <em>owned copy</em>, which {@code nft flush ruleset} does not delete. Only the netlink socket that created such a
 * table can change it, and the kernel deletes the table when that socket is closed. So the ordinary table outlasts the process,
 * and the copy outlasts a flush. If systemd holds the socket, the copy outlasts both.
 *
 * <p>The name of a copy ends in a space, which nft(8) cannot read back. A saved ruleset therefore names another table, which
 * exists only while nft loads it. With the real name, the kernel would refuse the whole ruleset.
 */
public final class OwnerSocket implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OwnerSocket.class);

    /** Makes no copies. */
    public static final OwnerSocket NONE = new OwnerSocket(null);

    /** FileDescriptorName in packaging/quorumvip-fence@.socket. */
    private static final String PASSED_AS = "fence";

    private static final String SUFFIX = "_owned ";

    /** A dry run. It succeeds if there is no nft, or if nft cannot list the ruleset, because then nobody saves one here. */
    private static final String SAVE_AND_LOAD =
            "saved=$(nft list ruleset arp 2>/dev/null) || exit 0; printf '%s\\n' \"$saved\" | nft --check --file -";

    private static final Duration NFT_TIMEOUT = Duration.ofSeconds(30);

    private final @Nullable BatchSocket socket;

    private OwnerSocket(@Nullable BatchSocket socket) {
        this.socket = socket;
    }

    /**
     * Uses the socket that systemd has passed, or else a new one. Returns {@link #NONE} if this machine cannot have copies.
     *
     * @param table the name of the fence's tables. The caller must create or remove them next
     */
    public static OwnerSocket open(String table) {
        return open(table, ServiceManager.socket(PASSED_AS, System.getenv()), Map.of());
    }

    /** @param environment additional variables for nft */
    static OwnerSocket open(String table, OptionalInt inherited, Map<String, String> environment) {
        BatchSocket socket = null;
        try {
            socket = inherited.isPresent() ? BatchSocket.inherited(inherited.getAsInt()) : BatchSocket.open();
            if (hasUnownedCopy(table)) {
                removeCopies(socket, table);
            }
            requireReadableCopy(socket, copyOf(table));
            requireLoadableRuleset(environment);
            return new OwnerSocket(socket);
        } catch (IOException e) {
            LOG.atInfo()
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot protect the nftables tables from 'nft flush ruleset': the agent will recreate them "
                            + "after each flush");
            if (socket != null) {
                removeCopies(socket, table);
                socket.close();
            }
            return NONE;
        }
    }

    /** A ruleset that was saved as JSON has the copies' real names, and nft loads them without an owner. */
    private static boolean hasUnownedCopy(String table) throws NetlinkException {
        try (Ruleset ruleset = new Ruleset()) {
            return ruleset.tablesWithout(Nft.NFT_TABLE_F_OWNER).stream()
                    .anyMatch(found -> found.name().equals(copyOf(table)));
        }
    }

    /** Linux 5.12 introduced owners. Some kernels before 6.3 let no other socket read the sets, not even that of nft. */
    private static void requireReadableCopy(BatchSocket socket, String copy) throws IOException {
        PacketFamily arp = PacketFamily.ARP;
        NftChannel.over(socket, List.of(copy)).commit(FenceTable.withOneSet(arp));
        try (Ruleset ruleset = new Ruleset()) {
            var unused = ruleset.keys(new Ruleset.Table(arp.number(), copy), FenceTable.GUARDED);
            if (!ruleset.isActive(copy, List.of(arp))) {
                throw new IOException("the socket that systemd passed is in another network namespace");
            }
        }
    }

    /** Before version 0.9.9, nft lists an owned table with a syntax error. The machine would boot without its firewall. */
    private static void requireLoadableRuleset(Map<String, String> environment) throws IOException {
        OptionalInt status;
        try {
            status = new Program(List.of("/bin/sh", "-c", SAVE_AND_LOAD), environment, NFT_TIMEOUT)
                    .run(System::nanoTime)
                    .status();
        } catch (IOException withoutShell) {
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            status = OptionalInt.empty();
        }
        if (!status.equals(OptionalInt.of(0))) {
            throw new IOException("this machine's nft could not load a saved ruleset that has owned tables");
        }
    }

    /** Removes what the test above or an earlier run has left, because this run will not update it. */
    private static void removeCopies(BatchSocket socket, String table) {
        for (String name : List.of(table, NftPortFilter.tableOf(table))) {
            for (PacketFamily family : PacketFamily.ALL) {
                try {
                    var unused = NftChannel.over(socket, List.of(copyOf(name)))
                            .commitUnlessMissing(List.of(new NftChange.DeleteTable(family.number(), true)));
                } catch (NetlinkException e) {
                    LOG.atDebug().addKeyValue("reason", e.getMessage()).log("cannot remove an owned nftables table");
                }
            }
        }
    }

    static String copyOf(String table) {
        return table + SUFFIX;
    }

    static boolean isCopy(String table) {
        return table.endsWith(SUFFIX);
    }

    /** The name of the table that this one is a copy of, or else its own. */
    static String originalOf(String table) {
        return isCopy(table) ? table.substring(0, table.length() - SUFFIX.length()) : table;
    }

    /** A channel for the tables of this name and their copies. */
    NftChannel channel(String table) throws NetlinkException {
        return socket == null ? NftChannel.open(table) : NftChannel.over(socket, List.of(table, copyOf(table)));
    }

    /** Deletes all copies, unless systemd holds the socket. */
    @Override
    public void close() {
        if (socket != null) {
            socket.close();
        }
    }
}
