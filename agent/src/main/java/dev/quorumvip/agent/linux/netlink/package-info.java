/**
 * Addresses, links and routes over rtnetlink(7). {@link RtnlAddressTable} changes addresses, {@link RtnlRouteTable} changes
 * routes, {@link RtnlLinkTable} lists interfaces, and {@link RtnlNetworkEvents} reports changes. Kernel errors are thrown as a
 * {@link NetlinkException} with the errno.
 */
@NullMarked
package dev.quorumvip.agent.linux.netlink;

import org.jspecify.annotations.NullMarked;
