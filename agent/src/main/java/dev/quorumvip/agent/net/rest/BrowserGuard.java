package dev.quorumvip.agent.net.rest;

import com.sun.net.httpserver.Headers;
import java.net.InetAddress;

/**
 * Recognizes changes that a browser sends for a page of another site. Browsers add {@code Origin} to each such request, and a page
 * can neither remove nor forge it (WHATWG Fetch, "forbidden request-header"). Programs do not send it.
 *
 * @param ownHost the host in {@code --bind-http}
 */
record BrowserGuard(String ownHost) {
    static final String DENIAL =
            "cross-site requests from a browser are not allowed to make changes. An authenticating proxy must either "
                    + "serve HTTPS or remove the Origin header";

    boolean isCrossSite(Headers request) {
        String origin = request.getFirst("Origin");
        String site = request.getFirst("Sec-Fetch-Site");
        if (site != null && !site.equals("same-origin") && !site.equals("none")) {
            return true;
        }
        if (origin == null) {
            return false;
        }
        // DNS rebinding makes a foreign page same-origin, but only over plain HTTP: it has no certificate for this
        // server.
        if (site != null && origin.startsWith("https://")) {
            return false;
        }
        String host = request.getFirst("Host");
        boolean sameOrigin = origin.equalsIgnoreCase("http://" + host) || origin.equalsIgnoreCase("https://" + host);
        return !sameOrigin || !namesThisServer(request);
    }

    /** Whether the header {@code Host} is one that no foreign name server controls. */
    boolean namesThisServer(Headers request) {
        String authority = request.getFirst("Host");
        if (authority == null) {
            return true;
        }
        String host = authority.replaceFirst(":[0-9]*$", "");
        if (host.equalsIgnoreCase("localhost") || host.equalsIgnoreCase(ownHost)) {
            return true;
        }
        try {
            InetAddress unused = InetAddress.ofLiteral(host);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
