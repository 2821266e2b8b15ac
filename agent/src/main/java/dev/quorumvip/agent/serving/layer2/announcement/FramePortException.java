package dev.quorumvip.agent.serving.layer2.announcement;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A network interface could not be opened for frames, or a frame could not be sent. */
public final class FramePortException extends IOException {
    public enum Reason {
        /** The process lacks CAP_NET_RAW. */
        NO_CAPABILITY,
        LIBPCAP_MISSING,
        NO_SUCH_INTERFACE,
        /** The interface is down. It can be opened when it is up. */
        LINK_DOWN,
        NOT_ETHERNET,
        CLOSED,
        /** Anything else, such as an interface that went down after it was opened. The message has more. */
        FAILED
    }

    private final Reason reason;
    private final String interfaceName;

    /** @param detail what happened and what to do about it. The message begins with the interface's name */
    public FramePortException(Reason reason, String interfaceName, String detail, @Nullable Throwable cause) {
        super(interfaceName + ": " + detail, cause);
        this.reason = reason;
        this.interfaceName = interfaceName;
    }

    public Reason reason() {
        return reason;
    }

    public String interfaceName() {
        return interfaceName;
    }
}
