package dev.quorumvip.agent.net.datagram;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.MessageType;
import dev.quorumvip.agent.net.datagram.Opening.Dropped;
import dev.quorumvip.agent.net.datagram.Opening.Opened;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.agent.runtime.PeerProblems;
import dev.quorumvip.log.RepeatLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends and receives sealed datagrams on the cluster's UDP port, between {@link #start} and {@link #close}. Receives on a
 * dedicated thread. Any thread may send, even an interrupted one. The port cannot be restarted.
 */
public final class UdpDatagramPort implements Outbox, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(UdpDatagramPort.class);

    /** Buffers a burst while the receiving thread is not scheduled. The kernel limits it to net.core.rmem_max. */
    private static final int RECEIVE_BUFFER_BYTES = 1 << 20;

    private static final int SEND_BUFFER_BYTES = 1 << 18;

    /** How long {@link #close} waits for the listener to return. */
    private static final Duration CLOSE_WITHIN = Duration.ofSeconds(2);

    /** Without a pause, a socket that always fails would keep a core busy. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(10);

    /** The minimum interval between notices to senders with a different secret. */
    private static final Duration NOTICE_EACH = Duration.ofMillis(200);

    /** A joining machine sends datagrams before it has the secret. Only a mismatch that lasts longer is logged. */
    private static final Duration HAND_OUT_TAKES = Duration.ofSeconds(10);

    /** Everything that {@link #start} opened. */
    private record Open(DatagramChannel channel, Selector selector, Thread thread) {}

    private final ClusterAddress bind;
    private final Sealer sealer;
    private final Opener opener;
    private final DatagramListener listener;
    private final DatagramCounters counters;
    private final MonotonicClock clock;
    private final Consumer<Throwable> faults;
    private final ThreadFactory threads;

    private final Object lifecycle = new Object();
    private volatile @Nullable Open open;
    private volatile boolean closed;

    private final Object sending = new Object();
    private final ByteBuffer outgoing = ByteBuffer.allocateDirect(DatagramHeader.MAX_DATAGRAM_BYTES);
    private final SendLog sendLog = new SendLog(log);

    /** One byte more than the longest valid datagram, so that a longer one can be recognised. */
    private final ByteBuffer incoming = ByteBuffer.allocateDirect(DatagramHeader.MAX_DATAGRAM_BYTES + 1);

    private final RepeatLimit dropLines = new RepeatLimit(System::nanoTime);
    private final PeerProblems problems;
    private long nextNoticeNanos;
    private volatile Consumer<ClusterAddress> unreadable = _ -> {};

    /**
     * @param bind the cluster address of this node
     * @param opener decrypts datagrams; after this call, only the receiving thread may use it for that
     * @param faults receives listener exceptions and socket failures. The port continues to receive
     * @param threads creates the receiving thread
     */
    public UdpDatagramPort(
            ClusterAddress bind,
            Sealer sealer,
            Opener opener,
            DatagramListener listener,
            DatagramCounters counters,
            MonotonicClock clock,
            Consumer<Throwable> faults,
            ThreadFactory threads) {
        this.bind = bind;
        this.sealer = sealer;
        this.opener = opener;
        this.listener = listener;
        this.counters = counters;
        this.clock = clock;
        this.faults = faults;
        this.threads = threads;
        this.problems = new PeerProblems(clock::nanos);
        this.nextNoticeNanos = clock.nanos();
    }

    /**
     * Binds the port and starts receiving.
     *
     * @throws IOException if this machine does not have the address, or the port is in use
     * @throws IllegalStateException if it was started or closed before
     */
    public void start() throws IOException {
        synchronized (lifecycle) {
            if (closed || open != null) {
                throw new IllegalStateException("the datagram port was already started or closed");
            }
            DatagramChannel channel = DatagramChannel.open(
                    bind.ip() instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6);
            try {
                channel.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES);
                channel.setOption(StandardSocketOptions.SO_SNDBUF, SEND_BUFFER_BYTES);
                channel.configureBlocking(false);
                channel.bind(bind.toSocketAddress());
                Selector selector = channel.provider().openSelector();
                channel.register(selector, SelectionKey.OP_READ);
                Thread thread = threads.newThread(() -> receive(channel, selector));
                thread.setDaemon(true);
                thread.setName("datagrams-" + bind);
                thread.setUncaughtExceptionHandler((t, e) -> faults.accept(e));
                open = new Open(channel, selector, thread);
                thread.start();
            } catch (IOException | RuntimeException e) {
                closeAfter(channel, e);
                throw e;
            }
        }
    }

    private static void closeAfter(DatagramChannel channel, Exception failure) {
        try {
            channel.close();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** Sets who is told of each datagram with a different secret, on the receiving thread. */
    public void onUnreadable(Consumer<ClusterAddress> sender) {
        unreadable = sender;
    }

    /** The machines that use a different secret. */
    public PeerProblems problems() {
        return problems;
    }

    /**
     * Sends {@code message} once, without blocking. The caller is not notified of a loss. If the kernel rejects the datagram, the
     * failure is only counted and logged.
     *
     * @throws IllegalArgumentException if {@link dev.quorumvip.agent.model.protocol.MessageCodec#encode} cannot encode the
     *     message
     */
    @Override
    public void send(ClusterAddress to, Message message) {
        for (DatagramKeys keys : opener.keys().forPeer(to.ip())) {
            transmit(to, MessageType.of(message), sealer.seal(message, keys));
        }
    }

    /** Seals the message once per secret. Each address gets one copy: a second would be a replay. */
    @Override
    public void sendToAll(Collection<ClusterAddress> recipients, Message message) {
        Map<DatagramKeys, byte[]> sealed = new HashMap<>();
        for (ClusterAddress to : new LinkedHashSet<>(recipients)) {
            for (DatagramKeys keys : opener.keys().forPeer(to.ip())) {
                transmit(to, MessageType.of(message), sealed.computeIfAbsent(keys, with -> sealer.seal(message, with)));
            }
        }
    }

    @Override
    public void sendUnsolicited(ClusterAddress to, Message message) {
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.bind(new InetSocketAddress(bind.ip(), 0));
            for (DatagramKeys keys : opener.keys().forPeer(to.ip())) {
                channel.send(ByteBuffer.wrap(sealer.seal(message, keys)), to.toSocketAddress());
            }
            counters.sent(MessageType.of(message));
        } catch (IOException | UnsupportedAddressTypeException e) {
            counters.sendFailed(MessageType.of(message));
        }
    }

    private void transmit(ClusterAddress to, MessageType type, byte[] datagram) {
        Open now = open;
        if (now == null) {
            counters.sendFailed(type);
            return;
        }
        synchronized (sending) {
            String refusal = refusal(now.channel(), to, datagram);
            if (refusal.isEmpty()) {
                counters.sent(type);
                sendLog.sent(to);
            } else {
                counters.sendFailed(type);
                sendLog.failed(to, refusal);
            }
        }
    }

    /**
     * Sends the datagram. Returns the kernel's error, or an empty string on success. Java reports ENETUNREACH, EPERM, EINVAL (a
     * blackhole route) and ENOBUFS as {@link IOException}, and a full send buffer as 0 bytes sent.
     */
    private String refusal(DatagramChannel channel, ClusterAddress to, byte[] datagram) {
        outgoing.clear().put(datagram).flip();
        try {
            return channel.send(outgoing, to.toSocketAddress()) == datagram.length ? "" : "the send buffer is full";
        } catch (UnsupportedAddressTypeException e) {
            return "an IPv6 address cannot be reached from " + bind;
        } catch (IOException e) {
            return e.getMessage() == null ? e.toString() : e.getMessage();
        }
    }

    /** Runs on the receiving thread, and continues after socket or listener failures. */
    private void receive(DatagramChannel channel, Selector selector) {
        while (!closed) {
            try {
                selector.select(ready -> {});
                // Clears an interrupt: only close() ends the loop, and select() would not wait while one is pending.
                Thread.interrupted();
                receiveOne(channel);
            } catch (IOException | RuntimeException e) {
                if (closed) {
                    return;
                }
                report(e);
                if (!channel.isOpen()) {
                    return;
                }
                LockSupport.parkNanos(PAUSE_AFTER_FAILURE.toNanos());
            }
        }
    }

    /** Receives only one datagram, because most arrive singly. If another is queued, select() returns immediately. */
    private void receiveOne(DatagramChannel channel) throws IOException {
        incoming.clear();
        if (closed || !(channel.receive(incoming) instanceof InetSocketAddress from)) {
            return;
        }
        long receivedNanos = clock.nanos();
        byte[] datagram = new byte[incoming.flip().remaining()];
        incoming.get(datagram);
        try {
            handle(datagram, from, receivedNanos);
        } catch (RuntimeException e) {
            report(e);
        }
    }

    private void handle(byte[] datagram, InetSocketAddress from, long receivedNanos) {
        switch (opener.open(datagram, from.getAddress(), receivedNanos)) {
            case Opened opened -> {
                counters.received(MessageType.of(opened.message()));
                problems.resolved(from.getAddress());
                listener.received(opened, from, receivedNanos);
            }
            case Dropped dropped -> {
                counters.dropped(dropped.reason());
                if (dropped.reason() == DropReason.BAD_SEAL) {
                    otherSecret(from, datagram.length, receivedNanos);
                    if (problems.duration(from.getAddress()).compareTo(HAND_OUT_TAKES) < 0) {
                        return;
                    }
                }
                // Limited before the line is built, and by reason alone: a flood from any senders must cost little.
                dropLines
                        .admit("", dropped.reason().name(), "")
                        .ifPresent(suppressed -> log.atWarn()
                                .addKeyValue("reason", dropped.reason())
                                .addKeyValue("node", from)
                                .addKeyValue("detail", dropped.detail())
                                .addKeyValue("more", suppressed)
                                .log("datagram dropped; {}", dropped.reason().advice()));
            }
        }
    }

    /**
     * Notifies the sender, which otherwise could not distinguish a secret mismatch from a firewall. A notice is shorter than any
     * message, and is never answered itself.
     */
    private void otherSecret(InetSocketAddress from, int length, long now) {
        problems.report(from.getAddress(), new MachineDiagnostic.OtherSecret(from.getAddress()));
        opener.keys().refusedBy(from.getAddress());
        if (from.getPort() > 0) {
            unreadable.accept(new ClusterAddress(from.getAddress(), from.getPort()));
        }
        Open sockets = open;
        if (sockets != null && length > DatagramHeader.MIN_DATAGRAM_BYTES && now - nextNoticeNanos >= 0) {
            nextNoticeNanos = now + NOTICE_EACH.toNanos();
            try {
                sockets.channel().send(ByteBuffer.wrap(sealer.unsealed()), from);
            } catch (IOException e) {
                log.atDebug().addKeyValue("reason", e).log("cannot report the secret mismatch to the other agent");
            }
        }
    }

    private void report(Exception fault) {
        try {
            faults.accept(fault);
        } catch (RuntimeException e) {
            e.addSuppressed(fault);
            log.atError().setCause(e).log("the fault handler failed");
        }
    }

    /**
     * Stops receiving and sending. Waits at most two seconds for the listener to return, unless the listener itself
     * calls this.
     *
     * @throws UncheckedIOException if closing fails
     */
    @Override
    public void close() {
        Open was;
        synchronized (lifecycle) {
            closed = true;
            was = open;
            open = null;
        }
        if (was == null) {
            return;
        }
        DatagramChannel channel = was.channel();
        Selector selector = was.selector();
        try (channel;
                selector) {
            selector.wakeup();
            if (was.thread() != Thread.currentThread()) {
                awaitEnd(was.thread());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void awaitEnd(Thread thread) {
        try {
            if (!thread.join(CLOSE_WITHIN)) {
                log.atWarn().log("the UDP receiver thread did not stop in time: closing the port anyway");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Counts datagrams. Called from several threads. Implementations must be fast and must not throw. */
    public interface DatagramCounters {
        /** The kernel accepted a datagram for sending. */
        void sent(MessageType type);

        /** The kernel refused to send a datagram. */
        void sendFailed(MessageType type);

        /** A datagram was received and decoded. */
        void received(MessageType type);

        /** A datagram was received and ignored. */
        void dropped(DropReason reason);
    }

    /** Handles the messages that other agents send. */
    @FunctionalInterface
    public interface DatagramListener {
        /**
         * Handles a member's message. Runs on the receiving thread, so implementations should hand the message off and return.
         *
         * @param from the source address, which is not authenticated
         * @param receivedNanos when it was read from the socket, by the monotonic clock
         */
        void received(Opened opened, InetSocketAddress from, long receivedNanos);
    }
}
