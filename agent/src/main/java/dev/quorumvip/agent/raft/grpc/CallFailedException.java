package dev.quorumvip.agent.raft.grpc;

import java.io.IOException;

/** The peer has answered that it cannot do what it was asked for. The connection to it is well. */
public final class CallFailedException extends IOException {
    private static final long serialVersionUID = 1;

    CallFailedException(String message) {
        super(message);
    }
}
