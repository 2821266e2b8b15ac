/**
 * Raft RPCs on the cluster's TCP port, with the grpc-java and Netty that Ratis bundles.
 * {@link dev.quorumvip.agent.raft.transport.PeerClient} makes calls and {@link dev.quorumvip.agent.raft.transport.PeerServer}
 * answers them. This package treats messages as opaque bytes. {@code InboundConnections} enforces the limits, and
 * {@link dev.quorumvip.agent.raft.transport.PortSecurity} decides between TLS and plaintext.
 */
@NullMarked
package dev.quorumvip.agent.raft.transport;

import org.jspecify.annotations.NullMarked;
