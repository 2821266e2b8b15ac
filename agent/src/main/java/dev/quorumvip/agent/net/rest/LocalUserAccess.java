package dev.quorumvip.agent.net.rest;

import com.sun.net.httpserver.HttpExchange;
import dev.quorumvip.agent.linux.netlink.SocketOwners;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/**
 * Decides without TLS, by the user who owns the client's end of the connection. The kernel knows it for clients on this machine.
 *
 * @param administrators the uids that may make changes; empty if every client may
 */
record LocalUserAccess(Optional<LongPredicate> administrators, BrowserGuard browsers) implements AccessPolicy {
    private static final String ONLY_ADMINS =
            "changes are allowed only from the agent's own machine, and only for root, "
                    + "the agent's user and the group quorumvip (http-access: admins)";

    @Override
    public Access accessOf(HttpExchange exchange) {
        boolean reads = AccessPolicy.isRead(exchange.getRequestMethod());
        if (reads && administrators.isEmpty()) {
            return new Access(Level.ALL, "anyone", "");
        }
        OptionalLong uid = OptionalLong.empty();
        String unknown = "this connection does not come from a local process";
        try {
            uid = SocketOwners.of(exchange.getRemoteAddress(), exchange.getLocalAddress());
        } catch (IOException e) {
            unknown = String.valueOf(e.getMessage());
        }
        String client = uid.isPresent() ? "uid " + uid.getAsLong() : "unknown user";
        if (administrators.isEmpty()) {
            return new Access(Level.ALL, client, "");
        }
        if (uid.isEmpty() || !administrators.get().test(uid.getAsLong())) {
            String why = uid.isEmpty()
                    ? "Your user is unknown: " + unknown
                    : "You are " + client + ". Use sudo, or join the group";
            return new Access(Level.READ_PUBLIC, client, ONLY_ADMINS + ". " + why);
        }
        // By DNS rebinding, a page could read with the rights of the administrator who runs the browser.
        return new Access(
                reads && !browsers.namesThisServer(exchange.getRequestHeaders()) ? Level.READ_PUBLIC : Level.ALL,
                client,
                "");
    }
}
