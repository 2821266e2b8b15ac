/**
 * The interfaces to this machine's addresses, links and routes. {@link dev.quorumvip.agent.serving.address.AddressTable} adds
 * and removes addresses, and {@link dev.quorumvip.agent.serving.address.LinkTable} lists network interfaces. They are
 * implemented in {@code netlink}.
 */
@NullMarked
package dev.quorumvip.agent.serving.address;

import org.jspecify.annotations.NullMarked;
