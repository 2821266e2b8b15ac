package dev.quorumvip.agent.net.rest;

import com.sun.net.httpserver.HttpExchange;
import dev.quorumvip.agent.linux.connection.LocalClients;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Decides without TLS, by the user who owns the client's end of the connection. The kernel knows it for clients on this machine.
 *
 * @param administrators the uids that may make changes; empty if every client may
 */
record LocalUserAccess(Optional<LongPredicate> administrators, BrowserGuard browsers) implements AccessPolicy {
    private static final LocalClients CLIENTS = LocalClients.ofThisMachine();

    private static final String ONLY_ADMINS =
            "changes are allowed only from the agent's own machine, and only for root, the user who started the agent "
                    + "and the group quorumvip (http-access: admins)";
    private static final String OTHER_CLIENTS =
            "Run the command on the agent's machine or in its container, give the client a certificate (tls-cert-file), "
                    + "or allow every client with 'http-access: anyone'";

    @Override
    public Access accessOf(HttpExchange exchange) {
        boolean reads = AccessPolicy.isRead(exchange.getRequestMethod());
        if (reads && administrators.isEmpty()) {
            return new Access(Level.ALL, "anyone", "");
        }
        if (AccessPolicy.needed(
                        exchange.getRequestMethod(), exchange.getRequestURI().getRawPath())
                == Level.PROBES) {
            return new Access(Level.READ_PUBLIC, "anyone", "");
        }
        long uid;
        try {
            uid = CLIENTS.uid(exchange.getRemoteAddress(), exchange.getLocalAddress());
        } catch (IOException e) {
            return new Access(
                    administrators.isEmpty() ? Level.ALL : Level.READ_PUBLIC,
                    "unknown user",
                    ONLY_ADMINS + ". Your user is unknown, because " + e.getMessage() + ". " + OTHER_CLIENTS);
        }
        String client = "uid " + uid;
        if (administrators.isEmpty()) {
            return new Access(Level.ALL, client, "");
        }
        if (!administrators.get().test(uid)) {
            return new Access(
                    Level.READ_PUBLIC,
                    client,
                    ONLY_ADMINS + ". You are " + client + ". Use sudo, or join the group: "
                            + "'groupadd -f quorumvip && usermod -aG quorumvip NAME'");
        }
        // By DNS rebinding, a page could read with the rights of the administrator who runs the browser.
        return new Access(
                reads && !browsers.namesThisServer(exchange.getRequestHeaders()) ? Level.READ_PUBLIC : Level.ALL,
                client,
                "");
    }
}
