package dev.quorumvip.agent.linux.netlink;

import com.sun.jna.Native;
import com.sun.jna.Pointer;
import dev.quorumvip.agent.linux.Libc;
import java.nio.ByteBuffer;

/** Memory that is full of zeros, which the kernel can have without spending any. */
public final class ZeroPages {
    /** The largest page of any machine. */
    private static final long PAGE = 1 << 16;

    private ZeroPages() {}

    /**
     * Gives back the memory of a buffer. It goes on to read as zeros, and takes memory again where it is written to.
     *
     * @param zeros a direct buffer with nothing but zeros
     */
    public static void release(ByteBuffer zeros) {
        long begin = Pointer.nativeValue(Native.getDirectBufferPointer(zeros));
        long first = (begin + PAGE - 1) / PAGE * PAGE;
        long end = (begin + zeros.capacity()) / PAGE * PAGE;
        if (end > first) {
            // If it fails, the memory is spent as before.
            var unused = Libc.madvise(new Pointer(first), end - first, Libc.MADV_DONTNEED);
        }
    }
}
