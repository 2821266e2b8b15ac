package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.Netlink;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.NetlinkMessage;
import dev.quorumvip.agent.linux.netlink.NetlinkSocket;
import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Transactions on the tables of one name over a raw nfnetlink socket. The kernel takes a batch of messages as one transaction
 * ({@code nfnetlink_rcv_batch()} in {@code net/netfilter/nfnetlink.c}).
 */
final class NftChannel implements NftTransactions {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final int SEQUENCE_MAX = 1 << 30;
    private static final int USUAL_BATCH_BYTES = 640;
    private static final String WHAT = "change the nftables table";

    private final NetlinkSocket socket;
    private final String table;
    private final AtomicInteger commits = new AtomicInteger();
    private int lastSequence;

    private NftChannel(NetlinkSocket socket, String table) {
        this.socket = socket;
        this.table = table;
    }

    /** In the network namespace of the calling thread. */
    static NftChannel open(String table) throws NetlinkException {
        return new NftChannel(NetlinkSocket.forRequests(NetlinkSocket.Family.NETFILTER, ANSWER_TIMEOUT), table);
    }

    @Override
    public OptionalInt commitUnlessMissing(List<NftChange> changes) throws NetlinkException {
        int first = lastSequence > SEQUENCE_MAX ? 1 : lastSequence + 1;
        lastSequence = first + changes.size() + 1;
        socket.send(encode(changes, first), WHAT);
        OptionalInt missing = OptionalInt.empty();
        boolean complete = false;
        try {
            while (!complete) {
                for (NetlinkMessage message : NetlinkMessage.parseAll(socket.receive(WHAT))) {
                    int change = message.sequence() - first - 1; // -1 for the batch as a whole
                    if (message.type() != Netlink.NLMSG_ERROR || change < -1 || change >= changes.size()) {
                        continue;
                    }
                    complete |= change == changes.size() - 1;
                    int errno = -message.payload().i32("error");
                    if (errno == Errno.ENOENT && change >= 0) {
                        missing = missing.isPresent() ? missing : OptionalInt.of(change);
                    } else if (errno != 0) {
                        // All of it was refused; what else is answered is passed over by its sequence number later.
                        throw new NetlinkException(
                                errno, changes.get(Math.max(0, change)).words());
                    }
                }
            }
            if (missing.isEmpty()) {
                commits.incrementAndGet();
            }
            return missing;
        } catch (PacketFormatException e) {
            throw new NetlinkException(WHAT, e);
        }
    }

    /** How many transactions have succeeded. Any thread may call it. */
    int commits() {
        return commits.get();
    }

    @Override
    public void close() {
        socket.close();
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
            boolean last = sequence == first + changes.size() - 1;
            message(change, last ? Netlink.NLM_F_ACK : 0).appendTo(bytes, ++sequence);
        }
        border(Nft.NFNL_MSG_BATCH_END).appendTo(bytes, sequence + 1);
        return bytes.toByteArray();
    }

    private NetlinkWriter message(NftChange change, int flags) {
        return switch (change) {
            case NftChange.NewTable t -> start(t, Nft.NFT_MSG_NEWTABLE, flags | Netlink.NLM_F_CREATE);
            case NftChange.DeleteTable t -> start(t, Nft.NFT_MSG_DELTABLE, flags);
            case NftChange.NewSet set ->
                start(set, Nft.NFT_MSG_NEWSET, flags | Netlink.NLM_F_CREATE)
                        .attributeText(Nft.NFTA_SET_NAME, set.name())
                        .attributeBe32(Nft.NFTA_SET_FLAGS, set.flags())
                        .attributeBe32(Nft.NFTA_SET_KEY_TYPE, set.keyType())
                        .attributeBe32(Nft.NFTA_SET_KEY_LEN, set.keyLength())
                        .attributeBe32(Nft.NFTA_SET_ID, set.id());
            case NftChange.NewChain chain ->
                start(chain, Nft.NFT_MSG_NEWCHAIN, flags | Netlink.NLM_F_CREATE)
                        .attributeText(Nft.NFTA_CHAIN_NAME, chain.name())
                        .attributeText(Nft.NFTA_CHAIN_TYPE, chain.type())
                        .attributeBe32(Nft.NFTA_CHAIN_POLICY, Nft.NF_ACCEPT)
                        .nested(
                                Nft.NFTA_CHAIN_HOOK,
                                hook -> hook.attributeBe32(Nft.NFTA_HOOK_HOOKNUM, chain.hook())
                                        .attributeBe32(Nft.NFTA_HOOK_PRIORITY, chain.priority()));
            case NftChange.NewRegularChain chain ->
                start(chain, Nft.NFT_MSG_NEWCHAIN, flags | Netlink.NLM_F_CREATE)
                        .attributeText(Nft.NFTA_CHAIN_NAME, chain.name());
            case NftChange.DeleteChain chain ->
                start(chain, Nft.NFT_MSG_DELCHAIN, flags).attributeText(Nft.NFTA_CHAIN_NAME, chain.name());
            case NftChange.FlushChain chain ->
                start(chain, Nft.NFT_MSG_DELRULE, flags).attributeText(Nft.NFTA_RULE_CHAIN, chain.name());
            case NftChange.NewRule rule ->
                start(rule, Nft.NFT_MSG_NEWRULE, flags | Netlink.NLM_F_CREATE | Netlink.NLM_F_APPEND)
                        .attributeText(Nft.NFTA_RULE_CHAIN, rule.chain())
                        .nested(Nft.NFTA_RULE_EXPRESSIONS, rule.expressions());
            case NftChange.AddElements(int family, String set, List<Key> keys, long timeoutMillis) ->
                elements(inSet(change, Nft.NFT_MSG_NEWSETELEM, flags | Netlink.NLM_F_CREATE, set), keys, timeoutMillis);
            case NftChange.DeleteElements(int family, String set, List<Key> keys) ->
                elements(inSet(change, Nft.NFT_MSG_DELSETELEM, flags, set), keys, 0);
            // Without a list of elements it means all of them (nf_tables_delsetelem() in
            // net/netfilter/nf_tables_api.c).
            case NftChange.FlushSet flush -> inSet(flush, Nft.NFT_MSG_DELSETELEM, flags, flush.set());
        };
    }

    private NetlinkWriter inSet(NftChange change, int type, int flags, String set) {
        return start(change, type, flags).attributeText(Nft.NFTA_SET_ELEM_LIST_SET, set);
    }

    static NetlinkWriter elements(NetlinkWriter message, List<Key> keys, long timeoutMillis) {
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
                });
            }
        });
    }

    /** The first attribute of every message is the table's name. */
    private NetlinkWriter start(NftChange change, int type, int flags) {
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
