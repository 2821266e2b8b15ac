package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Which addresses there are to give away, to whom, and what becomes of them. */
@Tolerant
@ValidationRule(
        value = "!self.confineNamespaces || (has(self.serviceNamespaces) && size(self.serviceNamespaces) > 0)"
                + " || (has(self.namespaceSelector) && size(self.namespaceSelector) > 0)",
        message = "requires serviceNamespaces or namespaceSelector",
        fieldPath = ".confineNamespaces",
        reason = "FieldValueForbidden")
public record VirtualIPPoolSpec(
        @JsonPropertyDescription(
                "The addresses of the pool. Each entry is a CIDR, such as 192.0.2.96/28 or 2001:db8:0:1::/64, or a"
                        + " range, such as 192.0.2.100-192.0.2.120. The first and last addresses of a CIDR are assigned"
                        + " only to a Service that already shows or requests them. Every address of a range can be assigned.")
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

        @JsonPropertyDescription(
                "The namespaces whose Services may use the pool. Default: all namespaces, unless namespaceSelector is set.")
        @Size(max = 64)
        @ValidationRule(
                value = "self.all(n, !format.dns1123Label().validate(n).hasValue())",
                message = "each entry must be a namespace name, made of lower-case letters, digits and '-'")
        List<@Size(max = 63) String> serviceNamespaces,

        @JsonPropertyDescription(
                "Services in namespaces with all of these labels may use the pool, in addition to those in serviceNamespaces.")
        @Size(max = 16)
        @ValidationRule(value = SpecRules.LABEL_KEYS, message = SpecRules.LABEL_KEYS_SAY)
        @ValidationRule(value = SpecRules.LABEL_VALUES, message = SpecRules.LABEL_VALUES_SAY)
        Map<String, @Size(max = 63) String> namespaceSelector,

        @JsonPropertyDescription(
                "If true, the namespaces that this pool selects may use only pools that select them by name or by label."
                        + " They get no address from a pool for all namespaces, even if this pool is full.")
        @Default("false")
        Boolean confineNamespaces,

        @JsonPropertyDescription(
                "The labels that a Service must have to use the pool. By default, no labels are required.")
        @Size(max = 16)
        @ValidationRule(value = SpecRules.LABEL_KEYS, message = SpecRules.LABEL_KEYS_SAY)
        @ValidationRule(value = SpecRules.LABEL_VALUES, message = SpecRules.LABEL_VALUES_SAY)
        Map<String, @Size(max = 63) String> serviceSelector,

        @JsonPropertyDescription(
                "Pools with a higher priority assign addresses first. Among equals, restricted pools come first.")
        @Default("0")
        @Min(-1_000_000)
        @Max(1_000_000)
        Integer priority,

        @JsonPropertyDescription(
                "If true, Services in different namespaces can share an address of this pool. They must request the same"
                        + " address, and have the same value in the annotation quorumvip.io/allow-shared-ip.")
        @Default("false")
        Boolean shareAcrossNamespaces,

        @JsonPropertyDescription(
                "Settings for the VirtualIPs that are created from this pool. The fields have the same meaning as in the spec of a VirtualIP.")
        @Default("{}")
        VirtualIPTemplate template) {
    /** What is left out, or null, is the default. */
    public VirtualIPPoolSpec {
        addresses = addresses == null ? List.of() : List.copyOf(addresses);
        autoAssign = autoAssign == null || autoAssign;
        serviceNamespaces = serviceNamespaces == null ? List.of() : List.copyOf(serviceNamespaces);
        namespaceSelector =
                namespaceSelector == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(namespaceSelector));
        confineNamespaces = confineNamespaces != null && confineNamespaces;
        priority = priority == null ? 0 : priority;
        shareAcrossNamespaces = shareAcrossNamespaces != null && shareAcrossNamespaces;
        serviceSelector =
                serviceSelector == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(serviceSelector));
        template = template == null ? VirtualIPTemplate.USUAL : template;
    }
}
