package dev.quorumvip.agent.raft.grpc;

import java.io.IOException;

/** The other side does not speak HTTP/2 as agents do. The connection cannot go on. */
final class Http2Exception extends IOException {
    private static final long serialVersionUID = 1;

    Http2Exception(String message) {
        super(message);
    }

    Http2Exception(String message, Throwable cause) {
        super(message, cause);
    }
}
