package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import dev.quorumvip.agent.model.cluster.Network;
import dev.quorumvip.agent.model.cluster.Port.Transport;
import dev.quorumvip.agent.serving.fence.SourceNat;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates sources by nf_tables. For IPv4 the chain {@code out} has these rules, with one like the second for each VIP that
 * is held:
 *
 * <pre>
 * meta protocol != @agent accept
 * oifname "eth0" ip saddr @from_web ip daddr != @except_web fib saddr type != local snat to 192.0.2.5
 * </pre>
 *
 * The last condition spares what this machine sends itself, such as the agent's own datagrams. The interface is compared by name,
 * so that a saved ruleset can be loaded at a boot, when it may not be there yet. The chain {@code forward} ends connections
 * that were translated, and whose VIP has gone:
 *
 * <pre>
 * meta protocol != @agent accept
 * meta l4proto tcp ct original ip saddr != @elsewhere ct reply ip daddr @elsewhere reject with tcp reset
 * </pre>
 */
public final class NftSourceNat extends TableKeeper<SourceNat.Sources> implements SourceNat {
    /**
     * The rules end this long after the last {@link #agentIsThere}: without the agent nobody changes them when the VIP
     * moves.
     */
    private static final Duration WITHOUT_AGENT = LOOK.multipliedBy(3);

    /** Before NF_IP_PRI_NAT_SRC, where others masquerade: the first translation counts. */
    private static final int BEFORE_OTHERS = 99;

    /** NF_IP_PRI_FILTER. */
    private static final int FILTER = 0;

    private static final String OUT = "out";
    private static final String FORWARD = "forward";
    private static final String ELSEWHERE = "elsewhere";

    private NftSourceNat(String fence) throws NetlinkException {
        super(
                NftChannel.open(fence + "_egress"),
                fence + "_egress",
                "egress",
                "cannot set up source NAT for the 'egress' setting",
                Sources.NONE);
    }

    /**
     * Removes the rules of a former run.
     *
     * @param fence the name of this agent's other tables
     */
    public static NftSourceNat open(String fence) throws NetlinkException {
        NftSourceNat nat = new NftSourceNat(fence);
        nat.removeLeftover();
        return nat;
    }

    @Override
    public void translate(Sources sources) {
        keep(sources);
    }

    @Override
    List<NftChange> tables(Sources sources) {
        List<NftChange> changes = new ArrayList<>(GONE);
        int id = 1;
        for (PacketFamily family : families(sources)) {
            int number = family.number();
            changes.add(new NftChange.NewTable(number));
            changes.add(new NftChange.NewSet(
                    number, FenceTable.AGENT, id++, FenceTable.ETHERTYPE_TYPE, Short.BYTES, Nft.NFT_SET_TIMEOUT));
            changes.add(new NftChange.NewSet(number, ELSEWHERE, id++, family.addressType(), family.addressLength(), 0));
            changes.addAll(NftChange.adding(number, ELSEWHERE, FenceTable.keysOf(family, sources.elsewhere())));
            changes.add(new NftChange.NewChain(number, OUT, "nat", Nft.NF_INET_POST_ROUTING, BEFORE_OTHERS));
            changes.add(new NftChange.NewRule(number, OUT, Expressions::acceptWithoutAgent));
            changes.add(new NftChange.NewChain(number, FORWARD, "filter", Nft.NF_INET_FORWARD, FILTER));
            changes.add(new NftChange.NewRule(number, FORWARD, Expressions::acceptWithoutAgent));
            changes.add(new NftChange.NewRule(number, FORWARD, rule -> resetIfElsewhere(rule, family)));
            for (Rule rule : sources.rules()) {
                if (family.has(rule.source())) {
                    changes.addAll(set(family, from(rule), id++, rule.from()));
                    changes.addAll(set(family, except(rule), id++, rule.except()));
                    changes.add(new NftChange.NewRule(number, OUT, out -> translate(out, family, rule)));
                }
            }
        }
        changes.addAll(agentIsThere(sources));
        return changes;
    }

    @Override
    boolean renew(Sources sources) throws NetlinkException {
        return kernel.commitUnlessMissing(agentIsThere(sources)).isEmpty();
    }

    /** Has the rules of these tables go on. Fails if the tables are gone. */
    private static List<NftChange> agentIsThere(Sources sources) {
        return FenceTable.restartTimer(families(sources), FenceTable.AGENT, WITHOUT_AGENT);
    }

    private static List<PacketFamily> families(Sources sources) {
        return PacketFamily.IP.stream()
                .filter(family -> Stream.concat(
                                sources.rules().stream().map(Rule::source), sources.elsewhere().stream())
                        .anyMatch(family::has))
                .toList();
    }

    private static List<NftChange> set(PacketFamily family, String name, int id, List<Network> networks) {
        List<NftChange> changes = new ArrayList<>();
        changes.add(new NftChange.NewSet(
                family.number(), name, id, family.addressType(), family.addressLength(), Nft.NFT_SET_INTERVAL));
        changes.addAll(NftChange.adding(family.number(), name, Intervals.of(networks)));
        return changes;
    }

    private static String from(Rule rule) {
        return "from_" + rule.vip();
    }

    private static String except(Rule rule) {
        return "except_" + rule.vip();
    }

    private static void translate(NetlinkWriter out, PacketFamily family, Rule rule) {
        Expressions.meta(out, Nft.NFT_META_OIFNAME);
        byte[] link = rule.link().getBytes(StandardCharsets.UTF_8);
        Expressions.compare(out, Nft.NFT_CMP_EQ, Arrays.copyOf(link, Nft.IFNAMSIZ));
        Expressions.lookupAddress(out, family, family.gates().getLast(), from(rule), 0);
        Expressions.lookupAddress(out, family, family.gates().getFirst(), except(rule), Nft.NFT_LOOKUP_F_INV);
        Expressions.onlyIfNotLocal(out, Nft.NFTA_FIB_F_SADDR);
        Expressions.translateSource(out, family.number(), rule.source().getAddress());
    }

    private static void resetIfElsewhere(NetlinkWriter rule, PacketFamily family) {
        boolean ipv4 = family == PacketFamily.IPV4;
        Expressions.onlyProtocol(rule, Transport.TCP.protocol());
        Expressions.connection(rule, ipv4 ? Nft.NFT_CT_SRC_IP : Nft.NFT_CT_SRC_IP6, Nft.IP_CT_DIR_ORIGINAL);
        Expressions.lookup(rule, ELSEWHERE, Nft.NFT_LOOKUP_F_INV);
        Expressions.connection(rule, ipv4 ? Nft.NFT_CT_DST_IP : Nft.NFT_CT_DST_IP6, Nft.IP_CT_DIR_REPLY);
        Expressions.lookup(rule, ELSEWHERE, 0);
        Expressions.reset(rule);
    }

    /** Networks as the elements of a set of intervals, which must not overlap. */
    static final class Intervals {
        private Intervals() {}

        /** @param networks of one family */
        static List<Key> of(Collection<Network> networks) {
            List<Key> keys = new ArrayList<>();
            @Nullable Network last = null;
            for (Network network : new TreeSet<>(networks)) {
                if (last != null && last.contains(network)) {
                    continue;
                }
                last = network;
                if (!keys.isEmpty()
                        && keys.getLast().equals(Key.behind(network.ip().getAddress()))) {
                    // The interval goes on.
                    keys.removeLast();
                } else {
                    keys.add(Key.of(network.ip()));
                }
                network.behind().map(Key::behind).ifPresent(keys::add);
            }
            return keys;
        }
    }
}
