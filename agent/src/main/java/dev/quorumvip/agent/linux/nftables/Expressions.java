package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.Netlink;
import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import dev.quorumvip.agent.linux.nftables.PacketFamily.Gate;

/** The parts of rules, in the forms that nft(8) writes, so that it can read what it lists. */
final class Expressions {
    private Expressions() {}

    /** Loads the address that a gate looks at. */
    static void loadAddress(NetlinkWriter rule, PacketFamily family, Gate gate) {
        payload(rule, Nft.NFT_REG_1, Nft.NFT_PAYLOAD_NETWORK_HEADER, gate.offset(), family.addressLength());
    }

    /**
     * Loads a part of the packet.
     *
     * @param register where to: {@code NFT_REG_1}, or a later one for the next part of a key that has several
     * @param base the header from which {@code offset} counts
     */
    static void payload(NetlinkWriter rule, int register, int base, int offset, int length) {
        expression(rule, "payload", payload -> numbers(payload, register, base, offset, length));
    }

    /** Loads something that the kernel knows of the packet. */
    static void meta(NetlinkWriter rule, int key) {
        expression(rule, "meta", meta -> numbers(meta, Nft.NFT_REG_1, key));
    }

    /** Goes on with the rule only if the set has what was loaded, or with NFT_LOOKUP_F_INV if it does not. */
    static void lookup(NetlinkWriter rule, String set, int flags) {
        expression(
                rule,
                "lookup",
                lookup -> lookup.attributeText(Nft.NFTA_LOOKUP_SET, set)
                        .attributeBe32(Nft.NFTA_LOOKUP_SREG, Nft.NFT_REG_1)
                        .attributeBe32(Nft.NFTA_LOOKUP_FLAGS, flags));
    }

    /** A {@link #lookup} of the address that a gate looks at. */
    static void lookupAddress(NetlinkWriter rule, PacketFamily family, Gate gate, String set, int flags) {
        loadAddress(rule, family, gate);
        lookup(rule, set, flags);
    }

    /** A {@link #lookup} in a set whose only element is the packet's protocol, with a time-out. */
    static void lookupTimer(NetlinkWriter rule, String set, int flags) {
        meta(rule, Nft.NFT_META_PROTOCOL);
        lookup(rule, set, flags);
    }

    /** Goes on with the rule only if what was loaded compares so. */
    static void compare(NetlinkWriter rule, int operation, byte[] value) {
        expression(rule, "cmp", cmp -> data(numbers(cmp, Nft.NFT_REG_1, operation), Nft.NFTA_CMP_DATA, value));
    }

    /** Goes on with the rule only if the routes do not say that the address is this machine's. */
    static void onlyIfNotLocal(NetlinkWriter rule, int flags) {
        expression(rule, "fib", fib -> numbers(fib, Nft.NFT_REG_1, Nft.NFT_FIB_RESULT_ADDRTYPE, flags));
        compare(rule, Nft.NFT_CMP_NEQ, Netlink.words(Nft.RTN_LOCAL));
    }

    /** Goes on with the rule only if the packet belongs to a connection in one of these states. */
    static void onlyInState(NetlinkWriter rule, int states) {
        expression(rule, "ct", ct -> numbers(ct, Nft.NFT_REG_1, Nft.NFT_CT_STATE));
        bitwise(rule, states, 0);
        compare(rule, Nft.NFT_CMP_NEQ, Netlink.words(0));
    }

    /** Goes on with the rule only if the packet is a reply in a connection whose destination was translated. */
    static void onlyReplyOfDnat(NetlinkWriter rule) {
        expression(rule, "ct", ct -> numbers(ct, Nft.NFT_REG_1, Nft.NFT_CT_STATUS));
        bitwise(rule, Nft.IPS_DST_NAT, 0);
        compare(rule, Nft.NFT_CMP_NEQ, Netlink.words(0));
        expression(rule, "ct", ct -> numbers(ct, Nft.NFT_REG_1, Nft.NFT_CT_DIRECTION));
        compare(rule, Nft.NFT_CMP_EQ, new byte[] {Nft.IP_CT_DIR_REPLY});
    }

    /** Keeps the bits {@code kept} of the packet's priority, and sets the others to {@code value}. */
    static void setPriority(NetlinkWriter rule, int kept, int value) {
        meta(rule, Nft.NFT_META_PRIORITY);
        bitwise(rule, kept, value);
        expression(
                rule,
                "meta",
                meta -> meta.attributeBe32(Nft.NFTA_META_KEY, Nft.NFT_META_PRIORITY)
                        .attributeBe32(Nft.NFTA_META_SREG, Nft.NFT_REG_1));
    }

    /** Goes on with the rule only if these bits of the packet's priority compare so. */
    static void comparePriority(NetlinkWriter rule, int mask, int operation, int value) {
        meta(rule, Nft.NFT_META_PRIORITY);
        bitwise(rule, mask, 0);
        compare(rule, operation, Netlink.words(value));
    }

    /** Gives the packet's connection the destination that was loaded. */
    static void translateDestination(NetlinkWriter rule, int family) {
        expression(rule, "nat", nat -> numbers(nat, Nft.NFT_NAT_DNAT, family, Nft.NFT_REG_1));
    }

    /**
     * Loads an address by which the packet's connection is known.
     *
     * @param direction that of the packets which have it
     */
    static void connection(NetlinkWriter rule, int key, int direction) {
        expression(rule, "ct", ct -> numbers(ct, Nft.NFT_REG_1, key).attributeU8(Nft.NFTA_CT_DIRECTION, direction));
    }

    /** Goes on with the rule only if the packet is of this transport protocol. */
    static void onlyProtocol(NetlinkWriter rule, int protocol) {
        meta(rule, Nft.NFT_META_L4PROTO);
        compare(rule, Nft.NFT_CMP_EQ, new byte[] {(byte) protocol});
    }

    /** Drops the packet, and has its sender know that the TCP connection is over. */
    static void reset(NetlinkWriter rule) {
        expression(rule, "reject", reject -> numbers(reject, Nft.NFT_REJECT_TCP_RST));
    }

    /** Has the packet's connection leave with this source. */
    static void translateSource(NetlinkWriter rule, int family, byte[] address) {
        expression(rule, "immediate", source -> data(numbers(source, Nft.NFT_REG_1), Nft.NFTA_IMMEDIATE_DATA, address));
        expression(rule, "nat", nat -> numbers(nat, Nft.NFT_NAT_SNAT, family, Nft.NFT_REG_1));
    }

    /**
     * Adds, updates or deletes the element whose key was loaded.
     *
     * @param operation {@code NFT_DYNSET_OP_}
     * @param timeoutMillis 0 for none
     */
    static void changeSet(NetlinkWriter rule, int operation, String set, long timeoutMillis) {
        expression(rule, "dynset", dynset -> {
            dynset.attributeText(Nft.NFTA_DYNSET_SET_NAME, set)
                    .attributeBe32(Nft.NFTA_DYNSET_OP, operation)
                    .attributeBe32(Nft.NFTA_DYNSET_SREG_KEY, Nft.NFT_REG_1);
            if (timeoutMillis > 0) {
                dynset.attributeBe64(Nft.NFTA_DYNSET_TIMEOUT, timeoutMillis);
            }
        });
    }

    static void verdict(NetlinkWriter rule, int code) {
        verdict(rule, verdict -> verdict.attributeBe32(Nft.NFTA_VERDICT_CODE, code));
    }

    static void goTo(NetlinkWriter rule, String chain) {
        verdict(
                rule,
                verdict -> verdict.attributeBe32(Nft.NFTA_VERDICT_CODE, Nft.NFT_GOTO)
                        .attributeText(Nft.NFTA_VERDICT_CHAIN, chain));
    }

    private static void verdict(NetlinkWriter rule, NetlinkWriter.Content verdict) {
        expression(
                rule,
                "immediate",
                immediate -> numbers(immediate, Nft.NFT_REG_VERDICT)
                        .nested(Nft.NFTA_IMMEDIATE_DATA, data -> data.nested(Nft.NFTA_DATA_VERDICT, verdict)));
    }

    static void countAndDrop(NetlinkWriter rule) {
        expression(rule, "counter", counter -> {});
        verdict(rule, Nft.NF_DROP);
    }

    /** Ends the chain if the agent has not been there for long. */
    static void acceptWithoutAgent(NetlinkWriter rule) {
        lookupTimer(rule, FenceTable.AGENT, Nft.NFT_LOOKUP_F_INV);
        verdict(rule, Nft.NF_ACCEPT);
    }

    /** @param route how to look the address up, with the interface */
    static void acceptIfNotLocal(NetlinkWriter rule, int route) {
        onlyIfLocalNowhere(rule, route);
        verdict(rule, Nft.NF_ACCEPT);
    }

    /** A local route of a VRF is only found with the interface, and any other only without. */
    static void onlyIfLocalNowhere(NetlinkWriter rule, int route) {
        onlyIfNotLocal(rule, route & (Nft.NFTA_FIB_F_SADDR | Nft.NFTA_FIB_F_DADDR));
        onlyIfNotLocal(rule, route);
    }

    private static void bitwise(NetlinkWriter rule, int mask, int xor) {
        expression(rule, "bitwise", bitwise -> {
            numbers(bitwise, Nft.NFT_REG_1, Nft.NFT_REG_1, Integer.BYTES);
            data(bitwise, Nft.NFTA_BITWISE_MASK, Netlink.words(mask));
            data(bitwise, Nft.NFTA_BITWISE_XOR, Netlink.words(xor));
        });
    }

    private static void expression(NetlinkWriter rule, String name, NetlinkWriter.Content data) {
        rule.nested(
                Nft.NFTA_LIST_ELEM,
                expression -> expression.attributeText(Nft.NFTA_EXPR_NAME, name).nested(Nft.NFTA_EXPR_DATA, data));
    }

    /** The first attributes of an expression, from 1 on, in the order in which {@code linux/netfilter/nf_tables.h} has them. */
    private static NetlinkWriter numbers(NetlinkWriter expression, int... values) {
        for (int i = 0; i < values.length; i++) {
            expression.attributeBe32(i + 1, values[i]);
        }
        return expression;
    }

    private static void data(NetlinkWriter expression, int type, byte[] value) {
        expression.nested(type, data -> data.attribute(Nft.NFTA_DATA_VALUE, value));
    }
}
