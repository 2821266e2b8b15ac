/**
 * Encrypted UDP datagrams between agents. A datagram may be lost, duplicated or delayed, but cannot be forged, changed or
 * replayed.
 *
 * <p>{@link UdpDatagramPort} sends and receives. {@link Sealer} and {@link Opener} encrypt and decrypt messages, with the keys
 * that {@link DatagramKeys} derives from the cluster's secret.
 */
@NullMarked
package dev.quorumvip.agent.net.datagram;

import org.jspecify.annotations.NullMarked;
