package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.Netlink;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;

/** Transactions on the tables of one name. Each also changes their {@linkplain OwnerSocket owned copies}, if any. Thread-safe. */
final class NftChannel implements NftTransactions {
    private static final int USUAL_BATCH_BYTES = 640;

    private final BatchSocket socket;
    private final boolean shared;
    private final List<String> tables;
    private final AtomicInteger commits = new AtomicInteger();

    private NftChannel(BatchSocket socket, boolean shared, List<String> tables) {
        this.socket = socket;
        this.shared = shared;
        this.tables = tables;
    }

    /** A channel with its own socket, in the network namespace of the calling thread. */
    static NftChannel open(String table) throws NetlinkException {
        return new NftChannel(BatchSocket.open(), false, List.of(table));
    }

    /** A channel that makes each change in all of these tables, and does not close the socket. */
    static NftChannel over(BatchSocket socket, List<String> tables) {
        return new NftChannel(socket, true, tables);
    }

    /** The names of the tables that each change applies to. */
    List<String> tables() {
        return tables;
    }

    @Override
    public OptionalInt commitUnlessMissing(List<NftChange> changes) throws NetlinkException {
        OptionalInt missing = socket.commit(changes, first -> encode(changes, first));
        if (missing.isEmpty()) {
            commits.incrementAndGet();
        }
        return missing;
    }

    /** How many transactions have succeeded. Any thread may call it. */
    int commits() {
        return commits.get();
    }

    @Override
    public void close() {
        if (!shared) {
            socket.close();
        }
    }

    /**
     * The batch as one datagram; the changes have the sequence numbers from {@code first + 1} on. The kernel will tell
     * of each change that fails, and at last that it has seen the last one: to tell of each one's success as well would
     * overflow the socket with a few hundred.
     */
    private byte[] encode(List<NftChange> changes, int first) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(USUAL_BATCH_BYTES);
        border(Nft.NFNL_MSG_BATCH_BEGIN).appendTo(bytes, first);
        int sequence = first;
        for (NftChange change : changes) {
            boolean last = ++sequence == first + changes.size();
            List<String> names =
                    change instanceof NftChange.DeleteTable t && !t.withOwnedCopy() ? tables.subList(0, 1) : tables;
            for (String table : names) {
                int flags = last && table.equals(names.getLast()) ? Netlink.NLM_F_ACK : 0;
                message(table, change, flags).appendTo(bytes, sequence);
            }
        }
        border(Nft.NFNL_MSG_BATCH_END).appendTo(bytes, sequence + 1);
        return bytes.toByteArray();
    }

    private static NetlinkWriter message(String table, NftChange change, int flags) {
        return switch (change) {
            case NftChange.NewTable t -> {
                NetlinkWriter message = start(table, t, Nft.NFT_MSG_NEWTABLE, flags | Netlink.NLM_F_CREATE);
                yield OwnerSocket.isCopy(table)
                        ? message.attributeBe32(Nft.NFTA_TABLE_FLAGS, Nft.NFT_TABLE_F_OWNER)
                        : message;
            }
            case NftChange.DeleteTable t -> start(table, t, Nft.NFT_MSG_DELTABLE, flags);
            case NftChange.NewSet set ->
                start(table, set, Nft.NFT_MSG_NEWSET, flags | Netlink.NLM_F_CREATE)
                        .attributeText(Nft.NFTA_SET_NAME, set.name())
                        .attributeBe32(Nft.NFTA_SET_FLAGS, set.flags())
                        .attributeBe32(Nft.NFTA_SET_KEY_TYPE, set.keyType())
                        .attributeBe32(Nft.NFTA_SET_KEY_LEN, set.keyLength())
                        .attributeBe32(Nft.NFTA_SET_ID, set.id());
            case NftChange.NewChain chain ->
                start(table, chain, Nft.NFT_MSG_NEWCHAIN, flags | Netlink.NLM_F_CREATE)
                        .attributeText(Nft.NFTA_CHAIN_NAME, chain.name())
                        .attributeText(Nft.NFTA_CHAIN_TYPE, chain.type())
                        .attributeBe32(Nft.NFTA_CHAIN_POLICY, Nft.NF_ACCEPT)
                        .nested(
                                Nft.NFTA_CHAIN_HOOK,
                                hook -> hook.attributeBe32(Nft.NFTA_HOOK_HOOKNUM, chain.hook())
                                        .attributeBe32(Nft.NFTA_HOOK_PRIORITY, chain.priority()));
            case NftChange.NewRegularChain chain ->
                start(table, chain, Nft.NFT_MSG_NEWCHAIN, flags | Netlink.NLM_F_CREATE)
                        .attributeText(Nft.NFTA_CHAIN_NAME, chain.name());
            case NftChange.DeleteChain chain ->
                start(table, chain, Nft.NFT_MSG_DELCHAIN, flags).attributeText(Nft.NFTA_CHAIN_NAME, chain.name());
            case NftChange.FlushChain chain ->
                start(table, chain, Nft.NFT_MSG_DELRULE, flags).attributeText(Nft.NFTA_RULE_CHAIN, chain.name());
            case NftChange.NewRule rule ->
                start(table, rule, Nft.NFT_MSG_NEWRULE, flags | Netlink.NLM_F_CREATE | Netlink.NLM_F_APPEND)
                        .attributeText(Nft.NFTA_RULE_CHAIN, rule.chain())
                        .nested(Nft.NFTA_RULE_EXPRESSIONS, rule.expressions());
            case NftChange.AddElements(int family, String set, List<Key> keys, long timeoutMillis) ->
                elements(
                        inSet(table, change, Nft.NFT_MSG_NEWSETELEM, flags | Netlink.NLM_F_CREATE, set),
                        keys,
                        timeoutMillis,
                        0);
            case NftChange.AddTimer(int family, String set, Key key, long timeoutMillis, long expiresMillis) ->
                elements(
                        inSet(table, change, Nft.NFT_MSG_NEWSETELEM, flags | Netlink.NLM_F_CREATE, set),
                        List.of(key),
                        timeoutMillis,
                        expiresMillis);
            case NftChange.DeleteElements(int family, String set, List<Key> keys) ->
                elements(inSet(table, change, Nft.NFT_MSG_DELSETELEM, flags, set), keys, 0, 0);
            // Without a list of elements it means all of them (nf_tables_delsetelem() in
            // net/netfilter/nf_tables_api.c).
            case NftChange.FlushSet flush -> inSet(table, flush, Nft.NFT_MSG_DELSETELEM, flags, flush.set());
        };
    }

    private static NetlinkWriter inSet(String table, NftChange change, int type, int flags, String set) {
        return start(table, change, type, flags).attributeText(Nft.NFTA_SET_ELEM_LIST_SET, set);
    }

    static NetlinkWriter elements(NetlinkWriter message, List<Key> keys, long timeoutMillis, long expiresMillis) {
        return message.nested(Nft.NFTA_SET_ELEM_LIST_ELEMENTS, list -> {
            for (Key key : keys) {
                list.nested(Nft.NFTA_LIST_ELEM, element -> {
                    element.nested(Nft.NFTA_SET_ELEM_KEY, k -> k.attribute(Nft.NFTA_DATA_VALUE, key.bytes()));
                    if (key.endsInterval()) {
                        element.attributeBe32(Nft.NFTA_SET_ELEM_FLAGS, Nft.NFT_SET_ELEM_INTERVAL_END);
                    }
                    if (timeoutMillis > 0) {
                        element.attributeBe64(Nft.NFTA_SET_ELEM_TIMEOUT, timeoutMillis);
                    }
                    if (expiresMillis > 0) {
                        element.attributeBe64(Nft.NFTA_SET_ELEM_EXPIRATION, expiresMillis);
                    }
                });
            }
        });
    }

    /** The first attribute of every message is the table's name. */
    private static NetlinkWriter start(String table, NftChange change, int type, int flags) {
        return generic((Nft.NFNL_SUBSYS_NFTABLES << 8) | type, Netlink.NLM_F_REQUEST | flags, change.family(), 0)
                .attributeText(Nft.NFTA_TABLE_NAME, table);
    }

    private static NetlinkWriter border(int type) {
        return generic(type, Netlink.NLM_F_REQUEST, 0, Nft.NFNL_SUBSYS_NFTABLES);
    }

    /** {@code struct nfgenmsg} behind the netlink header. */
    static NetlinkWriter generic(int type, int flags, int family, int resource) {
        return new NetlinkWriter(type, flags)
                .u8(family)
                .u8(Nft.NFNETLINK_V0)
                .u8(0) // the higher half of the resource's number
                .u8(resource);
    }
}
