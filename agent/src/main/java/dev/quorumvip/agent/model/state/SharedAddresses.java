package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.definition.InterfaceChoice;
import java.net.InetAddress;

/** Says when two VIPs may have the same address. */
public final class SharedAddresses {
    private SharedAddresses() {}

    /**
     * An IPv6 link-local address is unique only on its link (RFC 4007 §5). Both VIPs have to name their interfaces: a default,
     * a pattern or a subnet may choose the other's interface on some machine.
     */
    public static boolean allowed(InetAddress ip, InterfaceChoice one, InterfaceChoice other) {
        return ip.isLinkLocalAddress()
                && one.forAddress(ip) instanceof InterfaceChoice.Named
                && other.forAddress(ip) instanceof InterfaceChoice.Named
                && !one.forAddress(ip).equals(other.forAddress(ip));
    }
}
