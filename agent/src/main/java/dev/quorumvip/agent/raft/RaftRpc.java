package dev.quorumvip.agent.raft;

import static dev.quorumvip.agent.raft.transport.PeerMethod.APPEND_ENTRIES;
import static dev.quorumvip.agent.raft.transport.PeerMethod.ASK_LEADER;
import static dev.quorumvip.agent.raft.transport.PeerMethod.INSTALL_SNAPSHOT;
import static dev.quorumvip.agent.raft.transport.PeerMethod.REQUEST_VOTE;
import static dev.quorumvip.agent.raft.transport.PeerMethod.START_ELECTION;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.raft.transport.PeerClient;
import dev.quorumvip.agent.raft.transport.PeerClient.SocketSource;
import dev.quorumvip.agent.raft.transport.PeerMethod;
import dev.quorumvip.agent.raft.transport.PeerServer;
import dev.quorumvip.agent.raft.transport.PortSecurity;
import dev.quorumvip.agent.raft.workaround.DurableVote;
import dev.quorumvip.agent.raft.workaround.PeerReplies;
import dev.quorumvip.agent.raft.workaround.VoteRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.apache.ratis.util.ProtoUtils;

/** How Raft's peers call each other: by gRPC. {@link RaftService} answers the calls. */
final class RaftRpc implements RaftServerRpc {
    /** An election on fast disks takes less. */
    private static final Duration VOTE = Duration.ofSeconds(3);

    /**
     * A peer writes to its disk before it answers, and a new one may be slow at first. If a connection has broken without an
     * error, {@link SilentPeers} notices it sooner.
     */
    private static final Duration ANSWER = Duration.ofSeconds(10);

    private final RpcType type;
    private final RaftServer raft;
    private final InetSocketAddress address;
    private final PortSecurity security;
    private final SocketSource sockets;
    private final DurableVote ownVote;
    private final SlowestDisk disks;
    private final RaftService service;
    private final PeerServer server;
    private final HeartbeatPace pace = new HeartbeatPace();
    private final Map<RaftPeerId, Link> links = new ConcurrentHashMap<>();

    /** The way to another peer. */
    private record Link(PeerClient client, Semaphore reconnected) {
        void reconnect() {
            client.reconnect();
            reconnected.release();
        }
    }

    RaftRpc(RpcType type, RaftServer raft, RatisConfig config) {
        this.type = type;
        this.raft = raft;
        this.address = config.address().toSocketAddress();
        this.security = config.security();
        this.sockets = config.sockets();
        this.ownVote = new DurableVote(raft, LocalPeer.groupOf(config), config.disk());
        this.disks = new SlowestDisk(config.disk(), System::nanoTime);
        this.service = new RaftService(raft, ownVote, disks, this::ask);
        this.server = new PeerServer(this.address, security, service.answers());
    }

    HeartbeatPace pace() {
        return pace;
    }

    SlowestDisk disks() {
        return disks;
    }

    RaftService service() {
        return service;
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    @Override
    public void start() throws IOException {
        server.start();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return address;
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        peers.forEach(this::link);
    }

    private Link link(RaftPeer peer) {
        return links.computeIfAbsent(peer.getId(), id -> {
            ClusterAddress to = ClusterAddress.parse(peer.getAddress());
            return new Link(new PeerClient(to.toSocketAddress(), security, sockets), new Semaphore(0));
        });
    }

    /** @param to has the peer's id */
    private <R extends Message> R call(
            RaftRpcRequestProto to, PeerMethod method, Message request, Duration limit, Parser<R> replies)
            throws IOException {
        RaftPeerId id = RaftPeerId.valueOf(to.getReplyId());
        Link link = links.get(id);
        if (link == null) {
            throw new IOException("peer " + id + " is not known");
        }
        byte[] reply =
                link.client.call(method, disks.withReport(request), disks.extend(limit, SlowestDisk.REQUEST_SYNCS));
        return disks.heard(to.getReplyId(), replies.parseFrom(reply));
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        RaftRpcRequestProto to = request.getServerRequest();
        DivisionInfo self =
                raft.getDivision(ProtoUtils.toRaftGroupId(to.getRaftGroupId())).getInfo();
        // A candidate counts its own vote too, so it syncs that vote while the other peer writes.
        Future<?> synced = request.getPreVote() ? CompletableFuture.completedFuture(true) : ownVote.startSync();
        return VoteRequest.whileCandidate(self::isCandidate, () -> {
            RequestVoteReplyProto vote = call(to, REQUEST_VOTE, request, VOTE, RequestVoteReplyProto.parser());
            synced.get();
            return vote;
        });
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return call(request.getServerRequest(), START_ELECTION, request, VOTE, StartLeaderElectionReplyProto.parser());
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        return call(request.getServerRequest(), APPEND_ENTRIES, request, ANSWER, AppendEntriesReplyProto.parser());
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        return call(request.getServerRequest(), INSTALL_SNAPSHOT, request, ANSWER, InstallSnapshotReplyProto.parser());
    }

    /** Sends a request for the leader to a peer. */
    RaftClientReply ask(RaftPeer peer, RaftClientRequest request) throws IOException {
        byte[] reply = link(peer)
                .client
                .call(
                        ASK_LEADER,
                        ClientProtoUtils.toRaftClientRequestProto(request).toByteArray(),
                        Duration.ofMillis(request.getTimeoutMs()));
        return PeerReplies.read(disks.heard(peer.getId().toByteString(), RaftClientReplyProto.parseFrom(reply)));
    }

    /** Ratis calls it for its own log appender only. */
    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {}

    /** Waits before a peer that did not answer is called again. {@link #reconnect} ends the wait. */
    void awaitReturn(RaftPeerId peer, Duration pause) throws InterruptedException {
        Link link = links.get(peer);
        if (link != null && link.reconnected.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS)) {
            link.reconnected.drainPermits();
        }
    }

    /** Connects to these peers before there is a call for them. */
    void keepConnected(Collection<RaftPeer> peers) {
        peers.stream()
                .filter(peer -> !peer.getId().equals(raft.getId()))
                .forEach(peer -> link(peer).client.keepConnected());
    }

    /** Makes a new connection to a peer. What was asked on the old one fails, and is asked again. */
    void reconnect(RaftPeerId peer) {
        Link link = links.get(peer);
        if (link != null) {
            link.reconnect();
        }
    }

    @Override
    public void close() {
        server.close();
        links.values().forEach(link -> link.client.close());
    }
}
