package dev.quorumvip.agent.net.rest;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.quorumvip.agent.net.rest.Router.Handler;
import dev.quorumvip.agent.net.rest.Router.Match;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Handles each request of the JDK's server: checks access, finds the route, reads the body, runs the handler, answers. Reads
 * and changes have separate limits, so that changes that wait for a quorum do not block reads of the status.
 */
record Dispatcher(
        Router router,
        AccessPolicy access,
        BrowserGuard browsers,
        CallLimiter reads,
        CallLimiter changes,
        StreamLimiter streams,
        BodyLimiter bodies,
        WriteTimeout writes)
        implements HttpHandler {
    private static final Logger log = LoggerFactory.getLogger(Dispatcher.class);

    /** Tells {@link HttpExchange#sendResponseHeaders} to send the body in chunks. */
    private static final long UNKNOWN_LENGTH = 0;

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            AccessPolicy.Access client = access.accessOf(exchange);
            Response response;
            try {
                response = answer(exchange, client);
                if (client.level() == AccessPolicy.Level.READ_PUBLIC) {
                    response = Redaction.in(response);
                }
            } catch (RuntimeException | Error e) {
                log.atError()
                        .setCause(e)
                        .addKeyValue("reason", Objects.requireNonNullElse(e.getMessage(), e.toString()))
                        .log("a REST handler failed");
                response = Problems.internalError();
            }
            logChange(exchange, client, response);
            if (!client.keepsConnection()) {
                response = response.with("Connection", "close");
            }
            Response.Stream stream = response.stream();
            if (stream == null || exchange.getRequestMethod().equals("HEAD")) {
                sendIfThereIsRoom(exchange, response);
            } else if (streams.enter(stream)) {
                try {
                    send(exchange, response, stream);
                } finally {
                    streams.leave(stream);
                }
            } else {
                sendWhole(exchange, Problems.tooManyStreams());
            }
        }
    }

    private Response answer(HttpExchange exchange, AccessPolicy.Access client) throws IOException {
        String method = exchange.getRequestMethod();
        String path = exchange.getRequestURI().getRawPath();
        if (client.level().compareTo(AccessPolicy.needed(method, path)) < 0) {
            return Problems.forbidden(client.denial());
        }
        boolean safe = AccessPolicy.isRead(method);
        if (!safe && browsers.isCrossSite(exchange.getRequestHeaders())) {
            return Problems.forbidden(BrowserGuard.DENIAL);
        }
        return switch (router.match(method, path)) {
            case Match.NoSuchPath none -> Problems.noSuchPath();
            case Match.WrongMethod(SortedSet<String> allowed) -> Problems.wrongMethod(allowed);
            case Match.Found(Handler handler, Map<String, String> parameters) -> {
                boolean hasBody = method.equals("PUT") || method.equals("POST");
                // One byte more than allowed is enough to know that the body is too large.
                byte[] body = hasBody ? exchange.getRequestBody().readNBytes(HttpLimits.BODY_BYTES + 1) : new byte[0];
                if (body.length > HttpLimits.BODY_BYTES) {
                    yield Problems.bodyTooLarge();
                }
                yield (safe ? reads : changes)
                        .call(
                                handler,
                                new Request(
                                        parameters,
                                        body,
                                        exchange.getRequestURI().getRawQuery(),
                                        exchange.getRequestHeaders().getFirst("Last-Event-ID"),
                                        Preconditions.of(exchange.getRequestHeaders())),
                                HttpLimits.extraTime(
                                        exchange.getRequestHeaders().getFirst("Prefer")));
            }
        };
    }

    /** Refused requests changed nothing, and anyone could fill the log with them. One that timed out may still take effect. */
    private static void logChange(HttpExchange exchange, AccessPolicy.Access client, Response response) {
        if (!AccessPolicy.isRead(exchange.getRequestMethod())) {
            log.atLevel(response.status() / 100 == 4 ? Level.DEBUG : Level.INFO)
                    .addKeyValue(
                            "request",
                            exchange.getRequestMethod() + " "
                                    + exchange.getRequestURI().toASCIIString())
                    .addKeyValue("by", client.client())
                    .addKeyValue(
                            "from", exchange.getRemoteAddress().getAddress().getHostAddress())
                    .addKeyValue("status", response.status())
                    .log("change requested");
        }
    }

    private void sendIfThereIsRoom(HttpExchange exchange, Response response) throws IOException {
        if (!bodies.enter(response.body())) {
            sendWhole(exchange, Problems.tooManySlowReaders());
            return;
        }
        try {
            sendWhole(exchange, response);
        } finally {
            bodies.leave(response.body());
        }
    }

    /** Closes the exchange within the time limit as well, because only that sends what is buffered. */
    private void sendWhole(HttpExchange exchange, Response response) throws IOException {
        writes.within(() -> {
            setHeaders(exchange, response);
            boolean head = exchange.getRequestMethod().equals("HEAD");
            if (head && response.stream() == null) {
                exchange.getResponseHeaders().set("Content-Length", String.valueOf(response.body().length));
            }
            exchange.sendResponseHeaders(response.status(), head ? -1 : response.body().length);
            byte[] body = response.body();
            for (int at = 0; !head && at < body.length; at += HttpLimits.WRITE_BYTES) {
                exchange.getResponseBody().write(body, at, Math.min(HttpLimits.WRITE_BYTES, body.length - at));
            }
            exchange.close();
        });
    }

    private void send(HttpExchange exchange, Response response, Response.Stream stream) throws IOException {
        writes.within(() -> {
            setHeaders(exchange, response);
            exchange.sendResponseHeaders(response.status(), UNKNOWN_LENGTH);
        });
        OutputStream out = exchange.getResponseBody();
        stream.writeTo(bytes -> writes.within(() -> {
            out.write(bytes);
            out.flush();
        }));
        writes.within(exchange::close);
    }

    private static void setHeaders(HttpExchange exchange, Response response) {
        exchange.getResponseHeaders().set("Content-Type", response.contentType());
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        response.headers().forEach(exchange.getResponseHeaders()::set);
    }
}
