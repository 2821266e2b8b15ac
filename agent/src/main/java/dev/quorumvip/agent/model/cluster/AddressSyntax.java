package dev.quorumvip.agent.model.cluster;

import dev.quorumvip.api.IpText;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.regex.Pattern;

/** The syntax of host names and ports. */
public final class AddressSyntax {

    private static final Pattern MAYBE_PORT = Pattern.compile(".*[^:]:[0-9]{4,5}");
    private static final Pattern PORT = Pattern.compile("[0-9]{1,5}");

    /** RFC 1123 §2.1: labels of letters, digits and inner hyphens, separated by dots. */
    private static final Pattern HOST_NAME =
            Pattern.compile("(?=.{1,253}$)(?!-)[A-Za-z0-9-]{1,63}(?<!-)(\\.(?!-)[A-Za-z0-9-]{1,63}(?<!-))*\\.?");

    private AddressSyntax() {}

    /**
     * An address in two halves.
     *
     * @param host what stands before the port, without brackets
     * @param bracketed whether it is written as an IPv6 address
     * @param port 1 to 65535
     */
    public record Parts(String host, boolean bracketed, int port) {}

    /**
     * Takes host and port apart.
     *
     * @param shape what should have been written, for messages
     * @param defaultPort the port of a text that names none
     * @throws IllegalArgumentException if the text has not this shape
     */
    public static Parts split(String written, String shape, int defaultPort) {
        String text = written.strip();
        int colon = text.lastIndexOf(':');
        boolean bracketed = text.startsWith("[");
        if (colon < 0 || (bracketed && text.endsWith("]"))) {
            return new Parts(IpText.withoutBrackets(text), bracketed, defaultPort);
        }
        if (bracketed && !text.substring(0, colon).endsWith("]")) {
            throw new IllegalArgumentException("'" + text + "' is not " + shape + ": write [2001:db8::1]:8800");
        }
        // In 2001:db8::1:8800 the last group may be meant as a port; that is refused below.
        if (!bracketed && text.indexOf(':') < colon && !MAYBE_PORT.matcher(text).matches()) {
            return new Parts(text, true, defaultPort);
        }
        String host = bracketed ? text.substring(1, colon - 1) : text.substring(0, colon);
        if (!bracketed && host.contains(":")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not " + shape + ": write an IPv6 address in brackets, as in [2001:db8::1]:8800");
        }
        if (host.isEmpty()) {
            throw new IllegalArgumentException("'" + text + "' has nothing before the port: write " + shape);
        }
        return new Parts(host, bracketed, port(text.substring(colon + 1)));
    }

    /** Whether the text is a host name, and not an IP address or an attempt at one. */
    public static boolean isHostName(String text) {
        return HOST_NAME.matcher(text).matches() && !IpText.looksLikeAddress(text);
    }

    /**
     * Reads a port number.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static int port(String text) {
        if (!PORT.matcher(text).matches()) {
            throw new IllegalArgumentException("port '" + text + "' is not a number from 1 to 65535");
        }
        int port = Integer.parseInt(text);
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("port " + port + " is not from 1 to 65535");
        }
        return port;
    }

    /**
     * A scope means something on one machine only, and an address with one cannot even be read on a machine without
     * that interface: in the log it would stop every other node.
     */
    static void refuseScope(InetAddress ip) {
        boolean scoped = ip instanceof Inet6Address v6 && (v6.getScopeId() != 0 || v6.getScopedInterface() != null);
        if (scoped) {
            throw new IllegalArgumentException(
                    "address " + ip.getHostAddress() + " has an IPv6 scope, which is not valid on other machines");
        }
    }
}
