package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.api.Cidr;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the interface for each VIP. Depending on the definition that is the named interface, the first one that
 * matches a pattern, for each address the one in its subnet, or the node's default. An address may have a choice of its own. If the interface is a port of a
 * bridge or bond, that is used instead, because it gets all packets that arrive at the port.
 */
final class InterfaceChooser {
    private static final Logger LOG = LoggerFactory.getLogger(InterfaceChooser.class);

    /** The kernel counts interfaces from 1 on. */
    private static final int NOWHERE = 0;

    private final LinkTable links;
    private final AddressTable addresses;
    private final DefaultInterface nodeDefault;
    private final SeparateSubnets separate = new SeparateSubnets();
    private int lastDefault = NOWHERE;

    InterfaceChooser(LinkTable links, AddressTable addresses, DefaultInterface nodeDefault) {
        this.links = links;
        this.addresses = addresses;
        this.nodeDefault = nodeDefault;
    }

    /**
     * The interfaces on which VIPs can be bound now, one for each address. VIPs whose interface does not exist, is
     * down, is not connected or cannot be read are missing. The kernel is asked only once for each interface. Of several
     * possible interfaces, a VIP that is held gets the present one.
     */
    Map<GrantNumber, List<Link>> choose(Collection<AssignedVip> vips, BindingTable holdings) {
        Look look = new Look();
        Map<GrantNumber, List<Link>> places = new HashMap<>();
        for (AssignedVip vip : vips) {
            List<Link> found = look.at(vip.interfaceChoice(), vip.addresses(), present(vip, holdings.of(vip.grant())));
            if (!found.isEmpty()) {
                places.put(vip.grant(), found);
            }
        }
        return places;
    }

    /**
     * The interfaces on which VIPs that are held should be now. VIPs that can be nowhere are missing. If several
     * interfaces are possible, VIPs stay where they are. If the interface is chosen by an address, they also stay while
     * no interface has that address, for example while a DHCP client renews it.
     */
    Map<GrantNumber, List<Link>> chooseAgain(Collection<HeldVip> held) {
        Look look = new Look();
        Map<GrantNumber, List<Link>> places = new HashMap<>();
        for (HeldVip each : held) {
            List<Link> here = each.places().stream().map(LiveLink::now).toList();
            List<Link> found = look.at(each.vip().interfaceChoice(), each.vip().addresses(), here);
            if (!found.isEmpty()) {
                places.put(each.vip().grant(), found);
            } else if (look.failed && here.stream().allMatch(InterfaceChooser::usable)) {
                places.put(each.vip().grant(), here);
            }
        }
        return places;
    }

    /** The names of VIPs that could be bound nowhere now. It asks the kernel as {@link #choose} does. */
    Set<String> nowhere(Map<String, VipDefinition> vips) {
        Look look = new Look();
        Set<String> names = new TreeSet<>();
        vips.forEach((name, vip) -> {
            if (look.at(vip.interfaceChoice(), vip.addresses(), List.of()).isEmpty()) {
                names.add(name);
            }
        });
        return names;
    }

    /** The node's default interface, and the interfaces on which these VIPs could be bound now, each once for each VIP. */
    List<Link> all(Collection<VipDefinition> vips) {
        Look look = new Look();
        List<Link> all = new ArrayList<>();
        look.ofNode(NOWHERE).ifPresent(all::add);
        vips.forEach(vip -> all.addAll(look.at(vip.interfaceChoice(), vip.addresses(), List.of())));
        return all;
    }

    /** The interfaces on which a VIP could be bound now, one for each address; none if it could be bound nowhere. */
    List<Link> chosenFor(InterfaceChoice choice, List<VipAddress> vip) {
        return new Look().at(choice, vip, List.of());
    }

    /** The same for many VIPs, in their order. */
    Map<String, List<Link>> chosenFor(Map<String, VipDefinition> vips) {
        Look look = new Look();
        Map<String, List<Link>> places = new LinkedHashMap<>();
        vips.forEach((name, vip) -> places.put(name, look.at(vip.interfaceChoice(), vip.addresses(), List.of())));
        return places;
    }

    SeparateSubnets separate() {
        return separate;
    }

    /** Whether the node's default interface is there, up and connected. */
    boolean defaultUsable() {
        return new Look().ofNode(NOWHERE).isPresent();
    }

    /** Where each address of a changed VIP is now. Added ones count as being with the first. */
    private static List<Link> present(AssignedVip vip, @Nullable Binding binding) {
        if (binding == null) {
            return List.of();
        }
        HeldVip held = binding.what();
        return vip.ips().stream()
                .map(ip -> held.ips().contains(ip) ? held.linkOf(ip) : held.link())
                .toList();
    }

    private static boolean usable(Link link) {
        return link.up() && link.carrier();
    }

    /** The kernel's answers, so that it is asked only once for each interface. */
    private final class Look {
        private final Map<String, Optional<Link>> byName = new HashMap<>();
        private @Nullable List<Link> all;
        private @Nullable List<BoundAddress> others;
        private boolean failed;

        /**
         * The interface of each address; none if the VIP can be nowhere.
         *
         * @param here the present interfaces of its addresses; none if it is not bound
         */
        List<Link> at(InterfaceChoice choice, List<VipAddress> vip, List<Link> here) {
            if (nodeDefault.isNone()) {
                return List.of();
            }
            return switch (choice) {
                case InterfaceChoice.NodeDefault() -> together(vip, ofNode(indexAt(here, 0)));
                case InterfaceChoice.Named(String name) -> together(vip, named(name));
                case InterfaceChoice.Matching pattern ->
                    together(
                            vip,
                            oneOf(
                                    all().stream()
                                            .filter(link -> pattern.matches(link.name()))
                                            .sorted(Comparator.comparing(Link::name)),
                                    indexAt(here, 0)));
                case InterfaceChoice.BySubnet() -> bySubnet(vip, here);
                case InterfaceChoice.PerAddress each -> perAddress(each, vip, here);
            };
        }

        /** Addresses with the same choice are placed together, as if they were a VIP of their own. */
        private List<Link> perAddress(InterfaceChoice choice, List<VipAddress> vip, List<Link> here) {
            Map<InterfaceChoice, List<Integer>> groups = IntStream.range(0, vip.size())
                    .boxed()
                    .collect(Collectors.groupingBy(
                            i -> choice.forAddress(vip.get(i).ip())));
            Map<Integer, Link> places = new TreeMap<>();
            groups.forEach((own, which) -> {
                List<Link> found = at(
                        own,
                        which.stream().map(vip::get).toList(),
                        here.isEmpty() ? here : which.stream().map(here::get).toList());
                IntStream.range(0, found.size()).forEach(i -> places.put(which.get(i), found.get(i)));
            });
            return places.size() == vip.size() ? List.copyOf(places.values()) : List.of();
        }

        private static List<Link> together(List<VipAddress> vip, Optional<Link> link) {
            return link.map(all -> Collections.nCopies(vip.size(), all)).orElse(List.of());
        }

        private static int indexAt(List<Link> here, int address) {
            return here.isEmpty() ? NOWHERE : here.get(address).index();
        }

        /**
         * Chooses the interface with the narrowest subnet for each address. An address whose subnet is on no interface follows
         * the first address that has one, unless it is known to belong elsewhere.
         */
        private List<Link> bySubnet(List<VipAddress> vip, List<Link> here) {
            List<Optional<Link>> own = new ArrayList<>();
            Map<InetAddress, SeparateSubnets.Place> found = new HashMap<>();
            boolean down = false;
            for (int i = 0; i < vip.size(); i++) {
                InetAddress ip = vip.get(i).ip();
                Predicate<BoundAddress> fits = address ->
                        new Cidr(address.ip(), address.prefixLength()).hasInSubnet(ip) && separate.accepts(ip, address);
                int narrowest = others().stream()
                        .filter(fits)
                        .mapToInt(BoundAddress::prefixLength)
                        .max()
                        .orElse(0);
                List<Link> fitting = having(fits.and(address -> address.prefixLength() == narrowest))
                        .toList();
                own.add(oneOf(fitting.stream(), indexAt(here, i)));
                down |= own.getLast().isEmpty() && !fitting.isEmpty();
                // Every interface has the link-local subnet.
                if (!ip.isLinkLocalAddress()) {
                    own.getLast()
                            .or(() -> fitting.stream().findFirst())
                            .ifPresent(link -> found.put(ip, new SeparateSubnets.Place(link.index(), narrowest)));
                }
            }
            separate.observe(found);
            if (down) {
                return List.of();
            }
            int first = IntStream.range(0, own.size())
                    .filter(i -> own.get(i).isPresent())
                    .findFirst()
                    .orElse(-1);
            List<Link> places = new ArrayList<>();
            for (int i = 0; i < vip.size(); i++) {
                int before = indexAt(here, i);
                boolean apart = first < 0 || before != indexAt(here, first);
                InetAddress ip = vip.get(i).ip();
                Optional<Link> place = separate.needsOwnSubnet(ip)
                        ? own.get(i).or(() -> stay(before).filter(link -> separate.wasOn(ip, before)))
                        : own.get(i).or(() -> apart ? stay(before) : own.get(first));
                if (place.isEmpty()) {
                    return List.of();
                }
                places.add(place.get());
            }
            return places;
        }

        Optional<Link> ofNode(int here) {
            if (nodeDefault.isNone()) {
                return Optional.empty();
            }
            if (nodeDefault.having().isEmpty()) {
                return named(nodeDefault.name());
            }
            Optional<Link> found = oneOf(
                            having(address ->
                                    address.ip().equals(nodeDefault.having().get())),
                            here)
                    .or(() -> stay(here == NOWHERE ? lastDefault : here));
            found.ifPresent(link -> lastDefault = link.index());
            return found;
        }

        private Optional<Link> named(String name) {
            return byName.computeIfAbsent(
                    name,
                    n -> listed(
                                    "the interface " + n,
                                    () -> links.byName(n).stream().toList())
                            .stream()
                            .map(this::carrierOf)
                            .filter(InterfaceChooser::usable)
                            .findFirst());
        }

        private Optional<Link> oneOf(Stream<Link> fitting, int here) {
            List<Link> usable = fitting.map(this::carrierOf)
                    .filter(InterfaceChooser::usable)
                    .toList();
            return usable.stream()
                    .filter(link -> link.index() == here)
                    .findFirst()
                    .or(() -> usable.stream().findFirst());
        }

        private Optional<Link> stay(int here) {
            return oneOf(all().stream().filter(link -> link.index() == here), here);
        }

        /**
         * The bridge or bond that a port belongs to. If that is down or not set up, the port itself is used, because
         * its addresses may still work.
         */
        private Link carrierOf(Link link) {
            return link.master() == 0
                    ? link
                    : all().stream()
                            .filter(other -> other.index() == link.master() && usable(other))
                            .findFirst()
                            .orElse(link);
        }

        /** The interfaces that have such an address, in the order of the addresses. VIPs do not count. */
        private Stream<Link> having(Predicate<BoundAddress> which) {
            return others().stream()
                    .filter(which)
                    .flatMap(address -> all().stream().filter(link -> link.index() == address.interfaceIndex()));
        }

        private List<Link> all() {
            List<Link> known = all;
            if (known == null) {
                known = listed("the interfaces", links::list);
                all = known;
            }
            return known;
        }

        /** The addresses that can choose an interface. A single one, such as a copy of a VIP on {@code lo}, is no subnet. */
        private List<BoundAddress> others() {
            List<BoundAddress> known = others;
            if (known == null) {
                known = listed(
                        "the addresses",
                        () -> addresses.list(address -> !address.ours()
                                && (address.hasSubnet()
                                        || nodeDefault
                                                .having()
                                                .filter(address.ip()::equals)
                                                .isPresent())));
                others = known;
            }
            return known;
        }

        private <T> List<T> listed(String what, Listing<T> listing) {
            try {
                return listing.get();
            } catch (IOException e) {
                failed = true;
                LOG.atWarn().setCause(e).log("cannot read " + what);
                return List.of();
            }
        }
    }

    private interface Listing<T> {
        List<T> get() throws IOException;
    }
}
