package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.model.definition.ObjectFields;
import dev.quorumvip.api.ProblemReason;
import java.util.Optional;
import java.util.SortedMap;

/** The body of {@code PUT /v1/members/{id}/labels}, {@link dev.quorumvip.api.LabelsRequest}. */
record LabelsBody(SortedMap<String, String> labels, Optional<SortedMap<String, String>> expected) {
    /** A Kubernetes node has about thirty labels. Each has at most 380 bytes. */
    private static final int MOST_LABELS = 128;

    static LabelsBody read(byte[] bytes) throws InvalidRequestException {
        JsonBody body = JsonBody.read(bytes, "labels", "ifLabels");
        ObjectFields fields = body.fields();
        if (!fields.has("labels")) {
            fields.problem("labels", ProblemReason.MISSING_FIELD, "'labels' is missing");
        }
        LabelsBody read = new LabelsBody(
                fields.labels("labels", MOST_LABELS),
                fields.has("ifLabels") ? Optional.of(fields.labels("ifLabels", MOST_LABELS)) : Optional.empty());
        body.check();
        return read;
    }
}
