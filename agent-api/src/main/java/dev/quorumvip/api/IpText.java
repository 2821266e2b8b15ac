package dev.quorumvip.api;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads and writes IP addresses. */
public final class IpText {
    /** Several groups of zeros in a row; a single one is not shortened (RFC 5952 §4.2.2). */
    private static final Pattern ZEROS = Pattern.compile("\\b0(:0)+\\b");

    /**
     * Four decimal numbers without leading zeros, or groups of at most four digits (RFC 4291 §2.2). The JDK takes more: to it,
     * {@code 192.0.2} is 192.0.0.2.
     */
    private static final Pattern STRICT = Pattern.compile(
            "(0|[1-9][0-9]{0,2})(\\.(0|[1-9][0-9]{0,2})){3}|(?=.*:)(?!.*\\p{XDigit}{5})[\\p{XDigit}:.]{2,45}");

    private static final Pattern NO_NAME = Pattern.compile("[0-9.]+|.*:.*", Pattern.DOTALL);

    private IpText() {}

    /**
     * Reads an IP address, without asking a name server.
     *
     * @throws IllegalArgumentException with the text and the reason
     */
    public static InetAddress parse(String text) {
        if (text.contains("%")) {
            throw new IllegalArgumentException("'" + text + "' has a zone: give an address without one");
        }
        InetAddress ip =
                literal(text).orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not an IP address"));
        if (text.contains(":") && ip instanceof Inet4Address) {
            throw new IllegalArgumentException("'" + text + "' is an IPv4 address in IPv6 form: write " + of(ip));
        }
        return ip;
    }

    /** Empty if it is no address. The result for {@code ::ffff:192.0.2.1} is an IPv4 address (RFC 4291 §2.5.5.2). */
    static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(text).filter(STRICT.asMatchPredicate()).map(InetAddress::ofLiteral);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether a host is written as an IP address, valid or not. A mistyped address must not be taken for a name. */
    public static boolean looksLikeAddress(String host) {
        return NO_NAME.matcher(host).matches();
    }

    /** Whether the host of a URL is a name or an address, but not a mistyped IPv4 address. */
    public static boolean isUrlHost(@Nullable String host) {
        return host != null
                && (host.startsWith("[")
                        || !looksLikeAddress(host)
                        || literal(host).isPresent());
    }

    /** {@code 2001:db8::1} for {@code [2001:db8::1]}; any other text is unchanged. */
    public static String withoutBrackets(String text) {
        return text.replaceFirst("^\\[(.*:.*)]$", "$1");
    }

    /** The text of {@code ip}, without a zone; {@code 2001:db8::10} where the JDK writes {@code 2001:db8:0:0:0:0:0:10}. */
    public static String of(InetAddress ip) {
        if (ip instanceof Inet4Address) {
            return ip.getHostAddress();
        }
        String text = ip.getHostAddress().replaceFirst("%.*", "");
        // RFC 5952 §4.2.3: the longest, and the first of those that are as long.
        return ZEROS.matcher(text)
                .results()
                .min(Comparator.comparingInt((MatchResult run) -> run.start() - run.end())
                        .thenComparingInt(run -> run.start()))
                .map(run -> (run.start() == 0 ? ":" : text.substring(0, run.start()))
                        + (run.end() == text.length() ? ":" : text.substring(run.end())))
                .orElse(text);
    }
}
