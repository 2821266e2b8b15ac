package dev.quorumvip.agent.serving.address;

import java.net.InetAddress;

/** A change of this machine's addresses or interfaces, including changes by this process. */
public sealed interface NetworkEvent {

    /** An address was removed: by a user, at the end of its lifetime, or together with its interface. */
    record AddressRemoved(int interfaceIndex, InetAddress ip, int prefixLength) implements NetworkEvent {}

    /** An address was added or changed. Each extension of a lifetime is reported too. */
    record AddressAdded(BoundAddress address) implements NetworkEvent {}

    /**
     * An interface was added or may have changed; {@code link} is its present state. A renamed interface keeps its
     * index.
     */
    record LinkChanged(Link link) implements NetworkEvent {}

    /** An interface was removed from this network namespace. */
    record LinkRemoved(int index, String name) implements NetworkEvent {}

    /** Events were lost, so that known states may be wrong. List addresses and interfaces again. */
    record Resync() implements NetworkEvent {}
}
