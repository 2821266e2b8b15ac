package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** Passes while a socket in the node's network listens on a port. */
@Tolerant
public record ListeningCheck(
        @JsonPropertyDescription("The port number, from 1 to 65535.") @Required @Min(1) @Max(65535)
        Integer port,

        @JsonPropertyDescription("The protocol of the socket: TCP or UDP.") @Default("TCP")
        Protocol protocol,

        @JsonPropertyDescription(
                "The IP address that the socket must be bound to. A socket that is bound to the wildcard address also"
                        + " passes. Default: any non-loopback address.")
        @Nullable
        @Size(max = 45)
        @ValidationRule(
                value =
                        "isIP(self) && !ip(self).isUnspecified() && !self.matches('^(2(2[4-9]|3[0-9])[.]|[fF][fF][0-9a-fA-F]{2}:)')",
                message = "must be a unicast IP address")
        String address) {
    /** What is left out, or null, is the default. */
    public ListeningCheck {
        protocol = protocol == null ? Protocol.TCP : protocol;
    }

    /** The protocols whose sockets can be checked. */
    public enum Protocol {
        TCP,
        UDP
    }
}
