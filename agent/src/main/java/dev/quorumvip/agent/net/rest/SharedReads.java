package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.runtime.SharedAnswers;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.ProblemReason;
import java.util.Map;

/** The routes that read all VIPs. One of them runs at a time, and requests that wait for the same one share its response. */
final class SharedReads {
    private final SharedAnswers<Response> responses = new SharedAnswers<>();

    /** Whether an earlier response, which may still be in memory, leaves no room for the next one and its copy. */
    private volatile boolean huge;

    /** Adds a route whose JSON does not depend on the request. */
    void addTo(Router router, Operation operation, SharedAnswers.Source<?, ControlPlaneException> json) {
        router.add(operation, request -> answer(operation.template, () -> json(json.answer())));
    }

    private Response json(Object value) {
        byte[] body = huge ? Json.bytesInPlace(value) : Json.bytes(value);
        huge |= body.length > HttpLimits.UNREAD_BYTES / 2;
        return new Response(200, "application/json", Map.of(), body);
    }

    /** @param question equal for requests that have the same response */
    Response answer(String question, SharedAnswers.Source<Response, ControlPlaneException> response)
            throws ControlPlaneException {
        try {
            return responses.get(question, response);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Problems.unavailable(ProblemReason.BUSY, "the request was cancelled");
        }
    }
}
