package dev.quorumvip.agent.model.definition;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.api.VipAddressException;
import dev.quorumvip.api.VipAddressSyntax;

/** Reads the address of a virtual IP as users write it: with a prefix length, with a netmask, or with neither. */
public final class VipAddressText {
    private VipAddressText() {}

    /**
     * Reads an address. One without a prefix gets that of its subnet, or else is a single address.
     *
     * @param where the interfaces whose subnets count
     * @throws VipAddressException with the reason, if no host can have it
     */
    public static VipAddress parse(String text, InterfaceChoice where, Subnets subnets) throws VipAddressException {
        String address = VipAddressSyntax.normalize(text);
        if (hasPrefix(address)) {
            return checked(address);
        }
        VipAddress single = VipAddress.parse(VipAddressSyntax.single(address));
        return checked(address + "/" + subnets.prefixLength(single.ip(), where).orElse(single.prefixLength()));
    }

    /** Whether the text has a prefix length or a netmask. */
    public static boolean hasPrefix(String text) {
        return text.contains("/");
    }

    private static VipAddress checked(String cidr) throws VipAddressException {
        VipAddressSyntax.check(cidr);
        return VipAddress.parse(cidr);
    }
}
