package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.FieldError;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.Problem;
import dev.quorumvip.api.ProblemReason;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** The error responses, as {@code application/problem+json} (RFC 9457). */
final class Problems {
    static final String MEDIA_TYPE = "application/problem+json";

    private Problems() {}

    /** The request was rejected by the agent. */
    static Response of(ControlPlaneException refusal) {
        String message = String.valueOf(refusal.getMessage());
        return switch (refusal) {
            case InvalidRequestException invalid ->
                problem(
                        400,
                        invalid.reason(),
                        message,
                        invalid.field(),
                        invalid.errors().size() == 1 ? null : invalid.errors());
            case UnknownNameException unknown -> problem(404, unknown.reason(), message, null);
            case ConflictException conflict ->
                problem(
                        conflict.reason() == ProblemReason.PRECONDITION_FAILED ? 412 : 409,
                        conflict.reason(),
                        message,
                        conflict.field());
            case ClusterUnavailableException lost -> unavailable(lost.reason(), message);
        };
    }

    static Response tooManySlowReaders() {
        return unavailable(ProblemReason.BUSY, "other clients are still reading large responses; try again");
    }

    static Response tooManyStreams() {
        return unavailable(
                ProblemReason.BUSY,
                "all " + HttpLimits.STREAMS
                        + " streams of this agent are in use; use another agent, or add follow=false");
    }

    static Response forbidden(String why) {
        return problem(403, ProblemReason.FORBIDDEN, why, null);
    }

    static Response noSuchPath() {
        return problem(
                404, ProblemReason.UNKNOWN_PATH, "there is no such path; GET /openapi.json lists all paths", null);
    }

    /** RFC 9110 §15.5.6: a 405 must have the header {@code Allow}. */
    static Response wrongMethod(SortedSet<String> allowed) {
        String methods = String.join(", ", allowed);
        return problem(405, ProblemReason.METHOD_NOT_ALLOWED, "this path allows " + methods, null)
                .with("Allow", methods);
    }

    /** This closes the connection, because the client may still be sending the rest of the body. */
    static Response bodyTooLarge() {
        return problem(
                        413,
                        ProblemReason.BODY_TOO_LARGE,
                        "the body is longer than " + HttpLimits.BODY_BYTES + " bytes",
                        JsonBody.BODY)
                .with("Connection", "close");
    }

    /** A bug in the agent. The details are in its log only. */
    static Response internalError() {
        return problem(500, ProblemReason.INTERNAL_ERROR, "the agent failed to answer; see the agent's log", null);
    }

    /** The client should try again after a second. */
    static Response unavailable(ProblemReason reason, String message) {
        return problem(503, reason, message, null).with("Retry-After", "1");
    }

    private static Response problem(int status, ProblemReason reason, String message, @Nullable String field) {
        return problem(status, reason, message, field, null);
    }

    private static Response problem(
            int status,
            ProblemReason reason,
            String message,
            @Nullable String field,
            @Nullable List<FieldError> errors) {
        Problem problem = new Problem("about:blank", title(status), status, message, message, reason, field, errors);
        return new Response(status, MEDIA_TYPE, Map.of(), Json.bytes(problem));
    }

    /** RFC 9110 §15. */
    private static String title(int status) {
        return switch (status) {
            case 400 -> "Bad Request";
            case 403 -> "Forbidden";
            case 404 -> "Not Found";
            case 405 -> "Method Not Allowed";
            case 409 -> "Conflict";
            case 412 -> "Precondition Failed";
            case 413 -> "Content Too Large";
            case 500 -> "Internal Server Error";
            case 503 -> "Service Unavailable";
            default -> throw new IllegalArgumentException("no title for " + status);
        };
    }
}
