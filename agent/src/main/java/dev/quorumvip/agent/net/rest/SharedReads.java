package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.runtime.SharedAnswers;
import dev.quorumvip.api.ProblemReason;

/** The routes that read all VIPs. One of them runs at a time, and requests that wait for the same one share its response. */
final class SharedReads {
    private final SharedAnswers<Response> responses = new SharedAnswers<>();

    /** Adds a route whose JSON does not depend on the request. */
    void addTo(Router router, Operation operation, SharedAnswers.Source<?, ControlPlaneException> json) {
        router.add(operation, request -> answer(operation.template, () -> Response.json(200, json.answer())));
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
