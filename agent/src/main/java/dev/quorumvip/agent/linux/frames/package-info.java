/**
 * Sends and captures Ethernet frames with libpcap. This is the only package that uses pcap4j.
 * {@link dev.quorumvip.agent.linux.frames.PcapFramePorts} opens interfaces. The only protocol-specific code is the capture
 * filter, which accepts ARP and IPv6 neighbour solicitations and advertisements.
 */
@NullMarked
package dev.quorumvip.agent.linux.frames;

import org.jspecify.annotations.NullMarked;
