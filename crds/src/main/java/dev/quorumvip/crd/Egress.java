package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** What leaves with a virtual IP as its source, of all that Pods and other machines send through its holder. */
@JsonInclude(Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Egress(
        @JsonPropertyDescription(
                "The source addresses to translate, such as 10.244.1.7, or source networks, such as 10.88.0.0/24.")
        @Required
        @Size(min = 1, max = MOST_NETWORKS)
        @ValidationRule(value = SpecRules.NETWORKS, message = SpecRules.NETWORKS_SAY)
        List<@Size(max = 43) String> from,

        @JsonPropertyDescription("Destination addresses and networks that are exempt from source NAT.")
        @Size(max = MOST_NETWORKS)
        @ValidationRule(value = SpecRules.NETWORKS, message = SpecRules.NETWORKS_SAY)
        List<@Size(max = 43) String> except) {
    /** How many each list may have. */
    public static final int MOST_NETWORKS = 1_000;

    /** What is left out, or null, is the default. */
    public Egress {
        from = from == null ? List.of() : List.copyOf(from);
        except = except == null ? List.of() : List.copyOf(except);
    }
}
