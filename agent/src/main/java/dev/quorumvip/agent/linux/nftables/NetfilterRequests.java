package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.Netlink;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.NetlinkMessage;
import dev.quorumvip.agent.linux.netlink.NetlinkSocket;
import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Requests to netfilter that are not transactions. Not safe for use by several threads. */
final class NetfilterRequests implements AutoCloseable {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final String WHAT = "read the kernel's netfilter state";

    private final NetlinkSocket socket;
    private int sequence;

    @FunctionalInterface
    interface Parser<T> {
        T parse(int family, Attributes message) throws PacketFormatException;
    }

    /** In the network namespace of the calling thread. */
    NetfilterRequests() throws NetlinkException {
        socket = NetlinkSocket.forRequests(NetlinkSocket.Family.NETFILTER, ANSWER_TIMEOUT);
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
        socket.send(request.toBytes(++sequence), WHAT);
        List<T> answers = new ArrayList<>();
        try {
            while (true) {
                for (NetlinkMessage message : NetlinkMessage.parseAll(socket.receive(WHAT))) {
                    if (message.sequence() != sequence) {
                        continue;
                    }
                    if (message.type() == Netlink.NLMSG_ERROR || message.type() == Netlink.NLMSG_DONE) {
                        int errno = -message.payload().i32("error");
                        if (errno > 0 && errno != Errno.ENOENT) {
                            throw new NetlinkException(errno, WHAT);
                        }
                        return answers;
                    }
                    int family = message.payload().u8("nfgen_family");
                    message.payload().bytes(3, "version and res_id");
                    T answer = parser.parse(family, new Attributes(message.payload()));
                    if (wanted.test(answer)) {
                        answers.add(answer);
                    }
                }
            }
        } catch (PacketFormatException e) {
            throw new NetlinkException(WHAT, e);
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
