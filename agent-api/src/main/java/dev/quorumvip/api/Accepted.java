package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The change is committed to the log. The addresses are updated within a few lease durations.
 *
 * @param warnings Human-readable warnings about the request. Omitted if there are none.
 * @param outages Only for a dry run: the changes that would leave a served virtual IP without a node, as human-readable texts.
 *     Omitted if there are none.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Accepted(
        @Schema(values = {"OK"}) String message,
        @Nullable List<String> warnings,
        @Nullable List<String> outages) {
    /** With nothing to say. */
    public static final Accepted OK = new Accepted("OK", null);

    public Accepted {
        warnings = warnings == null ? null : List.copyOf(warnings);
        outages = outages == null ? null : List.copyOf(outages);
    }

    public Accepted(String message, @Nullable List<String> warnings) {
        this(message, warnings, null);
    }

    /** A copy with the outages that a dry run has found. */
    public Accepted withOutages(List<String> found) {
        return new Accepted(message, warnings, found.isEmpty() ? null : found);
    }

    /** With whatever there is to say. */
    public static Accepted with(List<String> warnings) {
        return warnings.isEmpty() ? OK : new Accepted("OK", warnings);
    }
}
