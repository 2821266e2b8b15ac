package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.serving.address.KernelRefusal;
import java.io.IOException;

/** The kernel refused a request, or did not answer it. */
public final class NetlinkException extends IOException implements KernelRefusal {
    private final int errno;
    private final String request;
    private final String detail;

    public NetlinkException(int errno, String request) {
        this(errno, request, "");
    }

    /**
     * A failed request.
     *
     * @param request completes "cannot", such as {@code "list addresses"}
     * @param detail replaces the C library's text for the errno, unless it is empty
     */
    public NetlinkException(int errno, String request, String detail) {
        this.errno = errno;
        this.request = request;
        this.detail = detail;
    }

    public NetlinkException(String request, Throwable unreadableAnswer) {
        super(unreadableAnswer);
        this.errno = Errno.EBADMSG;
        this.request = request;
        this.detail = "the kernel's answer is unreadable";
    }

    /** Built on demand, because callers expect many errors and never show them. */
    @Override
    public String getMessage() {
        String cause = detail.isEmpty() ? Errno.describe(errno) : detail + " (" + Errno.name(errno) + ")";
        return "cannot " + request + ": " + cause;
    }

    /**
     * The kernel's error number: for example EPERM (1) without CAP_NET_ADMIN, or ENODEV (19) for an interface that does
     * not exist. ETIMEDOUT (110) if the kernel did not answer, EBADMSG (74) if the answer could not be read.
     */
    @Override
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
