/** Layer 2 advertisement: announcements by ARP and neighbour discovery, and the detection of address conflicts. */
@NullMarked
package dev.quorumvip.agent.serving.layer2;

import org.jspecify.annotations.NullMarked;
