package dev.quorumvip.api;

import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which texts may become a virtual IP: {@code ADDRESS/PREFIX} with a unicast IPv4 or IPv6 address that a host on that
 * subnet can have. IPv6 addresses of the link's own ({@code fe80::/10}) are among them: a virtual IP lives on one
 * segment anyway.
 */
public final class VipAddressSyntax {
    private static final Pattern DOTTED_QUAD =
            Pattern.compile("(\\d{1,9})\\.(\\d{1,9})\\.(\\d{1,9})\\.(\\d{1,9})/(\\d{1,9})");

    private static final Pattern COLONS = Pattern.compile("([0-9a-fA-F:.]{2,45})/(\\d{1,9})");

    private static final Pattern MASK = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    private static final Pattern SPACE_AT_ENDS = Pattern.compile("^[\\h\\v]++|(?<![\\h\\v])[\\h\\v]++\\z");

    private VipAddressSyntax() {}

    /**
     * Accepts {@code ADDRESS/PREFIX}, such as {@code 10.0.0.5/24} or {@code 2001:db8::5/64}.
     *
     * @throws VipAddressException with the reason, when it is not of that form or no host can have it
     */
    public static void check(String text) throws VipAddressException {
        var unused = parse(text);
    }

    /**
     * The one text of what {@link #check} accepts: an IPv6 address in the form of RFC 5952, such as
     * {@code 2001:db8::5/64} for {@code 2001:DB8:0::0005/64}.
     *
     * @throws VipAddressException as {@code check} does
     */
    public static String canonical(String text) throws VipAddressException {
        return IpText.of(parse(text)) + text.substring(text.indexOf('/'));
    }

    /**
     * Rewrites the other usual forms of an address for {@link #check}: without spaces, without the brackets of {@code
     * [2001:db8::5]/64}, and with a prefix length for a mask such as {@code /255.255.255.0}. An address without a prefix
     * stays without one. Nothing else is validated.
     *
     * @throws VipAddressException if the ones of a mask are not contiguous
     */
    public static String normalize(String text) throws VipAddressException {
        String[] parts = text.split("/", 2);
        String address = IpText.withoutBrackets(SPACE_AT_ENDS.matcher(parts[0]).replaceAll(""));
        if (parts.length == 1) {
            return address;
        }
        String prefix = SPACE_AT_ENDS.matcher(parts[1]).replaceAll("");
        boolean isMask = address.indexOf(':') < 0 && MASK.matcher(prefix).matches();
        return address + "/" + (isMask ? Integer.toString(lengthOfMask(text, prefix)) : prefix);
    }

    /**
     * Checks an address without a prefix, and returns it as a single address: {@code 10.0.0.5/32} for {@code 10.0.0.5}.
     *
     * @throws VipAddressException as {@code check} does
     */
    public static String single(String address) throws VipAddressException {
        String cidr = address + (address.contains(":") ? "/128" : "/32");
        try {
            return canonical(cidr);
        } catch (VipAddressException e) {
            // The message quotes what the user wrote.
            throw new VipAddressException(
                    e.reason(), String.valueOf(e.getMessage()).replace("'" + cidr + "'", "'" + address + "'"));
        }
    }

    private static int lengthOfMask(String text, String mask) throws VipAddressException {
        int bits = IpText.literal(mask).map(ip -> Cidr.number(ip).intValue()).orElse(1);
        if (Integer.bitCount(bits) + Integer.numberOfTrailingZeros(bits) != Integer.SIZE) {
            throw refuse(
                    ProblemReason.NOT_CIDR, text, mask + " is not a netmask; write for example /255.255.255.0 or /24");
        }
        return Integer.bitCount(bits);
    }

    private static InetAddress parse(String text) throws VipAddressException {
        boolean v6 = text.indexOf(':') >= 0;
        InetAddress ip = v6 ? ipv6(text) : ipv4(text);
        int bits = v6 ? 128 : 32;
        int prefixLength = decimal(text, text.substring(text.indexOf('/') + 1));
        if (prefixLength < 1 || prefixLength > bits) {
            throw refuse(ProblemReason.PREFIX_OUT_OF_RANGE, text, "the prefix must be 1 to " + bits);
        }
        refuseUnservable(text, ip, v6);
        // A link of two hosts has no other addresses (RFC 3021, RFC 6164), and one host alone neither.
        if (prefixLength < bits - 1) {
            refuseSubnetEnds(text, new Cidr(ip, prefixLength), v6);
        }
        return ip;
    }

    private static InetAddress ipv6(String text) throws VipAddressException {
        if (text.indexOf('%') >= 0) {
            throw refuse(
                    ProblemReason.SCOPED_ADDRESS,
                    text,
                    "an IPv6 zone is not allowed. Remove the zone and set the interface instead");
        }
        Matcher matcher = COLONS.matcher(text);
        if (!matcher.matches()) {
            throw refuse(ProblemReason.NOT_CIDR, text, "expected ADDRESS/PREFIX, such as 2001:db8::5/64");
        }
        String literal = matcher.group(1);
        InetAddress ip = IpText.literal(literal)
                .orElseThrow(() -> refuse(
                        ProblemReason.NOT_CIDR,
                        text,
                        literal + " is not an IPv6 address; expected an address such as 2001:db8::5/64"));
        if (ip instanceof Inet4Address) {
            throw refuse(
                    ProblemReason.IPV4_MAPPED_ADDRESS,
                    text,
                    "this is an IPv4 address in IPv6 form; write " + ip.getHostAddress());
        }
        return ip;
    }

    private static InetAddress ipv4(String text) throws VipAddressException {
        Matcher matcher = DOTTED_QUAD.matcher(text);
        if (!matcher.matches()) {
            throw refuse(
                    ProblemReason.NOT_CIDR, text, "expected ADDRESS/PREFIX, such as 10.0.0.5/24 or 2001:db8::5/64");
        }
        for (int group = 1; group <= 4; group++) {
            String octet = matcher.group(group);
            if (decimal(text, octet) > 255) {
                throw refuse(
                        ProblemReason.NOT_CIDR, text, octet + " is over 255; expected an address such as 10.0.0.5/24");
            }
        }
        return IpText.parse(text.substring(0, text.indexOf('/')));
    }

    private static int decimal(String text, String digits) throws VipAddressException {
        if (digits.length() > 1 && digits.startsWith("0")) {
            throw refuse(
                    ProblemReason.LEADING_ZERO,
                    text,
                    digits + " could be read as octal; write it without leading zeros");
        }
        return Integer.parseInt(digits);
    }

    private static void refuseUnservable(String text, InetAddress ip, boolean v6) throws VipAddressException {
        int first = Byte.toUnsignedInt(ip.getAddress()[0]);
        if (ip.isAnyLocalAddress()) {
            throw refuse(ProblemReason.UNSPECIFIED_ADDRESS, text, IpText.of(ip) + " is the unspecified address");
        } else if (ip.isLoopbackAddress()) {
            throw refuse(
                    ProblemReason.LOOPBACK_ADDRESS, text, (v6 ? "::1" : "127.0.0.0/8") + " never leaves a machine");
        } else if (ip.isMulticastAddress()) {
            throw refuse(ProblemReason.MULTICAST_ADDRESS, text, (v6 ? "ff00::/8" : "224.0.0.0/4") + " is multicast");
        } else if (v6) {
            if (((Inet6Address) ip).isIPv4CompatibleAddress()) {
                throw refuse(
                        ProblemReason.RESERVED_ADDRESS,
                        text,
                        "::/96 (IPv4-compatible addresses) is deprecated (RFC 4291)");
            }
        } else if (ip.getHostAddress().equals("255.255.255.255")) {
            throw refuse(ProblemReason.BROADCAST_ADDRESS, text, "255.255.255.255 is the limited broadcast address");
        } else if (first == 0) {
            throw refuse(ProblemReason.THIS_NETWORK, text, "0.0.0.0/8 is reserved for hosts that have no address yet");
        } else if (ip.isLinkLocalAddress()) {
            throw refuse(ProblemReason.LINK_LOCAL_ADDRESS, text, "169.254.0.0/16 is reserved for link-local addresses");
        } else if (first >= 240) {
            throw refuse(ProblemReason.RESERVED_ADDRESS, text, "240.0.0.0/4 is reserved");
        }
    }

    private static void refuseSubnetEnds(String text, Cidr cidr, boolean v6) throws VipAddressException {
        BigInteger ip = Cidr.number(cidr.ip());
        if (ip.equals(cidr.first())) {
            throw v6
                    ? refuse(
                            ProblemReason.ANYCAST_ADDRESS,
                            text,
                            "it is the Subnet-Router anycast address (RFC 4291 section 2.6.1); use a host address")
                    : refuse(ProblemReason.NETWORK_ADDRESS, text, "it is the network address; use a host address");
        }
        if (!v6 && ip.equals(cidr.last())) {
            throw refuse(ProblemReason.BROADCAST_ADDRESS, text, "it is the broadcast address; use a host address");
        }
    }

    private static VipAddressException refuse(ProblemReason reason, String text, String why) {
        String shown = text.length() > 64 ? text.substring(0, 64) + "…" : text;
        return new VipAddressException(reason, "'" + shown + "': " + why);
    }
}
