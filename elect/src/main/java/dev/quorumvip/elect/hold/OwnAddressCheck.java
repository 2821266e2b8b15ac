package dev.quorumvip.elect.hold;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.serving.address.BoundAddress;
import java.util.List;
import java.util.Optional;

/** Finds out whether the VIP is this machine's own address, configured by mistake, or was only left on the interface. */
public final class OwnAddressCheck {
    private OwnAddressCheck() {}

    /**
     * Returns the VIP's address if its interface has no other one of the same IP version.
     *
     * <p>An address that this program left there is marked. Kernels before 5.18 do not store the mark, so there it counts as the
     * machine's own until its lifetime is over, which takes seconds. The lifetime itself says nothing, because addresses from
     * DHCP have one too.
     *
     * @param all the addresses of this machine
     */
    public static Optional<BoundAddress> among(List<BoundAddress> all, VipAddress vip) {
        return all.stream()
                .filter(address -> address.ip().equals(vip.ip()) && !address.ours())
                .filter(address -> all.stream().noneMatch(other -> isAnotherOwn(other, address)))
                .findFirst();
    }

    private static boolean isAnotherOwn(BoundAddress other, BoundAddress address) {
        return other.interfaceIndex() == address.interfaceIndex()
                && other.ip().getClass().equals(address.ip().getClass())
                && !other.ip().equals(address.ip())
                && !other.ours()
                && !other.ip().isLinkLocalAddress()
                && !other.ip().isLoopbackAddress();
    }
}
