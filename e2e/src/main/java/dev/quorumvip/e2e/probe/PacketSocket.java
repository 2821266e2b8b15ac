package dev.quorumvip.e2e.probe;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.TestSyscalls;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Sends and reads the frames of an interface (packet(7)), for a probe that handles ten thousand a second. A {@link
 * FrameTap} needs a third of a core for so many. It has no filter and no time stamps, and never waits.
 */
final class PacketSocket implements AutoCloseable {
    private static final int AF_PACKET = 17;
    private static final short ETH_P_ALL = 3;
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVBUFFORCE = 33;
    private static final int SOL_PACKET = 263;
    private static final int PACKET_STATISTICS = 6;

    /** Some seconds of frames, for when the JVM collects garbage. */
    private static final int BUFFER_BYTES = 16 << 20;

    /** Enough for ARP and for the headers of an echo reply. */
    private static final int READ_BYTES = 128;

    private final int descriptor;
    private final byte[] buffer = new byte[READ_BYTES];
    private long dropped;

    /** Mapped directly, which costs a fraction of a call through {@link TestSyscalls}. */
    private static final class Calls {
        static {
            Native.register(Calls.class, "c");
        }

        static native long send(int fd, byte[] frame, long length, int flags);

        static native long recv(int fd, byte[] frame, long length, int flags);
    }

    private PacketSocket(int descriptor) {
        this.descriptor = descriptor;
    }

    static PacketSocket open(NetworkNamespace namespace, String interfaceName) throws Exception {
        return namespace.call(() -> {
            int index = TestSyscalls.C.if_nametoindex(interfaceName);
            if (index == 0) { // bind(2) would take that for all interfaces
                throw new IllegalArgumentException("there is no interface " + interfaceName);
            }
            PacketSocket socket = new PacketSocket(
                    TestSyscalls.C.socket(AF_PACKET, TestSyscalls.SOCK_RAW | TestSyscalls.O_CLOEXEC, 0));
            try {
                socket.bind(index);
                return socket;
            } catch (LastErrorException e) {
                socket.close();
                throw e;
            }
        });
    }

    private void bind(int interfaceIndex) {
        byte[] address = ByteBuffer.allocate(20) // struct sockaddr_ll: family, protocol in network order, interface
                .order(ByteOrder.nativeOrder())
                .putShort((short) AF_PACKET)
                .order(ByteOrder.BIG_ENDIAN)
                .putShort(ETH_P_ALL)
                .order(ByteOrder.nativeOrder())
                .putInt(interfaceIndex)
                .array();
        TestSyscalls.C.setsockopt(descriptor, SOL_SOCKET, SO_RCVBUFFORCE, new int[] {BUFFER_BYTES}, Integer.BYTES);
        TestSyscalls.C.bind(descriptor, address, address.length);
    }

    /** A frame that the kernel refuses is lost. */
    void send(byte[] frame) {
        Calls.send(descriptor, frame, frame.length, TestSyscalls.MSG_DONTWAIT);
    }

    /** Hands over the start of each frame that waits, except those sent here. For one thread only. */
    void drain(Consumer<byte[]> listener) {
        long length;
        while ((length = Calls.recv(descriptor, buffer, buffer.length, TestSyscalls.MSG_DONTWAIT)) >= 0) {
            listener.accept(Arrays.copyOf(buffer, (int) length));
        }
    }

    /** Frames that the kernel has dropped so far because the buffer was full. */
    synchronized long dropped() {
        int[] sinceLastAsked = new int[2]; // struct tpacket_stats: received, dropped
        TestSyscalls.C.getsockopt(
                descriptor, SOL_PACKET, PACKET_STATISTICS, sinceLastAsked, new int[] {2 * Integer.BYTES});
        dropped += sinceLastAsked[1];
        return dropped;
    }

    @Override
    public void close() {
        TestSyscalls.C.close(descriptor);
    }
}
