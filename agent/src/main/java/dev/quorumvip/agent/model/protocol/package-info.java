/**
 * The messages that agents send each other in datagrams, and their wire format. The package {@code datagram} encrypts and sends
 * them.
 */
@NullMarked
package dev.quorumvip.agent.model.protocol;

import org.jspecify.annotations.NullMarked;
