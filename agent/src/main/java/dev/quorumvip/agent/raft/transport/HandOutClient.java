package dev.quorumvip.agent.raft.transport;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import dev.quorumvip.agent.model.json.WrongJsonException;
import dev.quorumvip.log.RootCause;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.apache.ratis.thirdparty.io.netty.bootstrap.Bootstrap;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFuture;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.ConnectTimeoutException;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoop;
import org.apache.ratis.thirdparty.io.netty.channel.SimpleChannelInboundHandler;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioSocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandshakeTimeoutException;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.ImmediateExecutor;

/** The asking side of a {@link HandOut}, for one connection. */
public final class HandOutClient extends SimpleChannelInboundHandler<ByteBuf> {

    /** A founding waits this long for an initial peer that is switched off. */
    private static final Duration CONNECT = Duration.ofSeconds(1);

    /**
     * It also computes the handshakes, for which Raft's thread must not wait. With a third thread, Netty would drop a member's last
     * bytes if the connection ends while that thread works.
     */
    private static final EventLoop LOOP = Netty.loop("hand-out");

    private final JoinToken token;
    private final CompletableFuture<HandOut.Reply> reply = new CompletableFuture<>();

    private HandOutClient(JoinToken token) {
        this.token = token;
    }

    /**
     * Asks a member for the secret. The result never fails, and comes within a bounded time. The first call loads Netty, so do not
     * make it on the agent's loop.
     *
     * @param source this machine's cluster address, by which the member knows an initial peer
     */
    public static CompletableFuture<HandOut.Reply> ask(
            InetAddress source, ClusterAddress member, JoinToken token, HandOut.Request request) {
        HandOutClient client = new HandOutClient(token);
        ChannelFuture connected = new Bootstrap()
                .group(LOOP)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.ALLOCATOR, Netty.allocator())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) CONNECT.toMillis())
                .handler(client)
                .connect(member.toSocketAddress(), new InetSocketAddress(source, 0));
        var _ = connected.addListener(done -> {
            if (done.isSuccess()) {
                client.begin(connected.channel(), request);
            } else {
                client.failed(done.cause());
            }
        });
        return client.reply
                .completeOnTimeout(
                        HandOut.Reply.of(SecretAnswer.NO_ANSWER), HandOut.LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((_, _) -> {
                    var _ = connected.channel().close();
                });
    }

    private void begin(Channel channel, HandOut.Request request) {
        var _ = channel.writeAndFlush(HandOut.opening(token.terms()));
        channel.pipeline()
                .addFirst(HandOut.handlers(token, true, ImmediateExecutor.INSTANCE)
                        .toArray(ChannelHandler[]::new));
        var _ = channel.writeAndFlush(HandOut.encode(request));
    }

    /** Whoever has seen the token could play the member, but could not know the secret that the token was derived from. */
    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf message) throws WrongJsonException {
        HandOut.Reply answer = HandOut.decode(message, HandOut.Reply.class);
        if (answer.secret().isPresent() != (answer.answer() == SecretAnswer.GRANTED)) {
            throw new WrongJsonException("the secret does not fit the answer");
        }
        boolean authentic =
                token.equals(JoinToken.NONE) || answer.secret().stream().allMatch(token::isFor);
        reply.complete(authentic ? answer : HandOut.Reply.of(SecretAnswer.TOKEN_INVALID));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        failed(failure);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        reply.complete(HandOut.Reply.of(SecretAnswer.NO_ANSWER));
    }

    private void failed(Throwable failure) {
        boolean refused = failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
        boolean rejected = RootCause.chain(failure)
                .anyMatch(cause ->
                        cause instanceof SSLHandshakeException && !(cause instanceof SslHandshakeTimeoutException));
        reply.complete(HandOut.Reply.of(
                refused ? SecretAnswer.NO_MEMBER : rejected ? SecretAnswer.TOKEN_INVALID : SecretAnswer.NO_ANSWER));
    }
}
