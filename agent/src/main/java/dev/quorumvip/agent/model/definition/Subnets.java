package dev.quorumvip.agent.model.definition;

import java.net.InetAddress;
import java.util.OptionalInt;

/** Supplies the prefix length of an address that was written without one. */
@FunctionalInterface
public interface Subnets {
    /** Knows no subnet, so that such an address is a single address. */
    Subnets NONE = (ip, where) -> OptionalInt.empty();

    /** The prefix length of the subnet that contains the address, on an interface that {@code where} allows. */
    OptionalInt prefixLength(InetAddress ip, InterfaceChoice where);
}
