package dev.quorumvip.agent.linux.frames;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.runtime.StandIn;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.serving.layer2.announcement.FrameListener;
import dev.quorumvip.agent.serving.layer2.announcement.FramePort;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException.Reason;
import dev.quorumvip.agent.serving.layer2.announcement.Interest;
import org.pcap4j.core.NotOpenException;
import org.pcap4j.core.PcapHandle;
import org.pcap4j.core.PcapNativeException;
import org.pcap4j.core.RawPacketListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One libpcap handle for both directions. Its own thread receives, and frees the handle at the end: so the handle is
 * never freed under a receive, however long a listener takes. Senders take turns among themselves, but not with the
 * receiver: sending writes to the socket alone, receiving reads the ring alone.
 */
final class PcapFramePort implements FramePort {
    private static final Logger log = LoggerFactory.getLogger(PcapFramePort.class);
    private static final long LONGEST_CLOSE_MILLIS = 1000;
    private static final int WITHOUT_END = -1; // pcap_loop(3PCAP)

    private final String interfaceName;
    private final PcapHandle handle;
    private final int socket;
    private final FrameListener listener;
    private final Thread receiver;
    private volatile boolean closed;

    PcapFramePort(String interfaceName, PcapHandle handle, FrameListener listener) {
        this.interfaceName = interfaceName;
        this.handle = handle;
        this.socket = Libpcap.socketOf(handle);
        this.listener = listener;
        this.receiver = Threads.worker("frames-" + interfaceName).unstarted(this::receive);
    }

    void start() {
        receiver.start();
    }

    @Override
    public synchronized void send(byte[] frame) throws FramePortException {
        if (closed) {
            throw closedException();
        }
        // Not pcap_sendpacket: it waits while the interface's queue is stuck, and so would this node's lease and vote.
        if (Libc.send(socket, frame, frame.length, Libc.MSG_DONTWAIT) < 0) {
            throw new FramePortException(
                    Reason.FAILED, interfaceName, "frame not sent: " + Errno.describe(Libc.errno()), null);
        }
    }

    @Override
    public synchronized void listenFor(Interest interest) throws FramePortException {
        if (closed) {
            throw closedException();
        }
        // The kernel has room for some hundred addresses, or some thousand (net.core.optmem_max).
        if (!FrameFilter.of(interest).attachTo(socket) && !FrameFilter.ofAll().attachTo(socket)) {
            throw new FramePortException(Reason.FAILED, interfaceName, "the kernel refused the packet filter", null);
        }
    }

    @Override
    public void close() {
        stopSending();
        try {
            handle.breakLoop();
        } catch (NotOpenException e) {
            return; // the receiver has freed it already
        }
        if (Thread.currentThread() == receiver) {
            return;
        }
        try (var _ = StandIn.during()) {
            receiver.join(LONGEST_CLOSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void stopSending() {
        closed = true;
    }

    private void receive() {
        try {
            // Not getNextRawPacketEx: it allocates native memory for each frame, and for each time-out.
            handle.loop(WITHOUT_END, (RawPacketListener) this::received);
        } catch (InterruptedException | NotOpenException e) {
            // This is how pcap4j reports breakLoop.
            log.atDebug().addKeyValue("interface", interfaceName).log("stopped receiving frames");
        } catch (PcapNativeException | RuntimeException e) {
            if (!closed) {
                listener.onFailure(new FramePortException(
                        Reason.FAILED, interfaceName, "stopped receiving frames: " + e.getMessage(), e));
            }
        } finally {
            stopSending();
            handle.close();
        }
    }

    private void received(byte[] frame) {
        try {
            listener.onFrame(frame);
        } catch (RuntimeException e) {
            Threads.taskFailed(e);
        }
    }

    private FramePortException closedException() {
        return new FramePortException(Reason.CLOSED, interfaceName, "the port is closed", null);
    }
}
