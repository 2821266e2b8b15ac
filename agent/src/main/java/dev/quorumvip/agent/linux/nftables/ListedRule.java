package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.model.protocol.PacketFormatException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a rule of another program does with destinations.
 *
 * @param handle its number in its table, as {@code nft -a} shows it
 * @param destinations the single addresses with which it compares a packet's destination
 * @param sets the sets and maps in which it looks the destination up
 * @param translates whether it does DNAT, REDIRECT or TPROXY
 * @param jumps whether it continues in another chain
 */
record ListedRule(
        String chain,
        int handle,
        Set<InetAddress> destinations,
        Map<String, PacketFamily> sets,
        boolean translates,
        boolean jumps) {
    private static final Set<String> IPTABLES_TARGETS = Set.of("DNAT", "REDIRECT", "NETMAP", "TPROXY");

    static ListedRule parse(int tableFamily, Attributes rule) throws PacketFormatException {
        Set<InetAddress> destinations = new HashSet<>();
        Map<String, PacketFamily> sets = new HashMap<>();
        boolean translates = false;
        boolean jumps = false;
        // The family of the destination address that the first register has, if it has one.
        PacketFamily loaded = null;
        for (Attributes expression : rule.list(Nft.NFTA_RULE_EXPRESSIONS)) {
            Attributes data = expression.nested(Nft.NFTA_EXPR_DATA);
            switch (expression.text(Nft.NFTA_EXPR_NAME)) {
                case "payload" -> loaded = data.number(Nft.NFTA_DREG) == Nft.NFT_REG_1 ? destination(data) : loaded;
                case "meta", "ct", "fib" -> loaded = data.number(Nft.NFTA_DREG) == Nft.NFT_REG_1 ? null : loaded;
                case "bitwise" -> loaded = null;
                case "cmp" -> {
                    if (loaded != null && data.number(Nft.NFTA_CMP_OP) == Nft.NFT_CMP_EQ) {
                        loaded.addressAtStartOf(data.nested(Nft.NFTA_CMP_DATA).bytes(Nft.NFTA_DATA_VALUE))
                                .ifPresent(destinations::add);
                    }
                }
                case "lookup" -> {
                    if (loaded != null && data.number(Nft.NFTA_LOOKUP_FLAGS) == 0) {
                        sets.put(data.text(Nft.NFTA_LOOKUP_SET), loaded);
                    }
                }
                case "nat" -> translates |= data.number(Nft.NFTA_NAT_TYPE) == Nft.NFT_NAT_DNAT;
                case "redir", "tproxy" -> translates = true;
                case "target" -> translates |= IPTABLES_TARGETS.contains(data.text(Nft.NFTA_TARGET_NAME));
                case "immediate" ->
                    jumps |= !data.nested(Nft.NFTA_IMMEDIATE_DATA)
                            .nested(Nft.NFTA_DATA_VERDICT)
                            .text(Nft.NFTA_VERDICT_CHAIN)
                            .isEmpty();
                default -> {}
            }
        }
        return new ListedRule(
                rule.text(Nft.NFTA_RULE_CHAIN),
                rule.number(Nft.NFTA_RULE_HANDLE),
                destinations,
                sets,
                translates,
                jumps);
    }

    /** The family whose destination address this expression loads; null if it loads something else. */
    private static @Nullable PacketFamily destination(Attributes payload) {
        for (PacketFamily family : PacketFamily.IP) {
            if (payload.number(Nft.NFTA_PAYLOAD_BASE) == Nft.NFT_PAYLOAD_NETWORK_HEADER
                    && payload.number(Nft.NFTA_PAYLOAD_OFFSET) == family.destinationOffset()
                    && payload.number(Nft.NFTA_PAYLOAD_LEN) == family.addressLength()) {
                return family;
            }
        }
        return null;
    }
}
