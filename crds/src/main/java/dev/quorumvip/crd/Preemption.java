package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** Whether a virtual IP moves from a healthy node to one that is preferred. */
@Tolerant
@ValidationRule(
        value = "self.policy != 'Delayed' || has(self.delay)",
        message = "'delay' is missing: the policy Delayed requires a delay, such as 30s",
        fieldPath = ".delay",
        reason = "FieldValueRequired")
@ValidationRule(
        value = "self.policy == 'Delayed' || !has(self.delay)",
        message = "'delay' is only allowed with the policy Delayed",
        fieldPath = ".delay",
        reason = "FieldValueForbidden")
public record Preemption(
        @JsonPropertyDescription(
                "When the virtual IP moves to a preferred node. Never: the virtual IP stays on its holder. Always: the"
                        + " virtual IP moves immediately. Delayed: the virtual IP moves after the preferred node has been"
                        + " available for the whole delay.")
        @Default("Never")
        PreemptionPolicy policy,

        @JsonPropertyDescription(
                "How long the preferred node must be available before the virtual IP moves, from 100ms to 24h. Required"
                        + " for the policy Delayed, and not allowed for other policies.")
        @Nullable
        @Size(max = 16)
        @ValidationRule(
                value = Rules.FROM + "100ms" + Rules.TO + "24h" + Rules.END,
                message = "must be a duration from 100ms to 24h, such as 500ms, 2s or 1m")
        String delay) {
    /** It stays where it is. */
    public static final Preemption NEVER = new Preemption(PreemptionPolicy.NEVER, null);

    /** What is left out, or null, is the default. */
    public Preemption {
        policy = policy == null ? PreemptionPolicy.NEVER : policy;
    }
}
