package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The new labels of a member.
 *
 * @param labels All labels of the member, in Kubernetes syntax. The new labels replace the member's current labels. The
 *     labels in its configuration no longer apply.
 * @param ifLabels The request applies only if the member has exactly these labels.
 */
public record LabelsRequest(
        @Schema(max = 128) Map<String, String> labels,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable @Schema(max = 128)
        Map<String, String> ifLabels) {
    public LabelsRequest {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }

    /** Without a condition. */
    public LabelsRequest(Map<String, String> labels) {
        this(labels, null);
    }
}
