package dev.quorumvip.operator.service.observe;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.AddressRange;
import dev.quorumvip.allocation.AllocationRequest;
import dev.quorumvip.allocation.Claim;
import dev.quorumvip.allocation.Family;
import dev.quorumvip.allocation.Pool;
import dev.quorumvip.allocation.PoolAccess;
import dev.quorumvip.allocation.ServiceAnnotations;
import dev.quorumvip.allocation.Tenant;
import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.crd.VirtualIPPoolSpec;
import dev.quorumvip.crd.VirtualIPPoolStatus;
import dev.quorumvip.crd.VirtualIPStatus;
import dev.quorumvip.operator.vip.Conditions;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads Kubernetes' objects for the {@code ServicePlanner}. */
public final class ResourceReader {
    private ResourceReader() {}

    public static ServiceKey key(Service service) {
        return new ServiceKey(
                service.getMetadata().getNamespace(), service.getMetadata().getName());
    }

    /**
     * A Service that is ours.
     *
     * @param wanted whether it is to have addresses of ours
     * @param served whether it has a VirtualIP
     */
    static ObservedService of(Service service, boolean wanted, boolean served, Tenant namespace) {
        ObjectMeta metadata = service.getMetadata();
        ServiceSpec spec = service.getSpec();
        ServiceKey key = key(service);
        List<String> ingress = ingress(service);
        ServiceAnnotations annotations = new ServiceAnnotations(metadata.getAnnotations());
        List<Family> families = Family.ofService(spec.getIpFamilies());
        boolean hasAddress = served && (!ingress.isEmpty() || annotations.all().containsKey(MetadataKeys.ASSIGNED));
        AllocationRequest request = new AllocationRequest(
                key.vip(),
                namespace,
                metadata.getLabels(),
                families,
                !"PreferDualStack".equals(spec.getIpFamilyPolicy()),
                annotations.addresses(Objects.requireNonNullElse(spec.getLoadBalancerIP(), ""), families, hasAddress),
                annotations.pool(hasAddress),
                Address.allValid(ingress),
                Address.allValid(annotations.list(MetadataKeys.ASSIGNED)),
                made(service));
        return new ObservedService(
                key,
                key,
                ports(spec),
                wanted,
                metadata.getDeletionTimestamp() != null,
                ServicePolicy.isHeld(service),
                request,
                spec.getSelector(),
                healthPort(spec),
                ingress,
                annotations.all());
    }

    private static Set<String> ports(ServiceSpec spec) {
        return spec.getPorts().stream()
                .map(port -> port.getPort() + "/" + Objects.requireNonNullElse(port.getProtocol(), "TCP"))
                .collect(Collectors.toSet());
    }

    /** The API server gives a Service this port only where the policy is Local. */
    public static OptionalInt healthPort(ServiceSpec spec) {
        Integer port = spec.getHealthCheckNodePort();
        return "Local".equals(spec.getExternalTrafficPolicy()) && port != null && port > 0
                ? OptionalInt.of(port)
                : OptionalInt.empty();
    }

    static List<String> externalIps(Service service) {
        return service.getSpec() == null ? List.of() : service.getSpec().getExternalIPs();
    }

    public static List<String> ingress(Service service) {
        return Stream.ofNullable(service.getStatus())
                .flatMap(status -> Stream.ofNullable(status.getLoadBalancer()))
                .flatMap(balancer -> balancer.getIngress().stream())
                .map(LoadBalancerIngress::getIp)
                .map(ip -> Optional.ofNullable(ip).orElse(""))
                .toList();
    }

    public static ObservedVip of(VirtualIP vip) {
        ObjectMeta metadata = vip.getMetadata();
        Map<String, String> labels = metadata.getLabels();
        List<Address> wanted = Address.allValid(vip.getSpec().addresses());
        String pool = labels.getOrDefault(MetadataKeys.POOL, "");
        Map<Address, String> pools = new HashMap<>();
        wanted.forEach(address -> pools.putIfAbsent(
                address, pools.isEmpty() ? pool : labels.getOrDefault(MetadataKeys.SECOND_POOL, pool)));
        Claim claim =
                new Claim(metadata.getName(), wanted, Address.allValid(told(vip)), pools, standing(vip), made(vip));
        return new ObservedVip(
                claim,
                ServiceKey.of(metadata.getName(), labels),
                vip.getSpec(),
                Objects.requireNonNullElse(metadata.getGeneration(), 0L),
                metadata.getDeletionTimestamp() != null,
                isServed(vip),
                metadata.getAnnotations().getOrDefault(MetadataKeys.SHARED_BY, ""));
    }

    public static boolean isServed(VirtualIP vip) {
        return Conditions.current(vip, ConditionType.READY)
                .filter(ready -> Conditions.TRUE.equals(ready.getStatus()))
                .isPresent();
    }

    /** The addresses that the agents know it to have; before they know it, status shows those of the spec. */
    public static List<String> told(VirtualIP vip) {
        return Optional.ofNullable(vip.getStatus())
                .filter(status -> status.revision() != null)
                .map(VirtualIPStatus::addresses)
                .orElse(List.of());
    }

    public static Claim.Standing standing(VirtualIP vip) {
        String accepted = Conditions.current(vip, ConditionType.ACCEPTED)
                .map(Condition::getStatus)
                .orElse("");
        return switch (accepted) {
            case Conditions.TRUE -> Claim.Standing.ACCEPTED;
            case Conditions.FALSE -> Claim.Standing.REFUSED;
            default -> Claim.Standing.OPEN;
        };
    }

    public static ObservedPool of(VirtualIPPool pool) {
        VirtualIPPoolSpec spec = pool.getSpec();
        List<String> entries = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (String text : spec.addresses()) {
            try {
                AddressRange.parse(text);
                entries.add(text);
            } catch (IllegalArgumentException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return new ObservedPool(
                Pool.of(
                        pool.getMetadata().getName(),
                        entries,
                        spec.autoAssign(),
                        spec.priority(),
                        new PoolAccess(
                                Set.copyOf(spec.serviceNamespaces()),
                                spec.namespaceSelector(),
                                spec.confineNamespaces(),
                                spec.serviceSelector(),
                                spec.shareAcrossNamespaces())),
                spec.template(),
                problems);
    }

    public static String usedAddresses(VirtualIPPool pool) {
        return Optional.ofNullable(pool.getStatus())
                .map(VirtualIPPoolStatus::usedAddresses)
                .orElse("");
    }

    public static Instant made(HasMetadata object) {
        return Optional.ofNullable(object.getMetadata().getCreationTimestamp())
                .map(Instant::parse)
                .orElse(Instant.EPOCH);
    }

    /** Resource versions of one kind can be compared as numbers. */
    public static long version(HasMetadata object) {
        return Long.parseLong(object.getMetadata().getResourceVersion());
    }
}
