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
                "CIDRs, such as 192.0.2.96/28 or 2001:db8:0:1::/64, and ranges, such as 192.0.2.100-192.0.2.120. The network and broadcast address of a CIDR are not used; a range is used as it is.")
        @Required
        @Size(min = 1, max = 64)
        @ValidationRule(
                value = PoolRules.FORM,
                messageExpression = PoolRules.FORM_SAYS,
                message = "each must be a CIDR, such as 192.0.2.96/28, or a range, such as 192.0.2.100-192.0.2.120")
        @ValidationRule(
                value = PoolRules.MASKED,
                messageExpression = PoolRules.MASKED_SAYS,
                message = "each CIDR must be a network, without host bits")
        @ValidationRule(
                value = PoolRules.FORWARD,
                messageExpression = PoolRules.FORWARD_SAYS,
                message = "each range must go from its lowest to its highest address")
        @ValidationRule(
                value = PoolRules.SERVABLE,
                messageExpression = PoolRules.SERVABLE_SAYS,
                message = "each must contain only valid host addresses")
        List<@Size(max = 79) String> addresses,

        @JsonPropertyDescription(
                "If false, only Services that ask for the pool or one of its addresses by annotation get an address.")
        @Default("true")
        Boolean autoAssign,

        @JsonPropertyDescription("Namespaces whose Services may get addresses. Default: all.")
        @Size(max = 64)
        @ValidationRule(
                value = "self.all(n, !format.dns1123Label().validate(n).hasValue())",
                message = "each must be the name of a namespace: lower-case letters, digits and '-'")
        List<@Size(max = 63) String> serviceNamespaces,

        @JsonPropertyDescription("Labels that a Service must have to get an address. Default: none.")
        @Size(max = 16)
        @ValidationRule(value = SpecRules.LABEL_KEYS, message = SpecRules.LABEL_KEYS_SAY)
        @ValidationRule(value = SpecRules.LABEL_VALUES, message = SpecRules.LABEL_VALUES_SAY)
        Map<String, @Size(max = 63) String> serviceSelector,

        @JsonPropertyDescription(
                "Settings for the virtual IPs that get the pool's addresses, as in a VirtualIP's spec.")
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
