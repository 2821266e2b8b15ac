package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An error response (RFC 9457).
 *
 * @param type Always about:blank. Use reason to tell errors apart.
 * @param title The HTTP status in words.
 * @param detail What was wrong, and how to correct it if that is known.
 * @param message The same as detail, for clients of dqlite-vip.
 * @param field The invalid field. Omitted if the error is not about exactly one field.
 * @param errors All problems in the request. Omitted if there was only one problem.
 */
public record Problem(
        String type,
        String title,
        @Schema(min = 400, max = 599) int status,
        String detail,
        String message,
        ProblemReason reason,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String field,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<FieldError> errors) {
    public Problem {
        errors = errors == null ? null : List.copyOf(errors);
    }
}
