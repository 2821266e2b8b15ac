package dev.quorumvip.agent.raft.grpc;

/**
 * What can be called.
 *
 * @param path {@code /<package>.<service>/<method>}
 * @param streams whether its requests are a stream: then the answer to one may come before the stream of them ends, and in the
 *     first release only then
 */
public record GrpcMethod(String path, boolean streams) {}
