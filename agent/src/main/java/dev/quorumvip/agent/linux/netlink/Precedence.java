package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.serving.address.AddressOnLink;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Makes a VIP the source of the machine's own connections only on an interface that has no address of its own. There it has to
 * be the source: masquerading takes the address that the kernel chooses.
 *
 * <p>For IPv4 the kernel chooses the first address of the interface, unless another is in the next hop's subnet. Programs that
 * look for the machine's address also take it. The kernel adds an address after the existing ones of the same scope ({@code
 * __inet_insert_ifa} in net/ipv4/devinet.c). So a VIP is in the right place if it was added after an address of the machine
 * itself.
 *
 * <p>For IPv6 it avoids deprecated addresses, even in favour of those of other interfaces (RFC 6724 §5, rules 3 and 5).
 */
final class Precedence {
    /**
     * While a VIP is removed and added again, the interface also has it with this prefix, so that it always answers.
     * The kernel adds no broadcast address for this length.
     */
    private static final int SPARE_PREFIX = 31;

    /** The interfaces whose only IPv4 addresses were VIPs when they were last listed. */
    private volatile Set<Integer> withoutOwn = Set.of();

    /** The same for IPv6 addresses of global scope. */
    private volatile Set<Integer> withoutOwnIpv6 = Set.of();

    /** Every request for such an address repeats its metric; the kernel would reset it otherwise. */
    private final Map<AddressOnLink, Long> metrics = new ConcurrentHashMap<>();

    /** The metrics of the addresses that have one. The caller keeps them current. */
    Map<AddressOnLink, Long> metrics() {
        return metrics;
    }

    /** The request that adds a VIP as it should be, or changes it to that. */
    NetlinkChannel.Change addition(AddressOnLink vip, Duration lifetime, int ownFlags) {
        return flags -> {
            NetlinkWriter request = new NetlinkWriter(Rtnetlink.RTM_NEWADDR, ownFlags | flags);
            AddressMessage address = message(vip, lifetime);
            Long metric = metrics.get(vip);
            return metric == null
                    ? address.write(request)
                    : address.withPrefixRoute().write(request).attributeU32(Rtnetlink.IFA_RT_PRIORITY, metric);
        };
    }

    private AddressMessage message(AddressOnLink vip, Duration lifetime) {
        return AddressMessage.ours(vip, isPreferred(vip), lifetime);
    }

    private boolean isPreferred(AddressOnLink vip) {
        return isGlobalIpv6(vip.ip()) && withoutOwnIpv6.contains(vip.interfaceIndex());
    }

    private static boolean isGlobalIpv6(InetAddress ip) {
        return ip instanceof Inet6Address && !ip.isLinkLocalAddress();
    }

    Set<Integer> withoutOwn() {
        return withoutOwn;
    }

    /**
     * The changes that bring VIPs into the right place, and deprecate or prefer them.
     *
     * @param there all addresses, in the kernel's order
     */
    List<NetlinkChannel.Change> corrections(
            Collection<AddressMessage> there, Set<AddressOnLink> vips, Duration lifetime) {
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
        List<NetlinkChannel.Change> changes = new ArrayList<>(preferences(there, vips, lifetime));
        before.stream()
                .filter(vip -> withOwn.contains(vip.interfaceIndex()))
                .forEach(vip -> changes.addAll(replacement(vip.place(), lifetime)));
        return changes;
    }

    private List<NetlinkChannel.Change> preferences(
            Collection<AddressMessage> there, Set<AddressOnLink> vips, Duration lifetime) {
        List<AddressMessage> global =
                there.stream().filter(address -> isGlobalIpv6(address.ip())).toList();
        Set<Integer> withOwn = global.stream()
                .filter(address -> !vips.contains(address.place()) && !address.isOurs())
                .map(AddressMessage::interfaceIndex)
                .collect(Collectors.toSet());
        withoutOwnIpv6 = global.stream()
                .map(AddressMessage::interfaceIndex)
                .filter(index -> !withOwn.contains(index))
                .collect(Collectors.toSet());
        return global.stream()
                .filter(address -> vips.contains(address.place()))
                .filter(vip -> isPreferred(vip.place()) != (vip.preferredSeconds() > 0))
                .map(vip -> addition(vip.place(), lifetime, Netlink.NLM_F_REPLACE))
                .toList();
    }

    private List<NetlinkChannel.Change> replacement(AddressOnLink vip, Duration lifetime) {
        AddressMessage anew = message(vip, lifetime);
        AddressMessage spare = message(new AddressOnLink(vip.interfaceIndex(), vip.ip(), SPARE_PREFIX), lifetime);
        return List.of(
                flags -> spare.write(new NetlinkWriter(Rtnetlink.RTM_NEWADDR, flags | Netlink.NLM_F_CREATE)),
                flags -> anew.writeKey(new NetlinkWriter(Rtnetlink.RTM_DELADDR, flags)),
                addition(vip, lifetime, Netlink.NLM_F_CREATE),
                flags -> spare.writeKey(new NetlinkWriter(Rtnetlink.RTM_DELADDR, flags)));
    }
}
