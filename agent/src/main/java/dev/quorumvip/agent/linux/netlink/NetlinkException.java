package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Errno;
import java.io.IOException;

/** The kernel refused a request, or did not answer it. */
public final class NetlinkException extends IOException {
    private final int errno;
    private final String request;

    public NetlinkException(int errno, String request) {
        this(errno, request, "");
    }

    public NetlinkException(int errno, String request, String detail) {
        super(request + ": " + Errno.describe(errno) + (detail.isEmpty() ? "" : ", " + detail));
        this.errno = errno;
        this.request = request;
    }

    public NetlinkException(String request, Throwable unreadableAnswer) {
        super(request + ": unreadable answer", unreadableAnswer);
        this.errno = Errno.EBADMSG;
        this.request = request;
    }

    /**
     * The kernel's error number: for example EPERM (1) without CAP_NET_ADMIN, or ENODEV (19) for an interface that does
     * not exist. ETIMEDOUT (110) if the kernel did not answer, EBADMSG (74) if the answer could not be read.
     */
    public int errno() {
        return errno;
    }

    /** The request as a text for users, such as {@code "bind 192.0.2.10/32 on interface 2"}. */
    public String request() {
        return request;
    }

    public boolean isNoSuchInterface() {
        return errno == Errno.ENODEV || errno == Errno.ENXIO;
    }
}
