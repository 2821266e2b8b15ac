package dev.quorumvip.agent.serving;

import dev.quorumvip.agent.model.cluster.BoundRecord;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LiveLink;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A VIP that this node has on an interface.
 *
 * @param ips its addresses: all of them are on the interface, or none
 * @param places the interface of each address
 * @param boundAtNanos when it was bound, as a clock reading
 * @param boundAtMillis the same as wall-clock time, for display only
 */
public record HeldVip(
        AssignedVip vip, List<InetAddress> ips, List<LiveLink> places, long boundAtNanos, long boundAtMillis) {
    public HeldVip {
        ips = List.copyOf(ips);
        places = List.copyOf(places);
    }

    /** A VIP with all addresses on one interface. */
    public HeldVip(AssignedVip vip, List<InetAddress> ips, LiveLink place, long boundAtNanos, long boundAtMillis) {
        this(vip, ips, Collections.nCopies(ips.size(), place), boundAtNanos, boundAtMillis);
    }

    /** A VIP with all addresses of its assignment on one interface. */
    public HeldVip(AssignedVip vip, LiveLink place, long boundAtNanos, long boundAtMillis) {
        this(vip, vip.addresses().stream().map(VipAddress::ip).toList(), place, boundAtNanos, boundAtMillis);
    }

    /** The same VIP after a change under its grant. */
    public HeldVip as(AssignedVip changed, List<LiveLink> newPlaces) {
        return new HeldVip(changed, changed.ips(), newPlaces, boundAtNanos, boundAtMillis);
    }

    /** Whether it has the name, the addresses and the choice of interface of this assignment. */
    public boolean isAs(AssignedVip assigned) {
        return vip.vip().equals(assigned.vip())
                && vip.addresses().equals(assigned.addresses())
                && vip.interfaceChoice().equals(assigned.interfaceChoice());
    }

    /** The interface of its first address, as it is now. */
    public Link link() {
        return places.getFirst().now();
    }

    /** The interface of one of its addresses, as it is now. */
    public Link linkOf(InetAddress ip) {
        return places.get(ips.indexOf(ip)).now();
    }

    /** All its interfaces, each once, as they are now. */
    public List<Link> links() {
        return places.stream().distinct().map(LiveLink::now).toList();
    }

    /** The interfaces' names, for display. */
    public String interfaces() {
        return links().stream().map(Link::name).collect(Collectors.joining(" "));
    }

    /**
     * The addresses as they are bound. Each is a single address (/32 or /128), because with a shorter prefix it would
     * depend on the node's own addresses in that subnet.
     */
    public List<AddressOnLink> addresses() {
        return ips.stream()
                .map(ip -> AddressOnLink.single(linkOf(ip).index(), ip))
                .toList();
    }

    /** The addresses of these VIPs, for the journal. */
    public static BoundRecord record(Collection<HeldVip> held) {
        return new BoundRecord(held.stream()
                .flatMap(h -> h.addresses().stream()
                        .map(a -> new BoundRecord.Entry(h.linkOf(a.ip()).name(), a.ip(), a.prefixLength())))
                .collect(Collectors.toUnmodifiableSet()));
    }

    /** What a renewal says about this VIP. */
    public List<Message.Holding> holdings() {
        return links().stream()
                .map(link -> new Message.Holding(vip.grant(), link.mac().bits(), link.name(), boundAtMillis))
                .sorted(Message.Holding.ORDER)
                .toList();
    }
}
