package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;

/** A condition on a node's labels, as in a Pod's node affinity. */
@JsonInclude(Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
        value = "(self.operator in ['In', 'NotIn']) == (has(self.values) && self.values.size() > 0)",
        message = "is required for the operators In and NotIn, and is not allowed for the other operators",
        fieldPath = ".values")
public record NodeExpression(
        @JsonPropertyDescription("The key of the node label.")
        @Required
        @Size(max = 317)
        @ValidationRule(
                value = "!format.qualifiedName().validate(self).hasValue()",
                message =
                        "must be a label key, such as zone or example.com/zone, made of letters, digits, '-', '_' and '.'")
        String key,

        @JsonPropertyDescription(
                "How the label is matched. In: the label has one of the values. NotIn: the label is missing or has none"
                        + " of the values. Exists: the label is present. DoesNotExist: the label is missing.")
        @Required
        LabelOperator operator,

        @JsonPropertyDescription("The label values to match. Only for the operators In and NotIn.") @Size(max = 16)
        List<@Size(max = 63) String> values) {
    /** Keeps nodes out that Kubernetes itself keeps load balancers from, such as control planes of kubeadm. */
    public static final NodeExpression NOT_EXCLUDED = new NodeExpression(
            "node.kubernetes.io/exclude-from-external-load-balancers", LabelOperator.DOES_NOT_EXIST, List.of());

    /** What is left out, or null, is the default. */
    public NodeExpression {
        values = values == null ? List.of() : List.copyOf(values);
    }

    /** Whether a node with these labels meets it. */
    public boolean isMetBy(Map<String, String> labels) {
        String value = labels.get(key);
        return switch (operator) {
            case IN -> value != null && values.contains(value);
            case NOT_IN -> value == null || !values.contains(value);
            case EXISTS -> value != null;
            case DOES_NOT_EXIST -> value == null;
        };
    }
}
