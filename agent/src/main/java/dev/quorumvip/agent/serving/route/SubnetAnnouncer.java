package dev.quorumvip.agent.serving.route;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.definition.AnnouncementSchedule;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.api.Cidr;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Also announces routed addresses by ARP and neighbour discovery if they are in one of this machine's subnets. Neighbours in that
 * subnet bypass the router, and would keep the former holder's MAC address.
 *
 * <p>The machine's addresses are read in {@link #tick}: once for many VIPs, and after their routes have been added.
 */
final class SubnetAnnouncer {
    private static final Logger LOG = LoggerFactory.getLogger(SubnetAnnouncer.class);

    private final Advertiser segment;
    private final AddressTable addresses;
    private final LinkTable links;
    private final Map<GrantNumber, Wanted> wanted = new HashMap<>();
    private final Map<GrantNumber, Map<InetAddress, Link>> announced = new HashMap<>();
    private boolean outdated;

    private record Wanted(HeldVip held, Supplier<AnnouncementSchedule> schedule) {}

    SubnetAnnouncer(Advertiser segment, AddressTable addresses, LinkTable links) {
        this.segment = segment;
        this.addresses = addresses;
        this.links = links;
    }

    void advertise(HeldVip held, Supplier<AnnouncementSchedule> schedule) {
        withdraw(held);
        wanted.put(held.vip().grant(), new Wanted(held, schedule));
        outdated = true;
    }

    void advertiseAgain(HeldVip held) {
        segment.advertiseAgain(held);
    }

    void withdraw(HeldVip held) {
        wanted.remove(held.vip().grant());
        silence(held);
    }

    private void silence(HeldVip held) {
        if (announced.remove(held.vip().grant()) != null) {
            segment.withdraw(held);
        }
    }

    /** Ignores the frequent events: those about VIPs, and about the interfaces of containers. */
    void observe(NetworkEvent event) {
        outdated |= switch (event) {
            case NetworkEvent.AddressAdded(BoundAddress address) -> hasVip(address.ip(), address.prefixLength());
            case NetworkEvent.AddressRemoved(int index, InetAddress ip, int prefixLength) -> hasVip(ip, prefixLength);
            case NetworkEvent.LinkChanged(Link link) ->
                announced.values().stream()
                        .flatMap(places -> places.values().stream())
                        .anyMatch(place -> place.index() == link.index());
            case NetworkEvent.LinkRemoved removed -> false;
            case NetworkEvent.Resync resync -> true;
        };
    }

    private boolean hasVip(InetAddress ip, int prefixLength) {
        return prefixLength < Cidr.bits(ip)
                && wanted.values().stream()
                        .flatMap(each -> each.held.ips().stream())
                        .anyMatch(new Cidr(ip, prefixLength)::hasInSubnet);
    }

    /** @return the clock reading at which to call this again, empty if nothing is announced */
    OptionalLong tick() {
        if (outdated) {
            try {
                Set<InetAddress> vips = wanted.values().stream()
                        .flatMap(each -> each.held.ips().stream())
                        .collect(Collectors.toSet());
                List<BoundAddress> own = addresses.list(
                        address -> !address.ours() && (address.hasSubnet() || vips.contains(address.ip())));
                for (Wanted each : wanted.values()) {
                    update(each, own);
                }
                outdated = false;
            } catch (IOException e) {
                LOG.atWarn().setCause(e).log("cannot list the addresses");
            }
        }
        return announced.isEmpty() ? OptionalLong.empty() : segment.tick();
    }

    private void update(Wanted vip, List<BoundAddress> own) throws IOException {
        HeldVip held = vip.held;
        Map<InetAddress, Link> places = new LinkedHashMap<>();
        for (InetAddress ip : held.ips()) {
            placeOf(ip, held.linkOf(ip), own).ifPresent(link -> places.put(ip, link));
        }
        if (places.isEmpty()) {
            silence(held);
        } else if (!places.equals(announced.put(held.vip().grant(), places))) {
            HeldVip part = new HeldVip(
                    held.vip(),
                    List.copyOf(places.keySet()),
                    places.values().stream().map(LiveLink::new).toList(),
                    held.boundAtNanos(),
                    held.boundAtMillis());
            segment.advertise(part, vip.schedule, () -> {});
        }
    }

    /** Linux answers ARP on every interface, but neighbour discovery only on the one that has the address. */
    private Optional<Link> placeOf(InetAddress ip, Link bound, List<BoundAddress> own) throws IOException {
        List<Integer> inSubnet = own.stream()
                .filter(address -> new Cidr(address.ip(), address.prefixLength()).hasInSubnet(ip))
                .map(BoundAddress::interfaceIndex)
                .toList();
        if (inSubnet.contains(bound.index())) {
            return Optional.of(bound).filter(SubnetAnnouncer::isEthernet);
        } else if (inSubnet.isEmpty() || !(ip instanceof Inet4Address)) {
            return Optional.empty();
        }
        return links.list().stream()
                .filter(link -> inSubnet.contains(link.index()) && isEthernet(link))
                .findFirst();
    }

    private static boolean isEthernet(Link link) {
        return !link.mac().equals(MacAddress.ZERO);
    }
}
