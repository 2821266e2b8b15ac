package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The timing that a virtual IP needs: a profile, or a lease and how often it is renewed. */
@Tolerant
@ValidationRule(
        value = "has(self.profile) != (has(self.leaseDuration) || has(self.renewInterval))",
        message = "set either profile, or both leaseDuration and renewInterval")
@ValidationRule(
        value = "has(self.leaseDuration) == has(self.renewInterval)",
        message = "leaseDuration and renewInterval must be set together",
        reason = "FieldValueRequired")
@ValidationRule(
        value =
                "!has(self.leaseDuration) || !has(self.renewInterval) || !self.leaseDuration.matches(" + Rules.DURATION
                        + ") || !self.renewInterval.matches(" + Rules.DURATION
                        + ") || duration(self.renewInterval) + duration(self.renewInterval) + duration(self.renewInterval) + duration(self.renewInterval) + duration(self.renewInterval) <= duration(self.leaseDuration)",
        message = "must be at most a fifth of leaseDuration, so that the lease survives a few lost renewals",
        fieldPath = ".renewInterval")
public record Failover(
        @JsonPropertyDescription(
                "A predefined timing. Fast is a 200ms lease that is renewed every 40ms. Balanced is a 500ms lease that"
                        + " is renewed every 100ms. Conservative is a 2s lease that is renewed every 400ms. Cannot be used"
                        + " together with leaseDuration and renewInterval.")
        @Nullable
        FailoverProfile profile,

        @JsonPropertyDescription("The duration of a lease, from 100ms to 30s. Requires renewInterval.")
        @Nullable
        @Size(max = 16)
        @ValidationRule(
                value = Rules.FROM + "100ms" + Rules.TO + "30s" + Rules.END,
                message = "must be a duration from 100ms to 30s, such as 500ms, 2s or 1m")
        String leaseDuration,

        @JsonPropertyDescription("The time between lease renewals, from 10ms to a fifth of leaseDuration.")
        @Nullable
        @Size(max = 16)
        @ValidationRule(
                value = Rules.FROM + "10ms" + Rules.TO + "6s" + Rules.END,
                message = "must be a duration from 10ms to 6s, such as 500ms, 2s or 1m")
        String renewInterval) {}
