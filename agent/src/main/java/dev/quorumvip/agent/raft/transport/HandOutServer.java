package dev.quorumvip.agent.raft.transport;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import dev.quorumvip.agent.model.json.WrongJsonException;
import dev.quorumvip.agent.runtime.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFutureListener;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.SimpleChannelInboundHandler;
import org.apache.ratis.thirdparty.io.netty.handler.codec.ByteToMessageDecoder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The member's side of a {@link HandOut}, for one connection. It stands in front of gRPC, and passes no bytes on. */
public final class HandOutServer extends ByteToMessageDecoder {

    private static final Logger LOG = LoggerFactory.getLogger(HandOutServer.class);

    /** What a member has to hand out. Any thread may call it. */
    public interface Source {

        /** The newest secret. Tokens of a former one are not valid. */
        Optional<byte[]> secret();

        /** The member's certificate, key and CAs as PEM; empty unless it belongs to a control plane. */
        List<String> certificate() throws IOException;

        InstantSource wallClock();

        /** Decides whether a node gets the secret without a token. */
        CompletableFuture<SecretAnswer> answer(NodeId node, ClusterAddress address);
    }

    private final Source source;
    private final InetAddress peer;
    private final Runnable requested;
    private boolean opened;

    /** @param requested runs on Netty's thread when the handshake is over and the request has arrived */
    HandOutServer(Source source, InetAddress peer, Runnable requested) {
        this.source = source;
        this.peer = peer;
        this.requested = requested;
    }

    /** The bytes after the opening wait in this decoder until it is replaced. */
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (opened || in.readableBytes() < HandOut.OPENING_BYTES) {
            return;
        }
        opened = true;
        JoinToken.Terms terms = HandOut.readOpening(in);
        PortSecurity.HANDSHAKES.execute(() -> {
            if (!context.channel().isActive()) {
                return;
            }
            Optional<byte[]> secret = source.secret().filter(_ -> !terms.equals(JoinToken.NONE.terms()));
            JoinToken token = secret.map(bytes -> JoinToken.of(bytes, terms)).orElse(JoinToken.NONE);
            List<ChannelHandler> handlers = HandOut.handlers(token, false, PortSecurity.HANDSHAKES);
            Netty.LOOP.execute(() -> {
                if (context.channel().isActive()) {
                    context.pipeline().addAfter(context.name(), null, new Exchange(token));
                    handlers.reversed().forEach(handler -> context.pipeline().addAfter(context.name(), null, handler));
                    context.pipeline().remove(this);
                }
            });
        });
    }

    private final class Exchange extends SimpleChannelInboundHandler<ByteBuf> {
        private final JoinToken token;
        private boolean asked;

        Exchange(JoinToken token) {
            this.token = token;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf message) throws WrongJsonException {
            if (asked) {
                return;
            }
            asked = true;
            HandOut.Request request = HandOut.decode(message, HandOut.Request.class);
            CompletableFuture<HandOut.Reply> reply = token.equals(JoinToken.NONE)
                    ? source.answer(new NodeId(request.node()), new ClusterAddress(peer, request.port()))
                            .thenApply(this::withoutToken)
                    : CompletableFuture.supplyAsync(this::forToken, Threads.task("hand-out")::start);
            requested.run();
            var _ = reply.exceptionally(_ -> HandOut.Reply.of(SecretAnswer.NOT_YET))
                    .thenAccept(done -> {
                        var _ = context.writeAndFlush(HandOut.encode(done)).addListener(ChannelFutureListener.CLOSE);
                    });
        }

        private HandOut.Reply withoutToken(SecretAnswer answer) {
            return answer == SecretAnswer.GRANTED
                    ? HandOut.Reply.granted(source.secret().orElseThrow(), List.of())
                    : HandOut.Reply.of(answer);
        }

        private HandOut.Reply forToken() {
            Optional<byte[]> secret = source.secret().filter(token::isFor);
            if (secret.isEmpty()) {
                return HandOut.Reply.of(SecretAnswer.TOKEN_INVALID);
            }
            if (!source.wallClock().instant().isBefore(token.expires())) {
                return HandOut.Reply.of(SecretAnswer.TOKEN_EXPIRED);
            }
            try {
                List<String> certificate = token.terms().withCertificate() ? source.certificate() : List.of();
                LOG.atInfo()
                        .addKeyValue("address", peer.getHostAddress())
                        .log("handing out the cluster secret for a token");
                return HandOut.Reply.granted(secret.get(), certificate);
            } catch (IOException e) {
                LOG.atWarn().addKeyValue("reason", e.getMessage()).log("cannot read the certificate for a witness");
                return HandOut.Reply.of(SecretAnswer.NOT_YET);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            LOG.atDebug()
                    .addKeyValue("address", peer.getHostAddress())
                    .addKeyValue("reason", failure.getMessage())
                    .log("a request for the cluster secret failed");
            var _ = context.close();
        }
    }
}
