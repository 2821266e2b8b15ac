package dev.quorumvip.agent.raft.transport;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import dev.quorumvip.agent.model.json.StrictJson;
import dev.quorumvip.agent.model.json.WrongJsonException;
import dev.quorumvip.tls.SecretIdentity;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufUtil;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import org.apache.ratis.thirdparty.io.netty.handler.codec.LengthFieldPrepender;

/**
 * The protocol that hands the cluster secret to another machine, on the cluster's TCP port.
 *
 * <p>The client sends {@link #FIRST_BYTE} and its token's {@linkplain JoinToken.Terms terms} in clear. Both sides then speak mutual
 * TLS 1.3 with the token's key in place of the secret, as Raft does. One request and one reply follow, as JSON after a length.
 */
public final class HandOut {

    /** Neither TLS nor HTTP/2 begins with it. */
    static final byte FIRST_BYTE = 'Q';

    static final int OPENING_BYTES = 1 + Long.BYTES + 1;

    /** For the whole exchange, which may include a commit on slow disks. */
    static final Duration LIMIT = Duration.ofSeconds(20);

    /** Room for a secret, a certificate chain and a bundle of CAs. */
    private static final int MESSAGE_BYTES_MAX = 256 << 10;

    private static final StrictJson JSON = new StrictJson();

    private HandOut() {}

    /**
     * Who asks. The member takes the IP address from the connection.
     *
     * @param node the {@link NodeId}; 0 for a command, which needs a token
     * @param port the node's cluster port
     */
    public record Request(long node, int port) {}

    /**
     * @param secretBase64 present if the answer is {@link SecretAnswer#GRANTED}
     * @param certificate the member's certificate, key and CAs as PEM, if the token allows that; otherwise empty
     */
    public record Reply(SecretAnswer answer, Optional<String> secretBase64, List<String> certificate) {

        public Reply {
            certificate = List.copyOf(certificate);
        }

        public static Reply of(SecretAnswer answer) {
            return new Reply(answer, Optional.empty(), List.of());
        }

        public static Reply granted(byte[] secret, List<String> certificate) {
            return new Reply(
                    SecretAnswer.GRANTED, Optional.of(Base64.getEncoder().encodeToString(secret)), certificate);
        }

        public Optional<byte[]> secret() {
            return secretBase64.map(Base64.getDecoder()::decode);
        }

        /** The answer only. */
        @Override
        public String toString() {
            return answer.name();
        }
    }

    static ByteBuf opening(JoinToken.Terms terms) {
        return Unpooled.buffer(OPENING_BYTES)
                .writeByte(FIRST_BYTE)
                .writeLong(terms.expiresEpochSecond())
                .writeBoolean(terms.withCertificate());
    }

    static JoinToken.Terms readOpening(ByteBuf in) {
        return new JoinToken.Terms(in.skipBytes(1).readLong(), in.readBoolean());
    }

    /** The handlers that follow the opening. Deriving their keys takes milliseconds, so do not call it on Raft's thread. */
    static List<ChannelHandler> handlers(JoinToken token, boolean client, Executor handshakes) {
        SecretIdentity keys = new SecretIdentity(token.key());
        return List.of(
                PortSecurity.handler(client ? keys.clientEngine() : keys.serverEngine(), client, handshakes),
                new LengthFieldBasedFrameDecoder(MESSAGE_BYTES_MAX, 0, Integer.BYTES, 0, Integer.BYTES),
                new LengthFieldPrepender(Integer.BYTES));
    }

    static ByteBuf encode(Record message) {
        return Unpooled.wrappedBuffer(JSON.write(message));
    }

    static <T> T decode(ByteBuf message, Class<T> type) throws WrongJsonException {
        return JSON.read(JSON.parse(ByteBufUtil.getBytes(message)), type);
    }
}
