package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkWriter.Content;
import dev.quorumvip.agent.linux.nftables.PacketFamily.Gate;
import java.util.ArrayList;
import java.util.List;

/**
 * The chains that keep a machine from serving a VIP that it does not hold by translating it. They act on a packet whose
 * address is in {@code fenced}, unless its gate is open or the address is the machine's own by other means, as with direct
 * server return:
 *
 * <pre>
 * ip daddr != @fenced accept
 * ip daddr @granted meta protocol @lease accept
 * meta protocol != @fencing accept
 * ip daddr @guarded meta protocol @agent ACTION
 * fib daddr type != local fib daddr . iif type != local ACTION
 * </pre>
 *
 * Such a packet may leave the machine with its destination unchanged, and nothing else (docs/adr/0004).
 */
final class NatChains {
    /** After the gate, and before everything else. */
    private static final int FIRST = Gate.FIRST + 1;

    /** The first priority that the kernel allows a chain of the type {@code nat}: the first translation counts. */
    private static final int FIRST_NAT = -199;

    /** The bits of a packet's priority that a tag leaves alone: TC_PRIO_MAX, which covers SO_PRIORITY. */
    private static final int PRIORITY_BITS = 0xf;

    /** Tags are in a range of tc classes that is far from what users and the kernel choose. */
    private static final int TAG_RANGE = 0xd000_0000;

    private static final int TAG_BITS = 0x0fff_fff0;

    private static final int DADDR_IIF = Nft.NFTA_FIB_F_DADDR | Nft.NFTA_FIB_F_IIF;
    private static final int DADDR_OIF = Nft.NFTA_FIB_F_DADDR | Nft.NFTA_FIB_F_OIF;
    private static final int SADDR_IIF = Nft.NFTA_FIB_F_SADDR | Nft.NFTA_FIB_F_IIF;
    private static final int SADDR_OIF = Nft.NFTA_FIB_F_SADDR | Nft.NFTA_FIB_F_OIF;

    private NatChains() {}

    /**
     * The chains of every machine. They need no connection tracking: a packet is tagged before any translation, and dropped
     * afterwards if it has another destination. TPROXY and IPVS keep the destination, and are stopped at local delivery.
     *
     * @param table determines the tag, because each fence on the machine checks its own
     */
    static List<NftChange> stateless(PacketFamily family, String table) {
        int tag = TAG_RANGE | (table.hashCode() << 4 & TAG_BITS);
        int to = family.destinationOffset();
        Content setTag = rule -> Expressions.setPriority(rule, PRIORITY_BITS, tag);
        Content drop = Expressions::countAndDrop;
        List<NftChange> changes = new ArrayList<>();
        for (Gate gate : List.of(
                new Gate("tag_in", Nft.NF_INET_PRE_ROUTING, FIRST, to, DADDR_IIF),
                new Gate("tag_local", Nft.NF_INET_LOCAL_OUT, FIRST, to, DADDR_OIF))) {
            changes.addAll(chain(family, "filter", gate, setTag));
            Gate check = new Gate(gate.chain().replace("tag", "check"), gate.hook(), Gate.LAST, to, 0);
            changes.addAll(FenceTable.chain(family, "filter", check, checkTag(family, check, tag)));
        }
        for (Gate gate : List.of(
                new Gate("deliver", Nft.NF_INET_LOCAL_IN, FIRST, to, DADDR_IIF),
                new Gate("send", Nft.NF_INET_LOCAL_OUT, FIRST, family.sourceOffset(), SADDR_OIF))) {
            changes.addAll(chain(family, "filter", gate, drop));
        }
        return changes;
    }

    /**
     * The chains of a machine that has NAT already. They turn connection tracking on. A new connection is translated to its
     * own destination, so that no other rule applies and it reaches the holder. Replies of translated connections are dropped.
     */
    static List<NftChange> tracking(PacketFamily family) {
        List<NftChange> changes = new ArrayList<>();
        for (Gate gate : bypasses(family)) {
            changes.addAll(chain(family, "nat", gate, rule -> {
                Expressions.loadAddress(rule, family, gate);
                Expressions.translateDestination(rule, family.number());
            }));
        }
        for (Gate gate : replies(family)) {
            changes.addAll(chain(family, "filter", gate, rule -> {
                Expressions.onlyReplyOfDnat(rule);
                Expressions.countAndDrop(rule);
            }));
        }
        return changes;
    }

    /** Deletes the chains of {@link #tracking}, of which some may be missing. */
    static List<NftChange> withoutTracking(PacketFamily family) {
        List<NftChange> changes = new ArrayList<>();
        for (NftChange change : tracking(family)) {
            if (change instanceof NftChange.NewChain chain) {
                changes.add(chain);
                changes.add(new NftChange.DeleteChain(chain.family(), chain.name()));
            }
        }
        return changes;
    }

    private static List<Gate> bypasses(PacketFamily family) {
        return List.of(
                new Gate("bypass_in", Nft.NF_INET_PRE_ROUTING, FIRST_NAT, family.destinationOffset(), DADDR_IIF),
                new Gate("bypass_local", Nft.NF_INET_LOCAL_OUT, FIRST_NAT, family.destinationOffset(), DADDR_OIF));
    }

    private static List<Gate> replies(PacketFamily family) {
        return List.of(
                new Gate("reply_out", Nft.NF_INET_POST_ROUTING, Gate.LAST, family.sourceOffset(), SADDR_OIF),
                new Gate("reply_local", Nft.NF_INET_LOCAL_IN, Gate.LAST, family.sourceOffset(), SADDR_IIF));
    }

    private static List<NftChange> chain(PacketFamily family, String type, Gate gate, Content action) {
        return FenceTable.chain(
                family,
                type,
                gate,
                List.of(
                        rule -> {
                            Expressions.lookupAddress(rule, family, gate, FenceTable.FENCED, Nft.NFT_LOOKUP_F_INV);
                            Expressions.verdict(rule, Nft.NF_ACCEPT);
                        },
                        rule -> FenceTable.acceptIfOpen(rule, family, gate),
                        rule -> {
                            Expressions.lookupTimer(rule, FenceTable.FENCING, Nft.NFT_LOOKUP_F_INV);
                            Expressions.verdict(rule, Nft.NF_ACCEPT);
                        },
                        rule -> {
                            Expressions.lookupAddress(rule, family, gate, FenceTable.GUARDED, 0);
                            Expressions.lookupTimer(rule, FenceTable.AGENT, 0);
                            action.writeTo(rule);
                        },
                        rule -> {
                            Expressions.onlyIfLocalNowhere(rule, gate.route());
                            action.writeTo(rule);
                        }));
    }

    private static List<Content> checkTag(PacketFamily family, Gate gate, int tag) {
        return List.of(
                rule -> {
                    Expressions.comparePriority(rule, ~PRIORITY_BITS, Nft.NFT_CMP_NEQ, tag);
                    Expressions.verdict(rule, Nft.NF_ACCEPT);
                },
                rule -> Expressions.setPriority(rule, PRIORITY_BITS, 0),
                rule -> {
                    Expressions.lookupAddress(rule, family, gate, FenceTable.FENCED, Nft.NFT_LOOKUP_F_INV);
                    Expressions.countAndDrop(rule);
                },
                // It was translated to another VIP, which this machine holds.
                rule -> {
                    Expressions.lookupAddress(rule, family, gate, FenceTable.GRANTED, 0);
                    Expressions.lookupTimer(rule, FenceTable.LEASE, 0);
                    Expressions.countAndDrop(rule);
                });
    }
}
