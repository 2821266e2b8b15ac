package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.net.rest.Operation.Parameter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Serves the web page for people, {@code GET /}, and the description of the API. The page gets its data from {@code
 * /v1/status} and {@code /v1/events}, so it shows only what its user may read anyway.
 */
final class FileRoutes {
    /** The files of the page. No others are served. */
    private static final Set<String> PAGE =
            Set.of("index.html", "style.css", "page.js", "feed.js", "moves.js", "words.js");

    /** The browser runs no code but that of these files, whatever text users put into names and messages. */
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:;"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "no-referrer");

    private FileRoutes() {}

    static void addTo(Router router) {
        router.add(
                new Operation(
                                "GET",
                                "/",
                                "page",
                                "Get the status web page, which shows machines, virtual IPs and recent moves")
                        .repliesText("text/html", "The page"),
                request -> page("index.html"));
        router.add(
                new Operation("GET", "/page/{file}", "pageFile", "Get a script or style sheet of the status web page")
                        .with(new Parameter("path", "file", "The name of the file."))
                        .repliesText("text/css", "The file")
                        .repliesText("text/javascript", "The file")
                        .errors(404),
                request -> page(request.parameter("file")));
        router.add(
                new Operation("GET", "/openapi.json", "openApi", "Get this OpenAPI document")
                        .replies(200, Map.class, "OpenAPI 3.1"),
                request -> new Response(200, Operation.JSON, Map.of(), read("openapi.json")));
    }

    private static Response page(String name) throws UnknownNameException {
        if (!PAGE.contains(name)) {
            throw new UnknownNameException("file of the page", name);
        }
        String type = name.endsWith(".js") ? "javascript" : name.substring(name.indexOf('.') + 1);
        return new Response(200, "text/" + type + "; charset=utf-8", HEADERS, read("page/" + name));
    }

    /** Files are rarely asked for, so they are not kept in memory. */
    private static byte[] read(String name) {
        try (InputStream in = FileRoutes.class.getResourceAsStream(name)) {
            return Objects.requireNonNull(in, name).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
