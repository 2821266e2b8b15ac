package dev.quorumvip.agent.linux;

import com.sun.jna.Callback;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import org.jspecify.annotations.Nullable;

/**
 * The functions of the C library that this package calls. Their manual pages describe them. They return {@code -1} on
 * failure, and {@link #errno()} has the reason. On every Linux that Java 25 supports, their {@code long} and {@code
 * size_t} have 64 bits.
 */
public final class Libc {
    public static final int AF_UNIX = 1;
    public static final int AF_INET = 2;
    public static final int AF_INET6 = 10;
    public static final int AF_NETLINK = 16;
    public static final int AF_PACKET = 17;
    public static final int SOCK_DGRAM = 2;
    public static final int SOCK_RAW = 3;
    public static final int SOCK_CLOEXEC = 0x80000;
    public static final int NETLINK_ROUTE = 0;
    public static final int NETLINK_SOCK_DIAG = 4;
    public static final int NETLINK_NETFILTER = 12;

    public static final int SOL_SOCKET = 1;
    public static final int SO_RCVBUF = 8;
    public static final int SO_RCVTIMEO = 20;
    public static final int SO_ATTACH_FILTER = 26;
    public static final int SO_SNDBUFFORCE = 32;
    public static final int SO_RCVBUFFORCE = 33;
    public static final int IPPROTO_TCP = 6;
    public static final int IPPROTO_UDP = 17;
    public static final int IPPROTO_RAW = 255;
    public static final int TCP_MAXSEG = 2;
    public static final int SOL_NETLINK = 270;
    public static final int NETLINK_CAP_ACK = 10;
    public static final int NETLINK_EXT_ACK = 11;
    public static final int NETLINK_GET_STRICT_CHK = 12;

    public static final int MSG_TRUNC = 0x20;
    public static final int MSG_DONTWAIT = 0x40;

    public static final int O_NONBLOCK = 0x800;
    public static final int O_CLOEXEC = 0x80000;
    public static final int CLONE_NEWNET = 0x40000000;
    public static final int CLOCK_THREAD_CPUTIME_ID = 3;
    public static final int CLOCK_MONOTONIC_RAW = 4;
    public static final int CLOCK_BOOTTIME = 7;
    public static final int SCHED_OTHER = 0;
    public static final int SCHED_RR = 2;
    public static final int SCHED_BATCH = 3;
    public static final int SCHED_RESET_ON_FORK = 0x40000000;
    public static final int PRIO_PROCESS = 0;

    static {
        Native.register(Libc.class, "c");
    }

    private Libc() {}

    /** The error number of this thread's last call. */
    public static int errno() {
        return Native.getLastError();
    }

    public static native @Nullable Pointer signal(int signal, @Nullable Callback handler);

    public static native int kill(int pid, int signal);

    public static native int socket(int domain, int type, int protocol);

    public static native int bind(int fd, byte[] address, int addressLength);

    public static native int getsockname(int fd, byte[] address, int[] addressLength);

    public static native int setsockopt(int fd, int level, int option, byte[] value, int valueLength);

    public static native long send(int fd, byte[] message, long length, int flags);

    public static native long sendto(int fd, byte[] message, long length, int flags, byte[] address, int addressLength);

    public static native long recvfrom(
            int fd, Pointer buffer, long length, int flags, byte[] senderAddress, int[] senderAddressLength);

    public static native long recv(int fd, byte[] buffer, long length, int flags);

    public static native int open(String path, int flags);

    public static native int pipe2(int[] ends, int flags);

    public static native long read(int fd, byte[] buffer, long length);

    public static native int ioctl(int fd, long request, byte[] argument);

    public static native int dup(int fd);

    public static native int close(int fd);

    public static native int setns(int fd, int namespaceType);

    public static native int sched_setscheduler(int pid, int policy, int[] schedParam);

    public static native int sched_getscheduler(int pid);

    public static native int setpriority(int which, int who, int niceness);

    public static native int getpriority(int which, int who);

    public static native int clock_gettime(int clock, long[] timespec);

    public static native int geteuid();

    static native String strerror(int errno);
}
