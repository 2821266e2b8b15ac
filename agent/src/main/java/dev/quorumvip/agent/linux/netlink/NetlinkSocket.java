package dev.quorumvip.agent.linux.netlink;

import com.sun.jna.Memory;
import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.runtime.StandIn;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;

/**
 * A netlink socket. It belongs to the network namespace of the thread that opened it. Not safe for use by several
 * threads, and must not be closed while it is in use.
 */
public final class NetlinkSocket implements AutoCloseable {
    // Twice the longest datagram of a dump (net/netlink/af_netlink.c). All other datagrams are much shorter.
    private static final int LONGEST_DATAGRAM = 64 * 1024;
    private static final int LONGEST_REQUEST = 4 * 1024 * 1024;
    private static final int ADDRESS_LENGTH = 12; // struct sockaddr_nl
    private static final int PORT_AT = 4; // its nl_pid
    private static final byte[] KERNEL = address(0);

    private final int fd;
    private final Family family;
    private final Memory buffer = new Memory(LONGEST_DATAGRAM);
    private boolean closed;

    private NetlinkSocket(int fd, Family family) {
        this.family = family;
        this.fd = fd;
    }

    /** The part of the kernel that a socket talks to. */
    public enum Family {
        /** Addresses and links: rtnetlink(7). */
        ROUTE(Libc.NETLINK_ROUTE),
        /** Sockets: sock_diag(7). */
        SOCK_DIAG(Libc.NETLINK_SOCK_DIAG),
        /** Packet filters: {@code linux/netfilter/nfnetlink.h}. */
        NETFILTER(Libc.NETLINK_NETFILTER);

        private final int number;

        Family(int number) {
            this.number = number;
        }
    }

    /**
     * Opens a socket for requests. {@link #receive} waits at most {@code answerTimeout}.
     *
     * @throws NetlinkException if the kernel refuses
     */
    public static NetlinkSocket forRequests(Family family, Duration answerTimeout) throws NetlinkException {
        return withOptions(open(family, 0), answerTimeout);
    }

    /**
     * The same with a bound socket that the process has inherited. Closing the result leaves {@code fd} open. Answers that the
     * socket's last user has not read are discarded.
     */
    public static NetlinkSocket inherited(int fd, Family family, Duration answerTimeout) throws NetlinkException {
        int own = Libc.dup(fd);
        if (own < 0) {
            throw new NetlinkException(Libc.errno(), "use the inherited netlink socket");
        }
        NetlinkSocket socket = withOptions(new NetlinkSocket(own, family), answerTimeout);
        socket.discardPending();
        return socket;
    }

    /** Opens a socket that receives the notifications of these netfilter groups. {@link #receive} waits at most {@code timeout}. */
    public static NetlinkSocket forNetfilterEvents(int groups, Duration timeout) throws NetlinkException {
        return withOptions(open(Family.NETFILTER, groups), timeout);
    }

    private static NetlinkSocket withOptions(NetlinkSocket socket, Duration answerTimeout) throws NetlinkException {
        // Errors then contain the reason in words, and do not repeat the request. Kernels before 4.12 ignore both
        // options.
        socket.setOption(Libc.SOL_NETLINK, Libc.NETLINK_EXT_ACK, 1);
        socket.setOption(Libc.SOL_NETLINK, Libc.NETLINK_CAP_ACK, 1);
        // A transaction of nf_tables is one datagram, however much it changes. The usual limit is 200 KiB.
        socket.setOption(Libc.SOL_SOCKET, Libc.SO_SNDBUFFORCE, LONGEST_REQUEST);
        if (!socket.setOption(Libc.SOL_SOCKET, Libc.SO_RCVTIMEO, Netlink.timeval(answerTimeout))) {
            int errno = Libc.errno();
            socket.close();
            throw new NetlinkException(errno, "set the timeout of a netlink socket");
        }
        return socket;
    }

    /**
     * Opens a socket that receives notifications.
     *
     * @param groups {@code RTMGRP_} bits
     * @param receiveBufferBytes how much the kernel should keep for a slow reader. Without CAP_NET_ADMIN, it may keep
     *     less
     * @throws NetlinkException if the kernel refuses
     */
    static NetlinkSocket forNotifications(int groups, int receiveBufferBytes) throws NetlinkException {
        NetlinkSocket socket = open(Family.ROUTE, groups);
        if (!socket.setOption(Libc.SOL_SOCKET, Libc.SO_RCVBUFFORCE, receiveBufferBytes)) {
            socket.setOption(Libc.SOL_SOCKET, Libc.SO_RCVBUF, receiveBufferBytes);
        }
        return socket;
    }

    /**
     * Begins a request, which may wait for a lock in the kernel. The agent's loop uses nftables only to read the fence's sets.
     * That takes no lock, and is part of renewing a lease.
     */
    StandIn.Call mayWait() {
        return family == Family.NETFILTER ? StandIn.Call.UNATTENDED : StandIn.during();
    }

    /** Attaches {@link OwnAddressFilter}. If the kernel refuses it, all notifications pass. */
    void dropOwnAdditions() {
        var unused = OwnAddressFilter.program().attachTo(fd);
    }

    /** Makes the kernel filter a list by the fields of the request. Kernels before 4.20 list everything. */
    void enableStrictChecking() {
        setOption(Libc.SOL_NETLINK, Libc.NETLINK_GET_STRICT_CHK, 1);
    }

    /**
     * Sends a message.
     *
     * @param request what it asks for, for the exception
     * @throws NetlinkException if the kernel refuses it
     */
    public void send(byte[] message, String request) throws NetlinkException {
        checkOpen(request);
        while (Libc.sendto(fd, message, message.length, 0, KERNEL, ADDRESS_LENGTH) < 0) {
            int errno = Libc.errno();
            if (errno != Errno.EINTR) {
                throw new NetlinkException(errno, request);
            }
        }
    }

    /**
     * Waits for the kernel's next datagram.
     *
     * @throws NetlinkException ETIMEDOUT if none comes
     */
    public byte[] receive(String request) throws NetlinkException {
        return receive(request, 0);
    }

    /** Returns the kernel's next datagram. Fails with EAGAIN if there is none. */
    byte[] receiveNow(String request) throws NetlinkException {
        return receive(request, Libc.MSG_DONTWAIT);
    }

    /** Discards the datagrams that are waiting. */
    public void discardPending() {
        byte[] ignored = new byte[1];
        while (!closed && (Libc.recv(fd, ignored, 1, Libc.MSG_DONTWAIT) > 0 || Libc.errno() == Errno.ENOBUFS)) {
            // Each call consumes a whole datagram.
        }
    }

    private byte[] receive(String request, int flags) throws NetlinkException {
        checkOpen(request);
        byte[] sender = new byte[ADDRESS_LENGTH];
        while (true) {
            long length = Libc.recvfrom(
                    fd, buffer, LONGEST_DATAGRAM, flags | Libc.MSG_TRUNC, sender, new int[] {ADDRESS_LENGTH});
            if (length < 0) {
                int errno = Libc.errno();
                if (errno == Errno.EAGAIN && flags == 0) { // The time of SO_RCVTIMEO is over (socket(7)).
                    throw new NetlinkException(Errno.ETIMEDOUT, request, "the kernel did not answer");
                }
                if (errno != Errno.EINTR) {
                    throw new NetlinkException(errno, request);
                }
            } else if (length > LONGEST_DATAGRAM) {
                throw new NetlinkException(
                        Errno.EBADMSG, request, "the kernel's answer of " + length + " bytes is too long");
            } else if (isKernel(sender)) {
                return buffer.getByteArray(0, (int) length);
            }
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            Libc.close(fd);
            buffer.close();
        }
    }

    private void checkOpen(String request) throws NetlinkException {
        if (closed) {
            throw new NetlinkException(Errno.EBADF, request, "the socket is closed");
        }
    }

    private static NetlinkSocket open(Family family, int groups) throws NetlinkException {
        int fd = Libc.socket(Libc.AF_NETLINK, Libc.SOCK_RAW | Libc.SOCK_CLOEXEC, family.number);
        if (fd < 0) {
            throw new NetlinkException(Libc.errno(), "open a netlink socket");
        }
        if (Libc.bind(fd, address(groups), ADDRESS_LENGTH) < 0) {
            int errno = Libc.errno();
            Libc.close(fd);
            throw new NetlinkException(
                    errno, groups == 0 ? "bind a netlink socket" : "subscribe to the kernel's network events");
        }
        return new NetlinkSocket(fd, family);
    }

    private boolean setOption(int level, int option, int value) {
        return setOption(level, option, Netlink.words(value));
    }

    private boolean setOption(int level, int option, byte[] value) {
        return Libc.setsockopt(fd, level, option, value, value.length) == 0;
    }

    /** Privileged processes can also send to a netlink socket. Only the kernel has port 0. */
    private static boolean isKernel(byte[] sender) {
        return ByteBuffer.wrap(sender).order(ByteOrder.nativeOrder()).getInt(PORT_AT) == 0;
    }

    private static byte[] address(int groups) {
        return ByteBuffer.allocate(ADDRESS_LENGTH)
                .order(ByteOrder.nativeOrder())
                .putShort((short) Libc.AF_NETLINK)
                .putShort((short) 0) // padding
                .putInt(0) // nl_pid: the kernel, or for bind "choose one"
                .putInt(groups)
                .array();
    }
}
