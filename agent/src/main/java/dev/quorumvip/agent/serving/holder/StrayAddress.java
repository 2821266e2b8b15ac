package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.serving.address.Link;

/**
 * A VIP's address on this machine that this agent has not added. It may have been added by hand, be part of the
 * machine's network configuration, or be left over from other software.
 *
 * @param vip the name of the VIP
 * @param address the address with its prefix on this machine
 * @param link the interface that has it
 * @param answered whether this node would bind the VIP on the same interface, so that clients get answers from this
 *     machine. On another interface, such as loopback, the address may be meant for this machine only
 */
public record StrayAddress(String vip, VipAddress address, Link link, boolean answered) {
    /** The command with which root can remove it on this machine. */
    public String remedy() {
        return remedy(address, link.name());
    }

    /** The command with which root can remove an address from an interface. */
    public static String remedy(VipAddress address, String interfaceName) {
        return "ip address del " + address + " dev " + interfaceName;
    }
}
