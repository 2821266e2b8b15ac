package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.Netlink;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.NetlinkMessage;
import dev.quorumvip.agent.linux.netlink.NetlinkSocket;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/**
 * An nfnetlink socket for batches of messages, each of which the kernel takes as one transaction ({@code nfnetlink_rcv_batch()}
 * in {@code net/netfilter/nfnetlink.c}). Threads take turns.
 */
final class BatchSocket implements AutoCloseable {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final int SEQUENCE_MAX = 1 << 30;
    private static final String WHAT = "change the nftables table";

    private final NetlinkSocket socket;
    private int lastSequence;

    private BatchSocket(NetlinkSocket socket) {
        this.socket = socket;
    }

    /** Opens a socket in the network namespace of the calling thread. */
    static BatchSocket open() throws NetlinkException {
        return new BatchSocket(NetlinkSocket.forRequests(NetlinkSocket.Family.NETFILTER, ANSWER_TIMEOUT));
    }

    static BatchSocket inherited(int fd) throws NetlinkException {
        return new BatchSocket(NetlinkSocket.inherited(fd, NetlinkSocket.Family.NETFILTER, ANSWER_TIMEOUT));
    }

    /**
     * See {@link NftTransactions#commitUnlessMissing}.
     *
     * @param batch encodes the changes, given the sequence number before that of the first change
     */
    synchronized OptionalInt commit(List<NftChange> changes, IntFunction<byte[]> batch) throws NetlinkException {
        int first = lastSequence > SEQUENCE_MAX ? 1 : lastSequence + 1;
        lastSequence = first + changes.size() + 1;
        socket.send(batch.apply(first), WHAT);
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
                        throw new NetlinkException(
                                errno, changes.get(Math.max(0, change)).words());
                    }
                }
            }
            return missing;
        } catch (PacketFormatException e) {
            throw new NetlinkException(WHAT, e);
        } finally {
            // A refused batch has more answers. On a socket of systemd, unread ones would start a stopped service.
            socket.discardPending();
        }
    }

    @Override
    public synchronized void close() {
        socket.close();
    }
}
