package dev.quorumvip.cli.loadbalancer;

import dev.quorumvip.allocation.ServiceAnnotations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts the ConfigMap of kube-vip's cloud provider. Each pool is named after its key. */
final class KubeVip {
    private static final String GLOBAL = "global";
    private static final Pattern POOL_KEY = Pattern.compile("(cidr|range)-([a-z0-9]([-a-z0-9]*[a-z0-9])?)");

    /** Annotations that the operator reads, or that kube-vip writes for itself. */
    private static final List<String> UNDERSTOOD =
            List.of(ServiceAnnotations.KUBE_VIP_ADDRESSES, "kube-vip.io/vipHost");

    private final List<PoolDraft> pools = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    private KubeVip() {}

    static Conversion convert(Inventory inventory) {
        KubeVip converted = new KubeVip();
        inventory.ofKind("ConfigMap").stream()
                .filter(map -> Resource.textMap(map.json().path("data")).keySet().stream()
                        .anyMatch(POOL_KEY.asMatchPredicate()))
                .forEach(converted::read);
        inventory.services().forEach(converted::noteAnnotations);
        return new Conversion(converted.pools, converted.notes);
    }

    private void read(Resource map) {
        Map<String, String> data = Resource.textMap(map.json().path("data"));
        data.forEach((key, value) -> {
            Matcher matcher = POOL_KEY.matcher(key);
            if (matcher.matches()) {
                pool(map, key, value).ifPresent(pool -> restrict(pool, matcher.group(2), data));
            } else if (key.startsWith("allow-share-") && Boolean.parseBoolean(value)) {
                notes.add(map + ": " + key
                        + ": Services keep the addresses that they share. New Services share one only with the"
                        + " annotation quorumvip.io/allow-shared-ip");
            } else if (!key.matches("(allow-share|interface)-.*|skip-end-ips-in-cidr")) {
                notes.add(map + ": " + key + ": there is no such setting");
            }
        });
    }

    private Optional<PoolDraft> pool(Resource map, String key, String value) {
        if (value.strip().matches("0\\.0\\.0\\.0/32|::/128")) {
            notes.add(map + ": " + key
                    + ": addresses cannot come from DHCP. Exclude those in use from the DHCP server's range");
            return Optional.empty();
        }
        try {
            return Optional.of(new PoolDraft(
                    key, Stream.of(value.split(",")).map(PoolDraft::entry).toList()));
        } catch (IllegalArgumentException e) {
            throw map.invalid("data." + key, e);
        }
    }

    private void restrict(PoolDraft pool, String scope, Map<String, String> data) {
        // kube-vip uses only the first of these keys that exists.
        String used = Stream.of("cidr-" + scope, "cidr-" + GLOBAL, "range-" + scope)
                .filter(data::containsKey)
                .findFirst()
                .orElseThrow();
        pool.autoAssign = used.equals(pool.name);
        if (!pool.autoAssign) {
            notes.add("pool " + pool.name + ": autoAssign is off, because kube-vip uses " + used + " instead");
        }
        if (!scope.equals(GLOBAL)) {
            pool.serviceNamespaces = List.of(scope);
            pool.confineNamespaces = pool.autoAssign;
        }
        Stream.of("interface-" + scope, "interface-" + GLOBAL)
                .filter(data::containsKey)
                .findFirst()
                .ifPresent(key -> pool.template.putAll(onInterface(data.getOrDefault(key, ""))));
        pools.add(pool);
    }

    /** For kube-vip, "auto" is the interface in the address's subnet. */
    private static Map<String, Object> onInterface(String name) {
        return name.equals("auto") ? Map.of("interfaceBySubnet", true) : Map.of("interface", name);
    }

    private void noteAnnotations(Service service) {
        service.annotations().all().forEach((name, value) -> {
            if (name.equals("kube-vip.io/serviceInterface")) {
                Map<String, Object> wanted = onInterface(value);
                if (pools.stream()
                        .filter(pool -> service.shown().stream().anyMatch(pool.pool()::contains))
                        .noneMatch(pool -> pool.template.entrySet().containsAll(wanted.entrySet()))) {
                    notes.add("Service " + service + ": " + name + ": set template." + String.join("", wanted.keySet())
                            + " in the pool of its address");
                }
            } else if (name.equals("kube-vip.io/egress")) {
                notes.add("Service " + service + ": " + name + ": set the label quorumvip.io/egress=true instead");
            } else if (name.startsWith("kube-vip.io/") && !UNDERSTOOD.contains(name)) {
                notes.add("Service " + service + ": " + name + ": this annotation is ignored");
            }
        });
    }
}
