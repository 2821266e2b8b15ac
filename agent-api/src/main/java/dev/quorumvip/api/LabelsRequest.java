package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Body of {@code PUT /v1/members/{id}/labels}.
 *
 * @param labels all labels of the member, in Kubernetes' syntax, at most 128; those that it has and that are not here
 *     are taken away, also those of its own configuration, which counts for its labels no more
 * @param ifLabels all labels that the member must have now. Agents before 0.4.0 refuse the field
 */
public record LabelsRequest(
        Map<String, String> labels,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, String> ifLabels) {
    public LabelsRequest {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }

    /** Without a condition. */
    public LabelsRequest(Map<String, String> labels) {
        this(labels, null);
    }
}
