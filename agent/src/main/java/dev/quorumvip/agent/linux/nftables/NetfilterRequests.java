package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.Netlink;
import dev.quorumvip.agent.linux.netlink.NetlinkChannel;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.NetlinkSocket;
import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Requests to netfilter that are not transactions. Not safe for use by several threads. */
final class NetfilterRequests implements AutoCloseable {
    private static final String WHAT = "read the kernel's netfilter state";

    private final NetlinkChannel channel;

    @FunctionalInterface
    interface Parser<T> {
        T parse(int family, Attributes message) throws PacketFormatException;
    }

    @FunctionalInterface
    interface Reader {
        void read(int family, Attributes message) throws PacketFormatException;
    }

    /** In the network namespace of the calling thread. */
    NetfilterRequests() throws NetlinkException {
        channel = NetlinkChannel.open(NetlinkSocket.Family.NETFILTER);
    }

    /** A request for all objects of a kind. Attributes may narrow it. */
    static NetlinkWriter dump(int subsystem, int type, int family) {
        return NftChannel.generic(subsystem << 8 | type, Netlink.NLM_F_REQUEST | Netlink.NLM_F_DUMP, family, 0);
    }

    /** A request about one object. */
    static NetlinkWriter single(int subsystem, int type, int family) {
        return NftChannel.generic(subsystem << 8 | type, Netlink.NLM_F_REQUEST | Netlink.NLM_F_ACK, family, 0);
    }

    /** Returns the answers; none if what the request names does not exist. */
    <T> List<T> ask(NetlinkWriter request, Parser<T> parser) throws NetlinkException {
        return ask(request, parser, answer -> true);
    }

    /** @param wanted selects answers as they arrive, because a list may be too long for the heap */
    <T> List<T> ask(NetlinkWriter request, Parser<T> parser, Predicate<T> wanted) throws NetlinkException {
        List<T> answers = new ArrayList<>();
        forEach(request, (family, message) -> {
            T answer = parser.parse(family, message);
            if (wanted.test(answer)) {
                answers.add(answer);
            }
        });
        return answers;
    }

    /** Passes each answer on as it arrives; none if what the request names does not exist. */
    void forEach(NetlinkWriter request, Reader reader) throws NetlinkException {
        try {
            var unused = channel.read(request, WHAT, payload -> {
                int family = payload.u8("nfgen_family");
                payload.bytes(3, "version and res_id");
                reader.read(family, new Attributes(payload));
                return true;
            });
        } catch (NetlinkException e) {
            if (e.errno() != Errno.ENOENT) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        channel.close();
    }
}
