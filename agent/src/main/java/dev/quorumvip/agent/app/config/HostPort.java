package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.model.cluster.AddressSyntax;
import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/**
 * A host, by name or address, and a TCP port. Reading one asks no name server.
 *
 * @param host a host name or an IP address without brackets
 * @param port 1 to 65535
 */
public record HostPort(String host, int port) {

    /** The port of the REST endpoints, unless another is given. */
    static final int DEFAULT_PORT = 9900;

    private static final String ANY = "0.0.0.0";

    /**
     * Reads {@code name:port}, {@code 192.0.2.1:port} or {@code [2001:db8::1]:port}; {@code :port} is all addresses of this
     * machine, as in Go's programs. Without a port it is {@value #DEFAULT_PORT}.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    public static HostPort parse(String text) {
        boolean any = text.startsWith(":") && !text.startsWith("::");
        AddressSyntax.Parts parts = AddressSyntax.split(any ? ANY + text : text, "HOST:PORT", DEFAULT_PORT);
        String host = parts.host();
        if (host.matches("[0-9]+") && !text.contains(":")) {
            throw new IllegalArgumentException("'" + text + "' has no host: write 127.0.0.1:" + text + ", or :" + text
                    + " to listen on all addresses");
        }
        if (parts.bracketed() || IpText.looksLikeAddress(host)) {
            return new HostPort(IpText.parse(host).getHostAddress(), parts.port());
        }
        if (!AddressSyntax.isHostName(host)) {
            throw new IllegalArgumentException("'" + host + "' is neither a host name nor an IP address");
        }
        return new HostPort(host, parts.port());
    }

    /**
     * The address to bind or connect to; a host name is resolved now.
     *
     * @throws UnknownHostException if the name does not resolve
     */
    public InetSocketAddress resolve() throws UnknownHostException {
        return new InetSocketAddress(InetAddress.getByName(host), port);
    }

    /** {@code host:port}, an IPv6 address in brackets. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
