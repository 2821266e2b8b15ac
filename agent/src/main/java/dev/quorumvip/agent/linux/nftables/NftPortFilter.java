package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.Netlink;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import dev.quorumvip.agent.model.cluster.Port;
import dev.quorumvip.agent.model.cluster.Port.Transport;
import dev.quorumvip.agent.serving.fence.PortFilter;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Limits ports by nf_tables, with a table for IPv4 and one for IPv6. The rules for IPv4:
 *
 * <pre>
 * ip daddr != @limited accept
 * fib daddr type != local fib daddr . iif type != local accept
 * iif "lo" accept
 * ct state established,related accept
 * meta l4proto icmp accept
 * ip daddr . tcp dport @tcp_ports accept
 * ip daddr . udp dport @udp_ports accept
 * ip daddr . sctp dport @sctp_ports accept
 * counter drop
 * </pre>
 *
 * They come after the kernel has found a packet's connection, and before kube-proxy changes its destination.
 */
public final class NftPortFilter extends TableKeeper<Map<InetAddress, Set<Port>>> implements PortFilter {
    private static final String LIMITED = "limited";
    private static final String CHAIN = "in";

    /** NF_IP_PRI_MANGLE, between NF_IP_PRI_CONNTRACK and NF_IP_PRI_NAT_DST. */
    private static final int PRIORITY = -150;

    /** The type as which nft(8) shows ports, and how far a type before it is moved: TYPE_INET_SERVICE, TYPE_BITS. */
    private static final int PORT_TYPE = 13;

    private static final int TYPE_BITS = 6;

    /** Where a port stands in the headers of all three protocols. */
    private static final int PORT_OFFSET = 2;

    private static final int LOOPBACK = 1;
    private static final int ICMP = 1;
    private static final int ICMPV6 = 58;

    private record Request(Map<InetAddress, Set<Port>> open, Consumer<Map<InetAddress, Set<Port>>> written) {}

    private volatile Request request = new Request(Map.of(), any -> {});

    /** The worker's: the limits that the kernel is known to have. */
    private Map<InetAddress, Set<Port>> inKernel = Map.of();

    private NftPortFilter(String table, OwnerSocket copies) throws NetlinkException {
        super(
                copies.channel(table),
                table,
                "ports",
                "cannot write the port filter: this node cannot hold the VIPs that need it",
                Map.of());
    }

    /**
     * Removes the limits of a former run.
     *
     * @param fence the name of this agent's other tables
     */
    public static NftPortFilter open(String fence, OwnerSocket copies) throws NetlinkException {
        NftPortFilter filter = new NftPortFilter(tableOf(fence), copies);
        filter.removeLeftover();
        return filter;
    }

    static String tableOf(String fence) {
        return fence + "_ports";
    }

    @Override
    public void limit(Map<InetAddress, Set<Port>> open, Consumer<Map<InetAddress, Set<Port>>> written) {
        request = new Request(Map.copyOf(open), written);
        keep(request.open());
    }

    /** A failed transaction leaves the former limits in place, unless another program has removed them. */
    @Override
    void written(Map<InetAddress, Set<Port>> open, boolean succeeded) {
        inKernel = succeeded ? open : isIntact(inKernel) ? inKernel : Map.of();
        Request newest = request;
        // An equal request may still be queued behind a different one.
        if (newest.open() == open) {
            newest.written().accept(inKernel);
        }
    }

    /**
     * Changes only the sets, because replacing a chain holds up the fence's transactions. It is one transaction, so that no address
     * is unlimited in between.
     */
    @Override
    void put(Map<InetAddress, Set<Port>> open) throws NetlinkException {
        List<NftChange> changes = unlimited();
        changes.addAll(limited(open));
        if (kernel.commitUnlessMissing(changes).isPresent()) {
            super.put(open);
        }
    }

    @Override
    List<NftChange> tables(Map<InetAddress, Set<Port>> open) {
        List<NftChange> changes = anew();
        changes.addAll(limited(open));
        return changes;
    }

    /** Creates the tables, with no limits, in place of any that exist. Their owned copies are changed in place. */
    private static List<NftChange> anew() {
        List<NftChange> changes = new ArrayList<>(FenceTable.gone(PacketFamily.IP, false));
        int id = 1;
        for (PacketFamily family : PacketFamily.IP) {
            int number = family.number();
            changes.add(new NftChange.NewTable(number));
            changes.add(new NftChange.NewSet(number, LIMITED, id++, family.addressType(), family.addressLength(), 0));
            for (Transport transport : Transport.values()) {
                changes.add(new NftChange.NewSet(
                        number,
                        setOf(transport),
                        id++,
                        family.addressType() << TYPE_BITS | PORT_TYPE,
                        family.addressLength() + Integer.BYTES,
                        0));
            }
            changes.add(new NftChange.NewChain(number, CHAIN, "filter", Nft.NF_INET_PRE_ROUTING, PRIORITY));
            changes.add(new NftChange.FlushChain(number, CHAIN));
            rules(family).forEach(rule -> changes.add(new NftChange.NewRule(number, CHAIN, rule)));
        }
        changes.addAll(unlimited());
        return changes;
    }

    /** Removes all limits. */
    private static List<NftChange> unlimited() {
        List<NftChange> changes = new ArrayList<>();
        for (PacketFamily family : PacketFamily.IP) {
            changes.add(new NftChange.FlushSet(family.number(), LIMITED));
            for (Transport transport : Transport.values()) {
                changes.add(new NftChange.FlushSet(family.number(), setOf(transport)));
            }
        }
        return changes;
    }

    /** Adds limits. */
    private static List<NftChange> limited(Map<InetAddress, Set<Port>> open) {
        List<NftChange> changes = new ArrayList<>();
        for (PacketFamily family : PacketFamily.IP) {
            for (Transport transport : Transport.values()) {
                List<Key> keys = new ArrayList<>();
                open.forEach((ip, ports) -> ports.stream()
                        .filter(port -> family.has(ip) && port.transport() == transport)
                        .forEach(port -> keys.add(Key.of(ip, port.number()))));
                changes.addAll(NftChange.adding(family.number(), setOf(transport), keys));
            }
            changes.addAll(NftChange.adding(family.number(), LIMITED, FenceTable.keysOf(family, open.keySet())));
        }
        return changes;
    }

    /** The protocol's name alone is a word of nft(8), which could not read what it lists. */
    private static String setOf(Transport transport) {
        return transport.name().toLowerCase(Locale.ROOT) + "_ports";
    }

    private static List<NetlinkWriter.Content> rules(PacketFamily family) {
        PacketFamily.Gate in = family.gates().getFirst();
        List<NetlinkWriter.Content> rules = new ArrayList<>();
        rules.add(rule -> {
            Expressions.lookupAddress(rule, family, in, LIMITED, Nft.NFT_LOOKUP_F_INV);
            Expressions.verdict(rule, Nft.NF_ACCEPT);
        });
        rules.add(rule -> Expressions.acceptIfNotLocal(rule, in.route()));
        rules.add(rule -> {
            Expressions.meta(rule, Nft.NFT_META_IIF);
            Expressions.compare(rule, Nft.NFT_CMP_EQ, Netlink.words(LOOPBACK));
            Expressions.verdict(rule, Nft.NF_ACCEPT);
        });
        rules.add(rule -> {
            Expressions.onlyInState(rule, Nft.ESTABLISHED | Nft.RELATED);
            Expressions.verdict(rule, Nft.NF_ACCEPT);
        });
        rules.add(rule -> {
            Expressions.onlyProtocol(rule, family == PacketFamily.IPV4 ? ICMP : ICMPV6);
            Expressions.verdict(rule, Nft.NF_ACCEPT);
        });
        for (Transport transport : Transport.values()) {
            rules.add(rule -> {
                Expressions.onlyProtocol(rule, transport.protocol());
                Expressions.loadAddress(rule, family, in);
                Expressions.payload(
                        rule,
                        Nft.NFT_REG32_00 + family.addressLength() / Integer.BYTES,
                        Nft.NFT_PAYLOAD_TRANSPORT_HEADER,
                        PORT_OFFSET,
                        Short.BYTES);
                Expressions.lookup(rule, setOf(transport), 0);
                Expressions.verdict(rule, Nft.NF_ACCEPT);
            });
        }
        rules.add(Expressions::countAndDrop);
        return rules;
    }
}
