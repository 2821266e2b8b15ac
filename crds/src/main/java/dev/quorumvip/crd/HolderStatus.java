package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The node that has a virtual IP. */
@Tolerant
public record HolderStatus(
        @JsonPropertyDescription("The name of the node.") @Required
        String node,

        @JsonPropertyDescription("The interface to which the virtual IP is bound. Several are separated by commas.")
        @JsonProperty("interface")
        @Nullable
        String interfaceName,

        @JsonPropertyDescription("The MAC address of the interface.") @Nullable
        String mac,

        @JsonPropertyDescription("The time when the holder bound the virtual IP, according to the holder's clock.")
        @Nullable
        Instant since) {}
