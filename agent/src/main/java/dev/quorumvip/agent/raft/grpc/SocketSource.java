package dev.quorumvip.agent.raft.grpc;

import java.io.IOException;
import java.net.Socket;

/** Makes the sockets of a {@link GrpcClient}. */
@FunctionalInterface
public interface SocketSource {
    /** A new socket that is not connected yet. */
    Socket open() throws IOException;
}
