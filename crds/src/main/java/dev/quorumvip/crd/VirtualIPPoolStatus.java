package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How much of a pool is given away. */
@JsonInclude(Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record VirtualIPPoolStatus(
        @JsonPropertyDescription("The metadata.generation that this status describes.") @Nullable
        Long observedGeneration,

        @JsonPropertyDescription("The addresses in one line, for the column ADDRESSES.") @Nullable
        String addressSummary,

        @JsonPropertyDescription(
                "How many of its addresses are in use by VirtualIPs, including those not made for a Service.")
        @Nullable
        Long assigned,

        @JsonPropertyDescription(
                "How many IPv4 addresses are left, up to 9223372036854775807; absent if the pool has none.")
        @Nullable
        Long availableIPv4,

        @JsonPropertyDescription(
                "How many IPv6 addresses are left, up to 9223372036854775807; absent if the pool has none.")
        @Nullable
        Long availableIPv6,

        @JsonPropertyDescription("Accepted, AddressesAvailable and Overlapping.")
        List<Condition> conditions) {
    /** Conditions that are null are none. */
    public VirtualIPPoolStatus {
        conditions = conditions == null ? List.of() : List.copyOf(conditions);
    }
}
