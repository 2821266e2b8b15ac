package dev.quorumvip.agent.linux.host;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.PeerAddress;
import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads the address of an agent as users write it: an IP address or a host name, with or without a port.
 *
 * @param lookup the addresses of a host name; none if it is unknown
 */
public record PeerNames(Function<String, List<InetAddress>> lookup) {
    /** Asks this machine's resolver. */
    public static final PeerNames SYSTEM = new PeerNames(PeerNames::resolve);

    /** A well-formed host name that does not stand for exactly one usable address. */
    public static final class UnresolvedException extends IllegalArgumentException {
        UnresolvedException(String message) {
            super(message);
        }
    }

    /**
     * Reads an address; the port is {@link PeerAddress#DEFAULT_PORT} unless it names one.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    public ClusterAddress parse(String text) {
        return parse(text, PeerAddress.DEFAULT_PORT, Optional.empty());
    }

    /**
     * Reads an address.
     *
     * @param own this agent's address, if known: of a name's addresses, only those of its family count
     * @throws IllegalArgumentException with what is wrong
     */
    public ClusterAddress parse(String text, int defaultPort, Optional<InetAddress> own) {
        return PeerAddress.parse(text, defaultPort, name -> only(name, own));
    }

    private InetAddress only(String name, Optional<InetAddress> own) {
        List<InetAddress> all = lookup.apply(name).stream().distinct().toList();
        if (all.isEmpty()) {
            throw new UnresolvedException("the host name '" + name
                    + "' is unknown on this machine: correct the name, or specify the IP address");
        }
        // Debian maps a machine's own name to 127.0.1.1, which no peer can reach.
        boolean local = name.toLowerCase(Locale.ROOT).equals("localhost");
        List<InetAddress> usable = all.stream()
                .filter(ip -> local || !(ip.isLoopbackAddress() || (PeerAddress.isIpv6(ip) && ip.isLinkLocalAddress())))
                .filter(ip -> own.isEmpty() || PeerAddress.isIpv6(own.get()) == PeerAddress.isIpv6(ip))
                .toList();
        if (usable.isEmpty()) {
            throw new UnresolvedException(
                    "the host name '" + name + "' resolves to " + listed(all)
                            + ", which the other agents cannot reach: correct the entry in /etc/hosts, or specify the IP address");
        }
        if (usable.size() > 1) {
            throw new UnresolvedException("the host name '" + name + "' is ambiguous, because it resolves to "
                    + listed(usable) + ": specify one of these addresses");
        }
        return usable.getFirst();
    }

    private static String listed(List<InetAddress> ips) {
        return ips.stream().map(IpText::of).sorted().collect(Collectors.joining(" and "));
    }

    private static List<InetAddress> resolve(String name) {
        try {
            return List.of(InetAddress.getAllByName(name));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }
}
