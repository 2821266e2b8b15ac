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

        @JsonPropertyDescription("The addresses as one line of text, for the ADDRESSES column of kubectl get.")
        @Nullable
        String addressSummary,

        @JsonPropertyDescription(
                "The number of the pool's addresses that VirtualIPs use. VirtualIPs that do not belong to a Service are also counted.")
        @Nullable
        Long assigned,

        @JsonPropertyDescription(
                "The number of free IPv4 addresses, capped at 9223372036854775807. Absent if the pool contains no IPv4 addresses.")
        @Nullable
        Long availableIPv4,

        @JsonPropertyDescription(
                "The number of free IPv6 addresses, capped at 9223372036854775807. Absent if the pool contains no IPv6 addresses.")
        @Nullable
        Long availableIPv6,

        @JsonPropertyDescription("The conditions of the pool: Accepted, AddressesAvailable and Overlapping.")
        List<Condition> conditions,

        @JsonPropertyDescription("The addresses that are or were in use, in the order in which they will be reused.")
        @Nullable
        String usedAddresses) {
    /** Conditions that are null are none. */
    public VirtualIPPoolStatus {
        conditions = conditions == null ? List.of() : List.copyOf(conditions);
    }
}
