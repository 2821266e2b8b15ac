package dev.quorumvip.allocation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a Service requests with our annotations, and with those of MetalLB and kube-vip. Their annotations for addresses and
 * pools apply only until the Service has our address, because it may have had that for long, with one left over.
 */
public record ServiceAnnotations(Map<String, String> all) {
    /** The requested addresses, separated by commas. */
    public static final String ADDRESSES = "quorumvip.io/addresses";

    /** The requested pool. */
    public static final String POOL = "quorumvip.io/pool";

    /** The key under which it shares an address with others. */
    public static final String SHARING_KEY = "quorumvip.io/allow-shared-ip";

    /** kube-vip lets Services share the address in this annotation without a key. */
    public static final String KUBE_VIP_ADDRESSES = "kube-vip.io/loadbalancerIPs";

    /** The addresses on Services that come from MetalLB or kube-vip. */
    public static final List<String> ADDRESSES_ELSEWHERE =
            List.of("metallb.io/loadBalancerIPs", "metallb.universe.tf/loadBalancerIPs", KUBE_VIP_ADDRESSES);

    /** The pool, ours and MetalLB's. */
    public static final List<String> POOL_ANYWHERE =
            List.of(POOL, "metallb.io/address-pool", "metallb.universe.tf/address-pool");

    private static final List<String> SHARING_KEY_ANYWHERE =
            List.of(SHARING_KEY, "metallb.io/allow-shared-ip", "metallb.universe.tf/allow-shared-ip");

    /**
     * The requested addresses, which may be invalid.
     *
     * @param loadBalancerIp that field of the Service's spec; may be empty
     * @param served whether the Service has our address
     */
    public List<String> addresses(String loadBalancerIp, List<Family> families, boolean served) {
        if (all.containsKey(ADDRESSES)) {
            return list(ADDRESSES);
        }
        List<String> field = split(loadBalancerIp);
        List<String> elsewhere =
                served ? List.of() : split(first(ADDRESSES_ELSEWHERE).orElse(""));
        if (field.isEmpty()) {
            return elsewhere;
        }
        // kube-vip copies only the first address of its annotation to the field.
        List<Family> missing = new ArrayList<>(families);
        Address.allValid(field).forEach(address -> missing.remove(address.family()));
        return Stream.concat(
                        field.stream(),
                        Address.allValid(elsewhere).stream()
                                .filter(address -> missing.contains(address.family()))
                                .map(Address::toString))
                .toList();
    }

    /** @param served whether the Service has our address */
    public Optional<String> pool(boolean served) {
        return first(served ? List.of(POOL) : POOL_ANYWHERE).map(String::strip);
    }

    public Optional<String> sharingKey() {
        return first(SHARING_KEY_ANYWHERE);
    }

    /** Whether both have the same key, or request the same address of kube-vip. */
    public boolean permitSharingWith(ServiceAnnotations other) {
        return (sharingKey().isPresent() && sharingKey().equals(other.sharingKey()))
                || list(KUBE_VIP_ADDRESSES).stream().anyMatch(other.list(KUBE_VIP_ADDRESSES)::contains);
    }

    /** The entries of an annotation that is a list with commas. */
    public List<String> list(String name) {
        return split(all.getOrDefault(name, ""));
    }

    /** The entries of a list with commas. */
    public static List<String> split(String text) {
        return Stream.of(text.split(","))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    private Optional<String> first(List<String> names) {
        return names.stream().filter(all::containsKey).map(all::get).findFirst();
    }
}
