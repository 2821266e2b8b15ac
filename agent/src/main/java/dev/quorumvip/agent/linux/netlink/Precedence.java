package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.serving.address.AddressOnLink;
import java.net.Inet4Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Prevents a VIP from being the first IPv4 address of an interface. The kernel uses the first one as the source of
 * connections, unless another is in the next hop's subnet. Programs that look for the machine's address also take it.
 *
 * <p>The kernel adds an address after the existing ones, but before those with a wider scope ({@code __inet_insert_ifa}
 * in net/ipv4/devinet.c). So a VIP is in the right place if it was added after an address of the machine itself. If the
 * machine has none on that interface, VIPs get the scope "host", because the kernel never uses such an address as a
 * source for packets that leave the machine.
 */
final class Precedence {
    /**
     * While a VIP is removed and added again, the interface also has it with this prefix, so that it always answers.
     * The kernel adds no broadcast address for this length.
     */
    private static final int SPARE_PREFIX = 31;

    /** The interfaces whose only IPv4 addresses were VIPs when they were last listed. */
    private volatile Set<Integer> withoutOwn = Set.of();

    /** The scope with which a VIP should be added. */
    int scope(AddressOnLink vip) {
        return vip.ip() instanceof Inet4Address && withoutOwn.contains(vip.interfaceIndex())
                ? Rtnetlink.RT_SCOPE_HOST
                : Rtnetlink.RT_SCOPE_UNIVERSE;
    }

    Set<Integer> withoutOwn() {
        return withoutOwn;
    }

    /**
     * The changes that bring VIPs into the right place and scope.
     *
     * @param there all addresses, in the kernel's order
     */
    List<RtnlChannel.Change> corrections(Collection<AddressMessage> there, Set<AddressOnLink> vips, Duration lifetime) {
        Set<Integer> withOwn = new HashSet<>();
        List<AddressMessage> before = new ArrayList<>();
        for (AddressMessage address : there) {
            if (!(address.ip() instanceof Inet4Address)) {
                continue;
            }
            if (!vips.contains(address.place())) {
                if (!address.isOurs() && address.scope() == Rtnetlink.RT_SCOPE_UNIVERSE) {
                    withOwn.add(address.interfaceIndex());
                }
            } else if (!withOwn.contains(address.interfaceIndex())) {
                before.add(address);
            }
        }
        withoutOwn = before.stream()
                .map(AddressMessage::interfaceIndex)
                .filter(index -> !withOwn.contains(index))
                .collect(Collectors.toSet());
        List<RtnlChannel.Change> changes = new ArrayList<>();
        for (AddressMessage vip : before) {
            int scope = scope(vip.place());
            if (scope != vip.scope() || scope == Rtnetlink.RT_SCOPE_UNIVERSE) {
                changes.addAll(replacement(vip.place(), scope, lifetime));
            }
        }
        return changes;
    }

    private static List<RtnlChannel.Change> replacement(AddressOnLink vip, int scope, Duration lifetime) {
        AddressMessage anew = AddressMessage.ours(vip, scope, lifetime);
        AddressMessage spare =
                AddressMessage.ours(new AddressOnLink(vip.interfaceIndex(), vip.ip(), SPARE_PREFIX), scope, lifetime);
        return List.of(
                flags -> spare.write(new NetlinkWriter(Rtnetlink.RTM_NEWADDR, flags | Netlink.NLM_F_CREATE)),
                flags -> anew.writeKey(new NetlinkWriter(Rtnetlink.RTM_DELADDR, flags)),
                flags -> anew.write(new NetlinkWriter(Rtnetlink.RTM_NEWADDR, flags | Netlink.NLM_F_CREATE)),
                flags -> spare.writeKey(new NetlinkWriter(Rtnetlink.RTM_DELADDR, flags)));
    }
}
