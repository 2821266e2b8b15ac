package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The change is committed to the log. The addresses are updated within a few lease durations.
 *
 * @param warnings Human-readable warnings about the request. Omitted if there are none.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Accepted(
        @Schema(values = {"OK"}) String message, @Nullable List<String> warnings) {
    /** With nothing to say. */
    public static final Accepted OK = new Accepted("OK", null);

    public Accepted {
        warnings = warnings == null ? null : List.copyOf(warnings);
    }

    /** With whatever there is to say. */
    public static Accepted with(List<String> warnings) {
        return warnings.isEmpty() ? OK : new Accepted("OK", warnings);
    }
}
