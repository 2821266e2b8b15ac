package dev.quorumvip.agent.raft;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** Makes Ratis use {@link RaftRpc}. */
public final class RaftTransport implements RpcType {
    private static final String CONFIG = "quorumvip.config";

    /** Called by Ratis, which knows this class by its name. */
    public RaftTransport() {}

    /** What a peer needs to know of this node. */
    static Parameters parameters(RatisConfig config) {
        Parameters parameters = new Parameters();
        parameters.put(CONFIG, config, RatisConfig.class);
        return parameters;
    }

    @Override
    public String name() {
        return getClass().getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Factory(this, parameters.get(CONFIG, RatisConfig.class));
    }

    private record Factory(RpcType type, RatisConfig config) implements ServerFactory {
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
            return new RaftRpc(type, server, config);
        }
    }
}
