package dev.quorumvip.agent.serving.connection;

/**
 * What the definition of a VIP says about the clients of an address.
 *
 * @param resets whether connections end when it moves
 * @param layer2 whether neighbors find it by ARP or neighbor discovery
 * @param service whether it belongs to a Kubernetes Service, which every node translates
 */
public record AddressPolicy(boolean resets, boolean layer2, boolean service) {
    /** For an address whose definition is not known. */
    static final AddressPolicy DEFAULT = new AddressPolicy(true, true, false);
}
