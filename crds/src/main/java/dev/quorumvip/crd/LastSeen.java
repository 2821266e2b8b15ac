package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Where a virtual IP was when that was last confirmed. It is no statement about now. */
@Tolerant
public record LastSeen(
        @JsonPropertyDescription("The node that was last confirmed as the holder.") @Required
        String node,

        @JsonPropertyDescription("The time of the last confirmation.") @Nullable
        Instant at) {}
