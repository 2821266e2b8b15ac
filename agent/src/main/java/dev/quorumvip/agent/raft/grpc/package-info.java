/**
 * Calls between agents by gRPC: as much of it, and of HTTP/2 below it, as peers of Raft need.
 *
 * <p>The first release speaks it with gRPC's own library and Netty. Here it takes a tenth of their classes, and with them of an
 * agent's memory.
 *
 * <p>{@link GrpcClient} calls one peer, and {@link GrpcServer} answers. Both use {@link Http2Connection}, on which each
 * {@link GrpcCall} is a stream.
 */
@NullMarked
package dev.quorumvip.agent.raft.grpc;

import org.jspecify.annotations.NullMarked;
