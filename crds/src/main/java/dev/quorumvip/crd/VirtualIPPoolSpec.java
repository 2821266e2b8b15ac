package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Which addresses there are to give away, to whom, and what becomes of them. */
@Tolerant
public record VirtualIPPoolSpec(
        @JsonPropertyDescription(
                "The addresses of the pool. Each entry is a CIDR, such as 192.0.2.96/28 or 2001:db8:0:1::/64, or a"
                        + " range, such as 192.0.2.100-192.0.2.120. The network and broadcast addresses of a CIDR are not"
                        + " assigned. Every address of a range can be assigned.")
        @Required
        @Size(min = 1, max = 64)
        @ValidationRule(
                value = PoolRules.FORM,
                messageExpression = PoolRules.FORM_SAYS,
                message =
                        "each entry must be a CIDR, such as 192.0.2.96/28, or a range, such as 192.0.2.100-192.0.2.120")
        @ValidationRule(
                value = PoolRules.MASKED,
                messageExpression = PoolRules.MASKED_SAYS,
                message = "each CIDR must be a network, without host bits")
        @ValidationRule(
                value = PoolRules.FORWARD,
                messageExpression = PoolRules.FORWARD_SAYS,
                message = "each range must start with its lowest address")
        @ValidationRule(
                value = PoolRules.SERVABLE,
                messageExpression = PoolRules.SERVABLE_SAYS,
                message = "each entry must contain only valid host addresses")
        List<@Size(max = 79) String> addresses,

        @JsonPropertyDescription(
                "Whether the pool assigns addresses automatically. If false, a Service must request the pool or one of its addresses with an annotation.")
        @Default("true")
        Boolean autoAssign,

        @JsonPropertyDescription("The namespaces whose Services may use the pool. Default: all namespaces.")
        @Size(max = 64)
        @ValidationRule(
                value = "self.all(n, !format.dns1123Label().validate(n).hasValue())",
                message = "each entry must be a namespace name, made of lower-case letters, digits and '-'")
        List<@Size(max = 63) String> serviceNamespaces,

        @JsonPropertyDescription(
                "The labels that a Service must have to use the pool. By default, no labels are required.")
        @Size(max = 16)
        @ValidationRule(value = SpecRules.LABEL_KEYS, message = SpecRules.LABEL_KEYS_SAY)
        @ValidationRule(value = SpecRules.LABEL_VALUES, message = SpecRules.LABEL_VALUES_SAY)
        Map<String, @Size(max = 63) String> serviceSelector,

        @JsonPropertyDescription(
                "Settings for the VirtualIPs that are created from this pool. The fields have the same meaning as in the spec of a VirtualIP.")
        @Default("{}")
        VirtualIPTemplate template) {
    /** What is left out, or null, is the default. */
    public VirtualIPPoolSpec {
        addresses = addresses == null ? List.of() : List.copyOf(addresses);
        autoAssign = autoAssign == null || autoAssign;
        serviceNamespaces = serviceNamespaces == null ? List.of() : List.copyOf(serviceNamespaces);
        serviceSelector =
                serviceSelector == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(serviceSelector));
        template = template == null ? VirtualIPTemplate.USUAL : template;
    }
}
