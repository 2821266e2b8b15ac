package dev.quorumvip.agent.linux.host;

import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.Subnets;
import dev.quorumvip.api.Cidr;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.OptionalInt;

/** The subnets of this machine's interfaces, read anew for each question. Of several, the narrowest counts. */
public final class LocalSubnets implements Subnets {
    @Override
    public OptionalInt prefixLength(InetAddress ip, InterfaceChoice where) {
        try {
            return NetworkInterface.networkInterfaces()
                    // What follows a colon is the label of an address.
                    .filter(link -> allows(where, ip, link.getName().replaceFirst(":.*", "")))
                    .flatMap(link -> link.getInterfaceAddresses().stream())
                    .filter(own -> own.getNetworkPrefixLength() > 0)
                    .filter(own -> new Cidr(own.getAddress(), own.getNetworkPrefixLength()).hasInSubnet(ip))
                    .mapToInt(InterfaceAddress::getNetworkPrefixLength)
                    .max();
        } catch (SocketException e) {
            throw new UncheckedIOException("cannot read the interfaces of this machine", e);
        }
    }

    private static boolean allows(InterfaceChoice where, InetAddress ip, String link) {
        return switch (where) {
            case InterfaceChoice.Named(String name) -> name.equals(link);
            case InterfaceChoice.Matching pattern -> pattern.matches(link);
            case InterfaceChoice.NodeDefault(), InterfaceChoice.BySubnet() -> true;
            case InterfaceChoice.PerAddress each -> allows(each.forAddress(ip), ip, link);
        };
    }
}
