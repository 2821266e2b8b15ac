package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.state.Member;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Shows that an observer and a holder exchange frames of an address's family on a link. Without that, silence about the address
 * means nothing: the two may be in a private VLAN, or on different segments.
 */
sealed interface ControlQuery {
    /** Nothing can show it. */
    record Impossible() implements ControlQuery {}

    /** The presence frames, which are ARP, have shown it. */
    record Answered() implements ControlQuery {}

    /** The holder has to answer for this address of its own. */
    record For(InetAddress address) implements ControlQuery {}

    /** For a link with presence frames. {@code heard} is the holder's MAC address, if its frames arrive there. */
    static ControlQuery besidePresence(InetAddress vip, Optional<MacAddress> heard) {
        return heard.<ControlQuery>map(mac -> vip instanceof Inet4Address ? new Answered() : new For(linkLocal(mac)))
                .orElse(new Impossible());
    }

    /**
     * For any other link.
     *
     * @param onLink whether the VIP is in a subnet of the link. A cloud answers ARP for the holder's own address, and may route
     *     an address outside the subnet to it without ARP
     */
    static ControlQuery of(InetAddress vip, Member holder, BooleanSupplier onLink) {
        InetAddress own = holder.address().ip();
        if (vip instanceof Inet4Address) {
            return own instanceof Inet4Address && onLink.getAsBoolean() ? new For(own) : new Impossible();
        }
        return own instanceof Inet6Address
                ? new For(own)
                : besidePresence(vip, holder.macs().stream().findFirst());
    }

    /** The kernel's default (RFC 4291, appendix A). A holder with another address does not answer, and so is not judged. */
    private static InetAddress linkLocal(MacAddress mac) {
        long bits = mac.bits() ^ 0x02_00_00_00_00_00L;
        return InetAddress.ofLiteral(String.format(
                "fe80::%x:%xff:fe%02x:%x", bits >>> 32, bits >>> 24 & 0xff, bits >>> 16 & 0xff, bits & 0xffff));
    }
}
