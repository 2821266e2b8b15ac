package dev.quorumvip.agent.raft.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftClientProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** With gRPC's own library on the other side, which the first release uses. */
@Timeout(60)
class GrpcLibraryTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final GrpcMethod VOTE = new GrpcMethod("/ratis.grpc.RaftServerProtocolService/requestVote", false);
    private static final GrpcMethod ASK = new GrpcMethod("/ratis.grpc.RaftClientProtocolService/unordered", true);

    private final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free());

    private static RaftClientRequestProto request(int bytes) {
        return RaftClientRequestProto.newBuilder()
                .setMessage(org.apache.ratis.proto.RaftProtos.ClientMessageEntryProto.newBuilder()
                        .setContent(ByteString.copyFrom(new byte[bytes])))
                .build();
    }

    private static RaftClientReplyProto answer(RaftClientRequestProto request) {
        return RaftClientReplyProto.newBuilder()
                .setMessage(request.getMessage())
                .build();
    }

    @Test
    void answersItsClients() throws Exception {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress(address).usePlaintext().build();
        try (GrpcServer server = new GrpcServer(
                address,
                Optional.empty(),
                Map.of(
                        VOTE.path(),
                        q -> {
                            throw new IOException("not ready");
                        },
                        ASK.path(),
                        q -> answer(RaftClientRequestProto.parseFrom(q)).toByteArray()))) {
            server.start();
            List<Integer> answers = new ArrayList<>();
            CompletableFuture<Void> end = new CompletableFuture<>();
            StreamObserver<RaftClientRequestProto> requests = RaftClientProtocolServiceGrpc.newStub(channel)
                    .unordered(new StreamObserver<>() {
                        @Override
                        public void onNext(RaftClientReplyProto answer) {
                            answers.add(answer.getMessage().getContent().size());
                        }

                        @Override
                        public void onError(Throwable failure) {
                            end.completeExceptionally(failure);
                        }

                        @Override
                        public void onCompleted() {
                            end.complete(null);
                        }
                    });

            for (int bytes : new int[] {0, 1_000_000, 3, 1_000_000, 1_000_000, 1_000_000, 5}) {
                requests.onNext(request(bytes));
            }
            requests.onCompleted();

            end.get(LONG.toSeconds(), TimeUnit.SECONDS);
            assertThat(answers).containsExactly(0, 1_000_000, 3, 1_000_000, 1_000_000, 1_000_000, 5);
            assertThatThrownBy(() -> RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                            .requestVote(RequestVoteRequestProto.getDefaultInstance()))
                    .isInstanceOfSatisfying(StatusRuntimeException.class, e -> {
                        assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.INTERNAL);
                        assertThat(e.getStatus().getDescription()).isEqualTo("not ready");
                    });
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void callsItsServers() throws Exception {
        Server server = NettyServerBuilder.forAddress(address)
                .addService(new RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase() {
                    @Override
                    public void requestVote(
                            RequestVoteRequestProto request, StreamObserver<RequestVoteReplyProto> answers) {
                        if (request.getPreVote()) {
                            answers.onError(
                                    Status.INTERNAL.withDescription("ä: 100 %").asRuntimeException());
                        } else {
                            answers.onNext(RequestVoteReplyProto.newBuilder()
                                    .setTerm(7)
                                    .build());
                            answers.onCompleted();
                        }
                    }
                })
                .addService(new RaftClientProtocolServiceGrpc.RaftClientProtocolServiceImplBase() {
                    @Override
                    public StreamObserver<RaftClientRequestProto> unordered(
                            StreamObserver<RaftClientReplyProto> answers) {
                        return new StreamObserver<>() {
                            @Override
                            public void onNext(RaftClientRequestProto request) {
                                answers.onNext(answer(request));
                            }

                            @Override
                            public void onError(Throwable failure) {
                                answers.onCompleted();
                            }

                            @Override
                            public void onCompleted() {
                                answers.onCompleted();
                            }
                        };
                    }
                })
                .build()
                .start();
        try (GrpcClient client = new GrpcClient(address, Optional.empty(), Socket::new)) {
            byte[] vote = client.call(VOTE, new byte[0], LONG);
            assertThat(RequestVoteReplyProto.parseFrom(vote).getTerm()).isEqualTo(7);
            for (int bytes : new int[] {0, 1_000_000, 3, 1_000_000, 1_000_000, 1_000_000, 5}) {
                byte[] answer = client.call(ASK, request(bytes).toByteArray(), LONG);
                assertThat(RaftClientReplyProto.parseFrom(answer)
                                .getMessage()
                                .getContent()
                                .size())
                        .isEqualTo(bytes);
            }
            byte[] refused = RequestVoteRequestProto.newBuilder()
                    .setPreVote(true)
                    .build()
                    .toByteArray();
            assertThatThrownBy(() -> client.call(VOTE, refused, LONG))
                    .isInstanceOf(CallFailedException.class)
                    .hasMessageContaining("100 ");
            assertThatThrownBy(() -> client.call(new GrpcMethod("/ratis.grpc/none", false), refused, LONG))
                    .isInstanceOf(CallFailedException.class)
                    .hasMessageContaining("not found");
        } finally {
            server.shutdownNow();
        }
    }
}
