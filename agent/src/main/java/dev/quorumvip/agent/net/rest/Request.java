package dev.quorumvip.agent.net.rest;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request, with its whole body.
 *
 * @param parameters the values of the {@code {parameters}} in the route's path, decoded
 * @param body empty for methods that have none
 * @param query what follows the question mark, with its percent-encoding, or null
 * @param lastEventId the header {@code Last-Event-ID}, which a client of an event stream sends when it reconnects, or null
 * @param preconditions the headers that make a change conditional
 */
@SuppressWarnings("ArrayRecordComponent") // requests are not compared
record Request(
        Map<String, String> parameters,
        byte[] body,
        @Nullable String query,
        @Nullable String lastEventId,
        Preconditions preconditions) {
    String parameter(String name) {
        String value = parameters.get(name);
        if (value == null) {
            throw new IllegalStateException("the route has no {" + name + "}");
        }
        return value;
    }
}
