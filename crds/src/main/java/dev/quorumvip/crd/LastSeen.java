package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Where a virtual IP was when that was last confirmed. It is no statement about now. */
@Tolerant
public record LastSeen(
        @JsonPropertyDescription("The holder at that time.") @Required
        String node,

        @JsonPropertyDescription("When that was confirmed.") @Nullable
        Instant at) {}
