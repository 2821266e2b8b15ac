/**
 * Announces VIPs to other machines, and reads what those machines say about IP addresses.
 *
 * <p>{@link dev.quorumvip.agent.serving.layer2.NeighbourPacket} builds and parses the frames, ARP for IPv4 and neighbour
 * discovery for IPv6. {@link dev.quorumvip.agent.serving.layer2.NeighbourMessage} tells what a frame means. {@link
 * dev.quorumvip.agent.model.definition.AnnouncementSchedule} tells when the next announcement is due. The package does no
 * I/O and reads no clock: {@link dev.quorumvip.agent.serving.layer2.FramePorts}, which sends and receives frames, is
 * implemented in {@code frames}.
 */
@NullMarked
package dev.quorumvip.agent.serving.layer2;

import org.jspecify.annotations.NullMarked;
