package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.raft.workaround.RatisPatches;
import dev.quorumvip.agent.runtime.log.Consensus.Leadership;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** The Raft peer in this process: Ratis' server with the one group it serves. */
record LocalPeer(RaftServer server, RaftServer.Division division) implements AutoCloseable {
    static RaftGroupId groupOf(RatisConfig config) {
        return RaftGroupId.valueOf(config.clusterId());
    }

    /**
     * Starts the peer.
     *
     * @param founding whether it founds a new group alone; otherwise it continues with its log, or waits to be added
     */
    static LocalPeer start(RatisConfig config, Path storage, boolean founding, StateMachine machine, RaftWrites writes)
            throws ConsensusFailure {
        requireFree(config);
        // Ratis would end the whole process on an internal error. This leaves that to the agent's own fault handling.
        ExitUtils.disableSystemExit();
        ExitUtils.clear();
        RaftGroupId groupId = groupOf(config);
        List<RaftPeer> peers = founding
                ? List.of(RaftPeers.peer(config.self(), new RaftMember(config.address(), config.incarnation())))
                : List.of();
        RaftProperties properties = RatisSettings.properties(config, storage.toFile());
        RaftServer server = null;
        try {
            server = RaftServer.newBuilder()
                    .setServerId(RaftPeers.id(config.self(), config.incarnation()))
                    .setGroup(RaftGroup.valueOf(groupId, peers))
                    .setProperties(properties)
                    .setParameters(RaftTransport.parameters(config))
                    .setOption(RaftStorage.StartupOption.RECOVER)
                    .setStateMachine(machine)
                    .build();
            RaftServer.Division division = server.getDivision(groupId);
            RatisPatches.writeFilesBy(division, writes::replace);
            RaftRpc rpc = (RaftRpc) server.getServerRpc();
            rpc.service().use(RatisPatches.electionRights(division));
            RatisPatches.useTimeouts(
                    division, new ElectionTimeouts(division.properties(), division.getInfo(), rpc.disks()));
            server.start();
            RatisPatches.watchLogWrites(division, writes::awaitRoom, config.disk());
            RatisPatches.keepApplySignals(division);
            return new LocalPeer(server, division);
        } catch (ConsensusFailure e) {
            closeQuietly(server, e);
            throw e;
        } catch (IOException | RuntimeException e) {
            closeQuietly(server, e);
            throw StartFailure.of(e, storage);
        }
    }

    private static void closeQuietly(@Nullable RaftServer server, Exception reason) {
        if (server != null) {
            try {
                server.close();
            } catch (IOException | RuntimeException e) {
                reason.addSuppressed(e);
            }
        }
    }

    private static void requireFree(RatisConfig config) throws ConsensusFailure {
        InetAddress ip = config.address().ip();
        try (ServerSocket probe = new ServerSocket(config.address().port(), 1, ip)) {
            probe.setReuseAddress(true);
        } catch (IOException e) {
            throw new ConsensusFailure(
                    "cannot listen on TCP " + config.address() + ": " + e.getMessage()
                            + ". Another process has the port, or the address is not on this machine",
                    e);
        }
    }

    RaftPeerId id() {
        return server.getId();
    }

    DivisionInfo info() {
        return division.getInfo();
    }

    Collection<RaftPeer> peers() {
        return division.getRaftConf().getAllPeers();
    }

    /** A node's peer in the group. */
    Optional<RaftPeer> peerOf(NodeId node) {
        return peers().stream()
                .filter(p -> RaftPeers.node(p.getId()).equals(node))
                .findAny();
    }

    boolean isInGroup() {
        return peers().stream().anyMatch(p -> p.getId().equals(id()));
    }

    /**
     * Whether this peer has a configuration, and the newest one does not contain it. That is also true of a peer that is being
     * added, until it receives the joint configuration.
     */
    boolean wasRemoved() {
        Collection<RaftPeer> current = division.getRaftConf().getCurrentPeers();
        return !current.isEmpty() && current.stream().noneMatch(p -> p.getId().equals(id()));
    }

    boolean isAlone() {
        return peers().size() == 1 && isInGroup();
    }

    LifeCycle.State lifeCycle() {
        LifeCycle.State whole = server.getLifeCycleState();
        return whole == LifeCycle.State.RUNNING ? info().getLifeCycleState() : whole;
    }

    Leadership leadership() {
        // A candidate whose election is paused still names its last leader.
        RaftPeerId leader = info().isAlive() && !info().isCandidate() ? info().getLeaderId() : null;
        NodeId node = leader == null ? null : RaftPeers.node(leader);
        return new Leadership(info().isLeader() && info().isLeaderReady(), node, info().getCurrentTerm());
    }

    /** The way to other peers. */
    RaftRpc rpc() {
        return (RaftRpc) server.getServerRpc();
    }

    SlowestDisk disks() {
        return rpc().disks();
    }

    CompletableFuture<RaftClientReply> submit(RaftClientRequest request) {
        try {
            return server.submitClientRequestAsync(request);
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
