package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.raft.grpc.SocketSource;
import dev.quorumvip.tls.TlsIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** Has Ratis use {@link RaftRpc}. */
public final class RaftTransport implements RpcType {
    private static final String GROUP = "quorumvip.group";
    private static final String ADDRESS = "quorumvip.address";
    private static final String IDENTITY = "quorumvip.identity";
    private static final String SOCKETS = "quorumvip.sockets";

    /** Called by Ratis, which knows this class by its name. */
    public RaftTransport() {}

    /** What a peer needs to know of this node. */
    static Parameters parameters(RatisConfig config) {
        Parameters parameters = new Parameters();
        parameters.put(GROUP, LocalPeer.groupOf(config), RaftGroupId.class);
        parameters.put(ADDRESS, config.address(), ClusterAddress.class);
        config.tls().ifPresent(identity -> parameters.put(IDENTITY, identity, TlsIdentity.class));
        parameters.put(SOCKETS, config.sockets(), SocketSource.class);
        return parameters;
    }

    @Override
    public String name() {
        return getClass().getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Factory(
                this,
                parameters.get(GROUP, RaftGroupId.class),
                parameters.get(ADDRESS, ClusterAddress.class),
                Optional.ofNullable(parameters.get(IDENTITY, TlsIdentity.class)),
                parameters.get(SOCKETS, SocketSource.class));
    }

    private record Factory(
            RpcType type,
            RaftGroupId group,
            ClusterAddress address,
            Optional<TlsIdentity> identity,
            SocketSource sockets)
            implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return type;
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
            return new EntrySender(server, leader, follower);
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            try {
                return new RaftRpc(type, server, group, address, identity, sockets);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
