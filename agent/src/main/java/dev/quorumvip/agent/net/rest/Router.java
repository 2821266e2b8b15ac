package dev.quorumvip.agent.net.rest;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the handler for a method and a path.
 *
 * <p>A route's template is a path in which a {@code {parameter}} stands for exactly one segment that is not empty. A path
 * must match only one template. Routes with {@code GET} also serve {@code HEAD} (RFC 9110 §9.1).
 */
final class Router {
    private final List<Route> routes = new ArrayList<>();

    sealed interface Match {
        record Found(Handler handler, Map<String, String> parameters) implements Match {}

        /** The path has routes, but for other methods. */
        record WrongMethod(SortedSet<String> allowed) implements Match {}

        record NoSuchPath() implements Match {}
    }

    private record Route(Operation operation, Handler handler) {
        private Optional<Map<String, String>> parametersOf(List<String> path) {
            List<String> segments = segments(operation.template);
            if (segments.size() != path.size()) {
                return Optional.empty();
            }
            Map<String, String> parameters = new HashMap<>();
            for (int i = 0; i < segments.size(); i++) {
                String segment = segments.get(i);
                String given = path.get(i);
                if (segment.startsWith("{")) {
                    if (given.isEmpty()) {
                        return Optional.empty();
                    }
                    parameters.put(segment.substring(1, segment.length() - 1), given);
                } else if (!segment.equals(given)) {
                    return Optional.empty();
                }
            }
            return Optional.of(parameters);
        }
    }

    void add(Operation operation, Handler handler) {
        routes.add(new Route(operation, handler));
    }

    List<Operation> operations() {
        return routes.stream().map(Route::operation).toList();
    }

    /**
     * @param method case-sensitive
     * @param rawPath with its percent-encoding, and without the query
     */
    Match match(String method, String rawPath) {
        List<String> path = segments(rawPath).stream().map(Router::decoded).toList();
        SortedSet<String> allowed = new TreeSet<>();
        for (Route route : routes) {
            Optional<Map<String, String>> parameters = route.parametersOf(path);
            if (parameters.isEmpty()) {
                continue;
            }
            boolean get = route.operation().method.equals("GET");
            if (route.operation().method.equals(method) || (get && method.equals("HEAD"))) {
                return new Match.Found(route.handler(), parameters.get());
            }
            allowed.add(route.operation().method);
            if (get) {
                allowed.add("HEAD");
            }
        }
        return allowed.isEmpty() ? new Match.NoSuchPath() : new Match.WrongMethod(allowed);
    }

    private static List<String> segments(String path) {
        return List.of(path.split("/", -1));
    }

    /** Segments are decoded after splitting, so an encoded slash is part of one. In a path, a plus is not a space. */
    private static String decoded(String segment) {
        return URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** Handles the requests of one route. Throws {@link ControlPlaneException} to reject one. */
    @FunctionalInterface
    interface Handler {
        Response handle(Request request) throws ControlPlaneException;
    }
}
