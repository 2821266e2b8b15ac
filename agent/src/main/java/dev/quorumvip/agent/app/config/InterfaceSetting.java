package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;

/** The interface that carries the VIPs: its name, or that it is the one with this machine's own address. */
final class InterfaceSetting {
    /** Machines that are set up alike may have another name for it on each. */
    static final String AUTO = "auto";

    /** For a witness, which votes and holds nothing. */
    static final String NONE = DefaultInterface.NONE.name();

    private InterfaceSetting() {}

    /**
     * The interface, which is there now if it goes by the address.
     *
     * @param own what other agents reach this one by; empty if that is wrong, which has been reported
     */
    static DefaultInterface parse(String text, Optional<ClusterAddress> own) {
        if (text.equalsIgnoreCase(NONE)) {
            return DefaultInterface.NONE;
        }
        return text.equalsIgnoreCase(AUTO) && own.isPresent()
                ? new DefaultInterface(nameOf(own.get()), Optional.of(own.get().ip()))
                : DefaultInterface.named(ValueSyntax.interfaceName(text));
    }

    private static String nameOf(ClusterAddress own) {
        try {
            NetworkInterface found = NetworkInterface.getByInetAddress(own.ip());
            if (found != null) {
                // What is behind a colon is the label of an address.
                String name = found.getName().replaceFirst(":.*", "");
                if (!own.ip().isLoopbackAddress() && !hasNeighbours(found)) {
                    throw new IllegalArgumentException("the address of 'bind-cluster' is on " + name
                            + ", which cannot carry virtual IPs: set 'iface' to the name of another interface");
                }
                return name;
            }
        } catch (SocketException e) {
            throw new IllegalArgumentException("the interfaces of this machine cannot be read: " + e.getMessage(), e);
        }
        throw new IllegalArgumentException("no interface has the address of 'bind-cluster', "
                + own.ip().getHostAddress() + ": set 'iface' to the name of the interface for virtual IPs");
    }

    /**
     * Whether others can ask there for an address. Machines with routes of their own have theirs on {@code lo} or on a dummy
     * interface: a VIP beside it would be answered for on the others, where nothing guards it. A dummy is told by its lack of
     * multicast, as Java does not know of {@code NOARP}.
     */
    private static boolean hasNeighbours(NetworkInterface found) throws SocketException {
        return !found.isLoopback() && !found.isPointToPoint() && found.supportsMulticast();
    }
}
