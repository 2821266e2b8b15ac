package dev.quorumvip.agent.serving.route;

import dev.quorumvip.agent.model.cluster.AddressSyntax;
import dev.quorumvip.api.IpText;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A BGP router: {@code 192.0.2.1}, {@code fe80::1%eth1}, or {@code fe80::%eth1} for an unnumbered one, which is whichever router
 * is on that interface.
 *
 * @param link the name of the interface of a link-local address
 */
public record BgpPeer(InetAddress ip, Optional<String> link) {
    private static final InetAddress UNNUMBERED = InetAddress.ofLiteral("fe80::");

    /** The interface names that both routing daemons accept without escaping. */
    private static final Pattern LINK = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,14}");

    /** @throws IllegalArgumentException with the reason */
    public static BgpPeer parse(String text) {
        int percent = text.indexOf('%');
        if (percent < 0 && AddressSyntax.isHostName(text)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not an IP address. For an unnumbered router, write fe80::%INTERFACE");
        }
        BgpPeer peer = percent < 0
                ? new BgpPeer(IpText.parse(text), Optional.empty())
                : new BgpPeer(IpText.parse(text.substring(0, percent)), Optional.of(text.substring(percent + 1)));
        if (peer.link.isPresent() && !peer.isLinkLocal()) {
            throw new IllegalArgumentException(
                    "'" + text + "' names an interface, which only a link-local IPv6 address can");
        } else if (peer.link.filter(LINK.asMatchPredicate().negate()).isPresent()) {
            throw new IllegalArgumentException(
                    "'" + text + "' has an invalid interface name: use 1 to 15 letters, digits, '_', '.' or '-'");
        }
        return peer;
    }

    /** Whether the address is link-local. Such a session carries the routes of both address families (RFC 8950). */
    public boolean isLinkLocal() {
        return ip instanceof Inet6Address && ip.isLinkLocalAddress();
    }

    public boolean isUnnumbered() {
        return ip.equals(UNNUMBERED);
    }

    /** Whether the peer of a session is this router. */
    boolean matches(BgpPeer connected) {
        return (isUnnumbered() ? connected.isLinkLocal() : ip.equals(connected.ip))
                && (link.isEmpty() || link.equals(connected.link));
    }

    /** Whether a session with this router carries routes for the address family of {@code vip}. */
    boolean carries(InetAddress vip) {
        return isLinkLocal() || ip.getClass() == vip.getClass();
    }

    @Override
    public String toString() {
        return IpText.of(ip) + link.map(name -> "%" + name).orElse("");
    }
}
