package dev.quorumvip.agent.raft.workaround;

import java.io.IOException;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.exceptions.AlreadyClosedException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.RaftException;
import org.apache.ratis.protocol.exceptions.ReadException;
import org.apache.ratis.protocol.exceptions.ReadIndexException;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.util.ProtoUtils;

/**
 * Reads a peer's reply without Java deserialization. For most errors, Ratis 3.3.0 passes the peer's bytes to an
 * unfiltered {@code ObjectInputStream}, and instantiates a class that the peer names. Only the error's text is used here.
 */
public final class PeerReplies {
    private PeerReplies() {}

    /** @throws IOException for an error with which agents do not answer */
    public static RaftClientReply read(RaftClientReplyProto reply) throws IOException {
        return switch (reply.getExceptionDetailsCase()) {
            // These have no Java objects in them.
            case EXCEPTIONDETAILS_NOT_SET, NOTLEADEREXCEPTION, LEADERNOTREADYEXCEPTION ->
                ClientProtoUtils.toRaftClientReply(reply);
            case STATEMACHINEEXCEPTION ->
                failed(
                        reply,
                        new StateMachineException(
                                reply.getStateMachineException().getErrorMsg()));
            case ALREADYCLOSEDEXCEPTION ->
                failed(
                        reply,
                        new AlreadyClosedException(
                                reply.getAlreadyClosedException().getErrorMsg()));
            case LEADERSTEPPINGDOWNEXCEPTION ->
                failed(
                        reply,
                        new LeaderSteppingDownException(
                                reply.getLeaderSteppingDownException().getErrorMessage()));
            case READEXCEPTION ->
                failed(reply, new ReadException(reply.getReadException().getErrorMessage()));
            case READINDEXEXCEPTION ->
                failed(
                        reply,
                        new ReadIndexException(reply.getReadIndexException().getErrorMessage()));
            default -> throw new IOException("unexpected error from a peer: " + reply.getExceptionDetailsCase());
        };
    }

    private static RaftClientReply failed(RaftClientReplyProto reply, RaftException error) {
        RaftRpcReplyProto header = reply.getRpcReply();
        RaftGroupMemberId sender = ProtoUtils.toRaftGroupMemberId(header.getReplyId(), header.getRaftGroupId());
        return RaftClientReply.newBuilder()
                .setClientId(ClientId.valueOf(header.getRequestorId()))
                .setServerId(sender)
                .setCallId(header.getCallId())
                .setException(error)
                .build();
    }
}
