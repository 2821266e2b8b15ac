package dev.quorumvip.agent.serving.address;

import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.util.Optional;

/**
 * The interface for VIPs whose definition names none. It is given by its name, or by an address of this machine, and
 * then it is the interface that has this address at the time.
 *
 * @param name its name; if it goes by an address, that of the interface which had it when this process started
 * @param having the address that it goes by
 */
public record DefaultInterface(String name, Optional<InetAddress> having) {
    /** The value for a witness, which has no interface: it votes and never holds a VIP. */
    public static final DefaultInterface NONE = new DefaultInterface("none", Optional.empty());

    /** The interface of this name. */
    public static DefaultInterface named(String name) {
        return new DefaultInterface(name, Optional.empty());
    }

    /** Whether the node can hold no VIP. */
    public boolean isNone() {
        return having.isEmpty() && name.equals(NONE.name);
    }

    /** As in "the interface eth0", or "the interface with 192.0.2.1". */
    @Override
    public String toString() {
        return having.map(ip -> "with " + IpText.of(ip)).orElse(name);
    }
}
