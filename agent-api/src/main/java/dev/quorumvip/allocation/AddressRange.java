package dev.quorumvip.allocation;

import dev.quorumvip.api.Cidr;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Addresses in a row, of one family, from the first to the last. */
public record AddressRange(Address first, Address last) {
    /** No host can have these on a segment; the same as the schema's and the agents'. */
    private static final List<AddressRange> UNSERVABLE = List.of(
            network("0.0.0.0/8"),
            network("127.0.0.0/8"),
            network("169.254.0.0/16"),
            network("224.0.0.0/3"),
            network("::/96"),
            network("ff00::/8"));

    /** @throws IllegalArgumentException with a sentence for people, if it would go backwards or from family to family */
    public AddressRange {
        if (first.family() != last.family()) {
            throw new IllegalArgumentException("'" + first + "-" + last + "' mixes address families");
        }
        if (first.compareTo(last) > 0) {
            throw new IllegalArgumentException("'" + first + "-" + last + "' begins after its end");
        }
    }

    /**
     * The addresses that a pool's entry gives: all of a range, and those of a CIDR that hosts can have. That leaves out its
     * network and broadcast address, and for IPv6 the one that all routers have (RFC 4291 §2.6.1), unless it is a link of
     * two hosts or one host alone.
     *
     * @throws IllegalArgumentException with a sentence for people
     */
    public static AddressRange parse(String text) {
        int dash = text.indexOf('-');
        AddressRange range = dash < 0
                ? hosts(text)
                : new AddressRange(Address.parse(text.substring(0, dash)), Address.parse(text.substring(dash + 1)));
        if (UNSERVABLE.stream().anyMatch(range::overlaps)) {
            throw new IllegalArgumentException("'" + text + "' contains invalid host addresses");
        }
        return range;
    }

    /**
     * All addresses of a network such as {@code 10.244.0.0/16}.
     *
     * @throws IllegalArgumentException with a sentence for people
     */
    public static AddressRange network(String cidr) {
        if (!cidr.matches("[^/]*/\\d{1,3}")) {
            throw new IllegalArgumentException("'" + cidr + "' is not a network such as 10.244.0.0/16");
        }
        Cidr parsed = Cidr.parse(cidr);
        if (!parsed.network().equals(parsed)) {
            throw new IllegalArgumentException(
                    "'" + cidr + "' is an address and not a network (the network is " + parsed.network() + ")");
        }
        Address first = Address.of(parsed.ip());
        return new AddressRange(first, new Address(first.family(), parsed.last()));
    }

    private static AddressRange hosts(String cidr) {
        if (cidr.indexOf('/') < 0) {
            throw new IllegalArgumentException("'" + cidr + "' is neither a CIDR nor a range");
        }
        AddressRange all = network(cidr);
        if (all.size().compareTo(BigInteger.TWO) <= 0) {
            return all;
        }
        boolean broadcast = all.first().family() == Family.IPV4;
        return new AddressRange(all.first().next(), broadcast ? all.last().plus(BigInteger.ONE.negate()) : all.last());
    }

    /** Whether a pool may contain the address. */
    public static boolean isServable(Address address) {
        return UNSERVABLE.stream().noneMatch(range -> range.contains(address));
    }

    /** Whether the address is one of them. */
    public boolean contains(Address address) {
        return first.compareTo(address) <= 0 && address.compareTo(last) <= 0;
    }

    boolean overlaps(AddressRange other) {
        return first.compareTo(other.last) <= 0 && other.first.compareTo(last) <= 0;
    }

    /** What is left without the other's addresses: none, one or two ranges. */
    List<AddressRange> without(AddressRange other) {
        if (!overlaps(other)) {
            return List.of(this);
        }
        List<AddressRange> left = new ArrayList<>();
        if (first.compareTo(other.first) < 0) {
            left.add(new AddressRange(first, other.first.plus(BigInteger.ONE.negate())));
        }
        if (other.last.compareTo(last) < 0) {
            left.add(new AddressRange(other.last.next(), last));
        }
        return left;
    }

    BigInteger size() {
        return last.value().subtract(first.value()).add(BigInteger.ONE);
    }

    /** The same addresses, each in one range only. */
    static List<AddressRange> merged(List<AddressRange> ranges) {
        List<AddressRange> merged = new ArrayList<>();
        for (AddressRange range : ranges.stream()
                .sorted(Comparator.comparing(AddressRange::first))
                .toList()) {
            if (!merged.isEmpty() && merged.getLast().overlaps(range)) {
                AddressRange before = merged.removeLast();
                Address last = before.last.compareTo(range.last) >= 0 ? before.last : range.last;
                merged.add(new AddressRange(before.first, last));
            } else {
                merged.add(range);
            }
        }
        return merged;
    }
}
