package dev.quorumvip.elect;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;

/** Finds out whether a host is this machine. */
final class LocalHost {
    private LocalHost() {}

    enum Place {
        HERE,
        ELSEWHERE,
        /** The name cannot be resolved now. */
        UNKNOWN
    }

    /** Where a host is, by name or address. It is here only if all its addresses are this machine's. */
    static Place of(String host) {
        try {
            for (InetAddress address : InetAddress.getAllByName(host)) {
                if (!address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) == null) {
                    return Place.ELSEWHERE;
                }
            }
            return Place.HERE;
        } catch (IOException e) {
            return Place.UNKNOWN;
        }
    }
}
