package dev.quorumvip.agent.raft.transport;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;

/** The calls between agents. They are those of Ratis' {@code Grpc.proto}, which all releases speak. */
public enum PeerMethod {
    REQUEST_VOTE("RaftServerProtocolService/requestVote", MethodType.UNARY),
    START_ELECTION("RaftServerProtocolService/startLeaderElection", MethodType.UNARY),
    APPEND_ENTRIES("RaftServerProtocolService/appendEntries", MethodType.BIDI_STREAMING),
    INSTALL_SNAPSHOT("RaftServerProtocolService/installSnapshot", MethodType.BIDI_STREAMING),
    ASK_LEADER("RaftClientProtocolService/unordered", MethodType.BIDI_STREAMING);

    private final String name;
    private final MethodType type;

    PeerMethod(String name, MethodType type) {
        this.name = "ratis.grpc." + name;
        this.type = type;
    }

    MethodDescriptor<byte[], byte[]> descriptor() {
        Bytes bytes = new Bytes();
        return MethodDescriptor.newBuilder(bytes, bytes)
                .setFullMethodName(name)
                .setType(type)
                .build();
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            try {
                return message.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
