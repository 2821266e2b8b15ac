package dev.quorumvip.agent.serving.layer2.announcement;

/** Tells whether this machine is an IPv6 router. Neighbour advertisements contain that. */
@FunctionalInterface
public interface RouterRole {
    /** Not a router. */
    RouterRole HOST = interfaceName -> false;

    /** Whether the machine forwards packets that arrive on this interface; false if that is unknown. */
    boolean forwards(String interfaceName);
}
