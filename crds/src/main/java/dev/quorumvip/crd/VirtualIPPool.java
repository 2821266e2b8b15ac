package dev.quorumvip.crd;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** Addresses for Services of type LoadBalancer, and how the virtual IPs are that they get. */
@Group(VirtualIP.GROUP)
@Version(VirtualIP.VERSION)
@Kind("VirtualIPPool")
@Plural("virtualippools")
@ShortNames("vippool")
@Categories("quorumvip")
@AdditionalPrinterColumn(name = "ADDRESSES", jsonPath = ".status.addressSummary")
@AdditionalPrinterColumn(name = "AUTO-ASSIGN", jsonPath = ".spec.autoAssign", type = Type.BOOLEAN)
@AdditionalPrinterColumn(name = "ASSIGNED", jsonPath = ".status.assigned", type = Type.INTEGER)
@AdditionalPrinterColumn(name = "FREE-IPV4", jsonPath = ".status.availableIPv4", type = Type.INTEGER)
@AdditionalPrinterColumn(name = "FREE-IPV6", jsonPath = ".status.availableIPv6", type = Type.INTEGER)
@AdditionalPrinterColumn(name = "AGE", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@AdditionalPrinterColumn(name = "ACCEPTED", jsonPath = ".status.conditions[?(@.type=='Accepted')].status", priority = 1)
@ValidationRule(
        value = "self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([a-z0-9-]*[a-z0-9])?$')",
        message =
                "metadata.name must be 1 to 63 lower-case letters, digits and hyphens, and must not start or end with a hyphen")
public final class VirtualIPPool extends CustomResource<VirtualIPPoolSpec, VirtualIPPoolStatus> {
    private static final long serialVersionUID = 1;
}
