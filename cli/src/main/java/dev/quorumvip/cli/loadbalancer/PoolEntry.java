package dev.quorumvip.cli.loadbalancer;

import dev.quorumvip.api.Cidr;
import dev.quorumvip.api.IpText;
import java.math.BigInteger;
import java.net.InetAddress;

/** A CIDR or a range of a pool. */
record PoolEntry(String text, int bits, BigInteger first, BigInteger last) {
    /** Like MetalLB and kube-vip, this ignores a CIDR's host bits, and spaces around the addresses. */
    static PoolEntry parse(String given) {
        String[] ends = given.split("-", -1);
        if (ends.length != 2) {
            return of(Cidr.parse(given.strip()).network());
        }
        InetAddress from = IpText.parse(ends[0].strip());
        InetAddress to = IpText.parse(ends[1].strip());
        if (Cidr.bits(from) != Cidr.bits(to) || Cidr.number(from).compareTo(Cidr.number(to)) > 0) {
            throw new IllegalArgumentException(
                    "'" + given + "' is not a range from a lower to a higher address of one family");
        }
        return new PoolEntry(
                IpText.of(from) + "-" + IpText.of(to), Cidr.bits(from), Cidr.number(from), Cidr.number(to));
    }

    static PoolEntry of(InetAddress ip) {
        return of(new Cidr(ip, Cidr.bits(ip)));
    }

    private static PoolEntry of(Cidr cidr) {
        return new PoolEntry(cidr.toString(), Cidr.bits(cidr.ip()), cidr.first(), cidr.last());
    }

    boolean isNarrowerThan(PoolEntry other) {
        return last.subtract(first).compareTo(other.last.subtract(other.first)) < 0;
    }

    boolean contains(InetAddress ip) {
        BigInteger number = Cidr.number(ip);
        return Cidr.bits(ip) == bits && first.compareTo(number) <= 0 && number.compareTo(last) <= 0;
    }
}
