package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports changes of addresses and links, as the kernel announces them over rtnetlink(7). Needs no privilege.
 *
 * <p>If the kernel had to drop notifications (ENOBUFS), or one cannot be read, the listener gets a {@link
 * NetworkEvent.Resync} and has to list everything again. So to miss nothing, call {@link #start} first, and then list
 * addresses and links.
 */
public final class RtnlNetworkEvents implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RtnlNetworkEvents.class);

    private static final int GROUPS =
            Rtnetlink.RTMGRP_LINK | Rtnetlink.RTMGRP_IPV4_IFADDR | Rtnetlink.RTMGRP_IPV6_IFADDR;

    /** The default of 208 KiB has room for about 300 events. A machine with many interfaces causes more at once. */
    private static final int RECEIVE_BUFFER_BYTES = 1 << 20;

    private static final String WHAT = "receive network events";
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(100);
    private static final Duration CLOSE_WITHIN = Duration.ofSeconds(1);

    private final int receiveBufferBytes;
    private final boolean ownAdditions;
    private volatile boolean closed;
    private @Nullable Thread thread;

    /** The open socket; null before the start and after the end. */
    private @Nullable NetlinkSocket socket;

    public RtnlNetworkEvents() {
        this(RECEIVE_BUFFER_BYTES, true);
    }

    RtnlNetworkEvents(int receiveBufferBytes, boolean ownAdditions) {
        this.receiveBufferBytes = receiveBufferBytes;
        this.ownAdditions = ownAdditions;
    }

    /** Leaves out that an address of ours was added or its lifetime extended, where the kernel can tell. */
    public static RtnlNetworkEvents withoutOwnAdditions() {
        return new RtnlNetworkEvents(RECEIVE_BUFFER_BYTES, false);
    }

    /**
     * Starts to report changes in the calling thread's network namespace, in the kernel's order and on a separate
     * thread. The listener should be quick: while it works, events wait in the kernel.
     *
     * @throws IllegalStateException if called twice
     */
    public synchronized void start(Consumer<? super NetworkEvent> listener) throws NetlinkException {
        if (thread != null) {
            throw new IllegalStateException("network events were started before");
        }
        NetlinkSocket opened = NetlinkSocket.forNotifications(GROUPS, receiveBufferBytes);
        if (!ownAdditions) {
            opened.dropOwnAdditions();
        }
        socket = opened;
        thread = Threads.essential("network-events").start(() -> run(opened, listener));
    }

    @Override
    public void close() {
        closed = true;
        Thread running = wake();
        if (running == null || running == Thread.currentThread()) {
            return;
        }
        try {
            running.join(CLOSE_WITHIN);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the thread's wait for notifications, by a message that the kernel only acknowledges. */
    private synchronized @Nullable Thread wake() {
        if (socket != null) {
            try {
                socket.send(
                        new NetlinkWriter(Netlink.NLMSG_NOOP, Netlink.NLM_F_REQUEST | Netlink.NLM_F_ACK).toBytes(0),
                        "stop waiting for network events");
            } catch (NetlinkException e) {
                log.atDebug()
                        .setCause(e)
                        .log("cannot wake the thread for network events: the thread will stop after the next event");
            }
        }
        return thread;
    }

    private void run(NetlinkSocket opened, Consumer<? super NetworkEvent> listener) {
        while (!closed) {
            try {
                deliver(opened.receive(WHAT), listener);
            } catch (NetlinkException e) {
                if (e.errno() == Errno.ENOBUFS) {
                    deliverRest(opened, listener);
                }
                resyncAfter(e, e.errno(), listener);
            } catch (PacketFormatException e) {
                resyncAfter(e, Errno.EBADMSG, listener);
            }
        }
        synchronized (this) {
            opened.close();
            socket = null;
        }
    }

    private void deliver(byte[] datagram, Consumer<? super NetworkEvent> listener) throws PacketFormatException {
        for (NetlinkMessage message : NetlinkMessage.parseAll(datagram)) {
            Optional<NetworkEvent> event = event(message);
            if (event.isPresent() && !closed) {
                tell(listener, event.get());
            }
        }
    }

    /**
     * Empties the socket's queue after it overflowed. Until it is empty, the kernel drops further notifications without
     * another error (NETLINK_S_CONGESTED of net/netlink/af_netlink.c). So a listener that lists everything before that
     * could miss a later change. Since the kernel adds nothing meanwhile, this ends.
     */
    private void deliverRest(NetlinkSocket opened, Consumer<? super NetworkEvent> listener) {
        while (!closed) {
            try {
                deliver(opened.receiveNow(WHAT), listener);
            } catch (NetlinkException e) {
                if (e.errno() != Errno.ENOBUFS) {
                    return;
                }
                tell(listener, new NetworkEvent.Resync());
            } catch (PacketFormatException e) {
                log.atDebug().setCause(e).log("cannot read a kernel notification: listing addresses and links again");
            }
        }
    }

    private void resyncAfter(Exception failure, int errno, Consumer<? super NetworkEvent> listener) {
        if (closed) {
            return;
        }
        log.atWarn()
                .setCause(failure)
                .addKeyValue("reason", failure.getMessage())
                .addKeyValue("errno", errno)
                .log("network events were lost: listing addresses and links again");
        tell(listener, new NetworkEvent.Resync());
        if (errno != Errno.ENOBUFS) {
            // If failures persist, the listener still lists everything ten times a second.
            LockSupport.parkNanos(PAUSE_AFTER_FAILURE.toNanos());
        }
    }

    private static void tell(Consumer<? super NetworkEvent> listener, NetworkEvent event) {
        Threads.attempt(() -> listener.accept(event));
    }

    /** The event for a notification; empty if it is about something else. */
    static Optional<NetworkEvent> event(NetlinkMessage message) throws PacketFormatException {
        return switch (message.type()) {
            case Rtnetlink.RTM_NEWADDR ->
                Optional.of(new NetworkEvent.AddressAdded(
                        AddressMessage.parse(message.payload()).toBoundAddress()));
            case Rtnetlink.RTM_DELADDR -> {
                AddressMessage gone = AddressMessage.parse(message.payload());
                yield Optional.of(
                        new NetworkEvent.AddressRemoved(gone.interfaceIndex(), gone.ip(), gone.prefixLength()));
            }
            case Rtnetlink.RTM_NEWLINK, Rtnetlink.RTM_DELLINK -> {
                LinkMessage link = LinkMessage.parse(message.payload());
                NetworkEvent event = message.type() == Rtnetlink.RTM_NEWLINK
                        ? new NetworkEvent.LinkChanged(link.toLink())
                        : new NetworkEvent.LinkRemoved(link.index(), link.name());
                yield link.isOfLink() ? Optional.of(event) : Optional.empty();
            }
            default -> Optional.empty();
        };
    }
}
