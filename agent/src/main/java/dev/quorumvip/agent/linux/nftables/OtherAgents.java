package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.RtnlAddressTable;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.fence.FencePlan;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells what is this agent's from what belongs to an elector or to another cluster's agent on the same machine. */
public final class OtherAgents {
    private static final Logger LOG = LoggerFactory.getLogger(OtherAgents.class);

    private static final Duration POLL = Duration.ofMillis(100);

    /** No agent or elector gives an address a longer lifetime. */
    private static final Duration LONGEST_LIFETIME = Duration.ofMinutes(1);

    private OtherAgents() {}

    /** The name of the tables of the only agent with this cluster port. */
    public static String table(int port) {
        return AgentTables.PREFIX + port;
    }

    /**
     * The name of an agent's nftables tables. It has the cluster port, and also the IP address if an agent with the same port
     * on another address of this machine was there first.
     */
    public static String table(ClusterAddress own) {
        String usual = table(own.port());
        String withAddress = usual + "_" + AgentTables.nameOf(own.ip());
        try (AgentTables tables = AgentTables.open();
                RtnlAddressTable addresses = RtnlAddressTable.open()) {
            if (tables.names().contains(withAddress)) {
                return withAddress;
            }
            Set<InetAddress> owner = tables.owner(usual);
            if (owner.contains(own.ip())) {
                return usual;
            }
            boolean ownerIsHere =
                    !addresses.list(address -> owner.contains(address.ip())).isEmpty();
            return ownerIsHere || portIsBoundElsewhere(own) ? withAddress : usual;
        } catch (IOException e) {
            LOG.atDebug().addKeyValue("reason", e.getMessage()).log("cannot look for other agents' nftables tables");
            return usual;
        }
    }

    /** Finds agents that have no tables at the moment. The format is in proc_pid_net(5). */
    private static boolean portIsBoundElsewhere(ClusterAddress own) throws IOException {
        for (Path sockets : List.of(Path.of("/proc/net/udp"), Path.of("/proc/net/udp6"))) {
            if (!Files.exists(sockets)) {
                continue;
            }
            try (BufferedReader lines = Files.newBufferedReader(sockets)) {
                var unusedHeading = lines.readLine();
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    String[] local = line.strip().split("[: ]+", 4);
                    if (HexFormat.fromHexDigits(local[2]) == own.port()
                            && !address(local[1]).equals(own.ip())) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** @param words in hexadecimal, each in the machine's byte order */
    private static InetAddress address(String words) throws UnknownHostException {
        ByteBuffer printed = ByteBuffer.wrap(HexFormat.of().parseHex(words));
        ByteBuffer octets = ByteBuffer.allocate(printed.remaining()).order(ByteOrder.nativeOrder());
        while (printed.hasRemaining()) {
            octets.putInt(printed.getInt());
        }
        return InetAddress.getByAddress(octets.array());
    }

    /**
     * The addresses with the agents' protocol number that are not this agent's. Tables and records say whose most of them
     * are. For any other, this waits until the kernel has removed it or its owner has extended it.
     *
     * @param table this agent's
     * @param recorded what its former run has recorded as bound
     */
    public static Set<InetAddress> addresses(AddressTable addresses, String table, Collection<InetAddress> recorded)
            throws IOException {
        Set<InetAddress> marked =
                addresses.listOurs().stream().map(BoundAddress::ip).collect(Collectors.toCollection(HashSet::new));
        marked.removeAll(recorded);
        if (marked.isEmpty()) {
            return marked;
        }
        Set<InetAddress> unknown = new HashSet<>(marked);
        try (AgentTables tables = AgentTables.open()) {
            for (String name : tables.names()) {
                Set<InetAddress> guarded = tables.guarded(name);
                unknown.removeAll(guarded);
                if (name.equals(table)) {
                    marked.removeAll(guarded);
                }
            }
        } catch (NetlinkException e) {
            LOG.atDebug().addKeyValue("reason", e.getMessage()).log("cannot read the agents' nftables tables");
        }
        awaitExpiry(addresses, unknown);
        return marked;
    }

    /** Returns when each of these addresses is gone, or has shown that a running process extends it. */
    private static void awaitExpiry(AddressTable addresses, Set<InetAddress> unknown) throws IOException {
        Map<InetAddress, Duration> waiting = lifetimes(addresses, unknown);
        Duration longest = waiting.values().stream().max(Duration::compareTo).orElse(Duration.ZERO);
        if (!waiting.isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("address", waiting.keySet())
                    .log("waiting for possible leftover addresses to expire. An address that does not expire belongs "
                            + "to another running agent");
        }
        // The kernel rounds a remaining lifetime up.
        long polls = FencePlan.offWithin(longest).dividedBy(POLL) + 1;
        for (long poll = 0; poll < polls && !waiting.isEmpty(); poll++) {
            try {
                Thread.sleep(POLL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for leftover addresses to expire");
            }
            Map<InetAddress, Duration> before = waiting;
            waiting = lifetimes(addresses, before.keySet());
            waiting.entrySet().removeIf(now -> now.getValue().compareTo(before.get(now.getKey())) > 0);
        }
    }

    private static Map<InetAddress, Duration> lifetimes(AddressTable addresses, Set<InetAddress> ips)
            throws IOException {
        Map<InetAddress, Duration> lifetimes = new HashMap<>();
        for (BoundAddress address : addresses.listOurs()) {
            address.validLifetime()
                    .filter(left -> ips.contains(address.ip()) && left.compareTo(LONGEST_LIFETIME) <= 0)
                    .ifPresent(left -> lifetimes.put(address.ip(), left));
        }
        return lifetimes;
    }
}
