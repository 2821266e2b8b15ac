/**
 * Announces VIPs to other machines, and parses their ARP and neighbour discovery messages.
 *
 * <p>{@link dev.quorumvip.agent.serving.layer2.announcement.NeighbourPacket} builds and parses the frames, ARP for IPv4 and
 * neighbour discovery for IPv6. {@link dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage} interprets a frame.
 * {@link dev.quorumvip.agent.model.definition.AnnouncementSchedule} determines when the next announcement is due. The package
 * does no I/O and reads no clock: {@link dev.quorumvip.agent.serving.layer2.announcement.FramePorts}, which sends and receives
 * frames, is implemented in {@code frames}.
 */
@NullMarked
package dev.quorumvip.agent.serving.layer2.announcement;

import org.jspecify.annotations.NullMarked;
