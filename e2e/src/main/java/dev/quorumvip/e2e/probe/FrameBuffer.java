package dev.quorumvip.e2e.probe;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.PointerByReference;
import dev.quorumvip.e2e.net.NetworkNamespace;
import java.time.Instant;

/**
 * Like a {@link FrameTap}, but the kernel keeps the frames until they are asked for. The time stamps are the same.
 *
 * <p>It calls libpcap directly. pcap4j builds a JNA structure for each frame, which doubles the cost of a probe.
 */
final class FrameBuffer implements AutoCloseable {
    /** Enough for ARP, for neighbour discovery with its options, and for the headers of an echo reply. */
    private static final int SNAPSHOT_BYTES = 256;

    private static final int NANOSECONDS = 1; // pcap/pcap.h: PCAP_TSTAMP_PRECISION_NANO, and the next two
    private static final int NETMASK_UNKNOWN = -1;
    private static final int ERRBUF_SIZE = 256;

    private final Pointer handle;
    private final FrameTap.Listener listener;
    private final PointerByReference header = new PointerByReference();
    private final PointerByReference data = new PointerByReference();
    private boolean closed;

    private static final class Pcap {
        static {
            Native.register(Pcap.class, "pcap");
        }

        static native Pointer pcap_create(String interfaceName, byte[] error);

        static native int pcap_set_snaplen(Pointer handle, int bytes);

        static native int pcap_set_immediate_mode(Pointer handle, int on);

        static native int pcap_set_tstamp_precision(Pointer handle, int precision);

        static native int pcap_activate(Pointer handle);

        static native int pcap_setnonblock(Pointer handle, int on, byte[] error);

        static native int pcap_compile(Pointer handle, Pointer program, String filter, int optimize, int netmask);

        static native int pcap_setfilter(Pointer handle, Pointer program);

        static native void pcap_freecode(Pointer program);

        static native int pcap_next_ex(Pointer handle, Pointer header, Pointer data);

        static native int pcap_stats(Pointer handle, int[] stats);

        static native String pcap_geterr(Pointer handle);

        static native void pcap_close(Pointer handle);
    }

    private FrameBuffer(Pointer handle, FrameTap.Listener listener) {
        this.handle = handle;
        this.listener = listener;
    }

    /** @param filter in libpcap's language */
    static FrameBuffer open(NetworkNamespace namespace, String interfaceName, String filter, FrameTap.Listener listener)
            throws Exception {
        return namespace.call(() -> {
            byte[] error = new byte[ERRBUF_SIZE];
            Pointer handle = Pcap.pcap_create(interfaceName, error);
            if (handle == null) {
                throw new IllegalStateException("libpcap: " + Native.toString(error));
            }
            FrameBuffer buffer = new FrameBuffer(handle, listener);
            try {
                buffer.activate(filter);
                return buffer;
            } catch (IllegalStateException e) {
                buffer.close();
                throw e;
            }
        });
    }

    private void activate(String filter) {
        check(Pcap.pcap_set_snaplen(handle, SNAPSHOT_BYTES));
        check(Pcap.pcap_set_immediate_mode(handle, 1));
        check(Pcap.pcap_set_tstamp_precision(handle, NANOSECONDS));
        check(Pcap.pcap_activate(handle));
        check(Pcap.pcap_setnonblock(handle, 1, new byte[ERRBUF_SIZE]));
        try (Memory program = new Memory(16)) { // struct bpf_program: length, pointer
            check(Pcap.pcap_compile(handle, program, filter, 1, NETMASK_UNKNOWN));
            int result = Pcap.pcap_setfilter(handle, program);
            Pcap.pcap_freecode(program);
            check(result);
        }
    }

    private void check(int result) {
        if (result < 0) {
            throw new IllegalStateException("libpcap: error " + result + ": " + Pcap.pcap_geterr(handle));
        }
    }

    /** Hands the waiting frames to the listener, on this thread. */
    synchronized void drain() {
        requireOpen();
        while (Pcap.pcap_next_ex(handle, header.getPointer(), data.getPointer()) == 1) {
            Pointer about = header.getValue(); // struct pcap_pkthdr on 64 bits: seconds, fraction, bytes captured
            Instant at = Instant.ofEpochSecond(about.getLong(0), about.getLong(8));
            listener.frame(data.getValue().getByteArray(0, about.getInt(16)), at);
        }
    }

    /** Frames that the kernel had to drop because the buffer was full. */
    synchronized long missedFrames() {
        requireOpen();
        int[] stats = new int[3]; // struct pcap_stat: received, dropped, dropped by the interface
        check(Pcap.pcap_stats(handle, stats));
        return Integer.toUnsignedLong(stats[1]);
    }

    /** libpcap would use freed memory. */
    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the buffer is closed");
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            Pcap.pcap_close(handle);
        }
    }
}
