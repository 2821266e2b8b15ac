package dev.quorumvip.operator.service;

import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.crd.VirtualIPPoolSpec;
import dev.quorumvip.crd.VirtualIPPoolStatus;
import dev.quorumvip.crd.VirtualIPStatus;
import dev.quorumvip.operator.allocation.Address;
import dev.quorumvip.operator.allocation.AddressRange;
import dev.quorumvip.operator.allocation.AllocationRequest;
import dev.quorumvip.operator.allocation.Claim;
import dev.quorumvip.operator.allocation.Family;
import dev.quorumvip.operator.allocation.Pool;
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
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads Kubernetes' objects for the {@link ServicePlanner}. */
final class Facts {
    private Facts() {}

    static ServiceKey key(Service service) {
        return new ServiceKey(
                service.getMetadata().getNamespace(), service.getMetadata().getName());
    }

    /**
     * A Service that is ours.
     *
     * @param wanted whether it is to have addresses of ours
     * @param vips the names of all VirtualIPs. Annotations of MetalLB and kube-vip ask for a Service's first address and not for
     *     another one: it may have had ours for long, with such an annotation that nobody went by. The same is true of a
     *     shared address
     */
    static ServiceFacts of(Service service, boolean wanted, Set<String> vips) {
        ObjectMeta metadata = service.getMetadata();
        ServiceSpec spec = service.getSpec();
        ServiceKey key = key(service);
        List<String> ingress = ingress(service);
        Map<String, String> annotations = metadata.getAnnotations();
        ServiceKey owner = owner(service, vips);
        boolean served = vips.contains(owner.vip());
        AllocationRequest request = new AllocationRequest(
                owner.vip(),
                key.namespace(),
                metadata.getLabels(),
                families(spec.getIpFamilies()),
                !"PreferDualStack".equals(spec.getIpFamilyPolicy()),
                first(annotations, List.of(Marks.ADDRESSES))
                        .or(() -> Optional.ofNullable(spec.getLoadBalancerIP()))
                        .or(() -> first(annotations, served ? List.of() : Marks.ADDRESSES_ELSEWHERE))
                        .map(Facts::split)
                        .orElse(List.of()),
                first(annotations, served ? List.of(Marks.POOL) : Marks.POOL_ANYWHERE)
                        .map(String::strip),
                addresses(ingress),
                addresses(split(annotations.getOrDefault(Marks.ASSIGNED, ""))),
                made(service));
        return new ServiceFacts(
                key,
                owner,
                ports(spec),
                wanted,
                metadata.getDeletionTimestamp() != null,
                ServicePolicy.isHeld(service),
                request,
                spec.getSelector(),
                healthPort(spec),
                ingress);
    }

    /** Whom its VirtualIP belongs to. One that it has by itself stays its own. */
    static ServiceKey owner(Service service, Set<String> vips) {
        ServiceKey key = key(service);
        return vips.contains(key.vip())
                ? key
                : first(service.getMetadata().getAnnotations(), Marks.SHARED)
                        .map(key::sharing)
                        .orElse(key);
    }

    private static Set<String> ports(ServiceSpec spec) {
        return spec.getPorts().stream()
                .map(port -> port.getPort() + "/" + Objects.requireNonNullElse(port.getProtocol(), "TCP"))
                .collect(Collectors.toSet());
    }

    private static List<Family> families(List<String> named) {
        return named.isEmpty()
                ? List.of(Family.IPV4)
                : named.stream()
                        .map(name -> name.equals(Family.IPV6.toString()) ? Family.IPV6 : Family.IPV4)
                        .toList();
    }

    private static Optional<String> first(Map<String, String> annotations, List<String> names) {
        return names.stream()
                .filter(annotations::containsKey)
                .map(annotations::get)
                .findFirst();
    }

    private static List<String> split(String addresses) {
        return Arrays.stream(addresses.split(","))
                .map(String::strip)
                .filter(address -> !address.isEmpty())
                .toList();
    }

    /** The API server gives a Service this port only where the policy is Local. */
    static OptionalInt healthPort(ServiceSpec spec) {
        Integer port = spec.getHealthCheckNodePort();
        return "Local".equals(spec.getExternalTrafficPolicy()) && port != null && port > 0
                ? OptionalInt.of(port)
                : OptionalInt.empty();
    }

    static List<String> ingress(Service service) {
        return Stream.ofNullable(service.getStatus())
                .flatMap(status -> Stream.ofNullable(status.getLoadBalancer()))
                .flatMap(balancer -> balancer.getIngress().stream())
                .map(LoadBalancerIngress::getIp)
                .map(ip -> Optional.ofNullable(ip).orElse(""))
                .toList();
    }

    static VipFacts of(VirtualIP vip) {
        ObjectMeta metadata = vip.getMetadata();
        Map<String, String> labels = metadata.getLabels();
        List<Address> wanted = addresses(vip.getSpec().addresses());
        String pool = labels.getOrDefault(Marks.POOL, "");
        Map<Address, String> pools = new HashMap<>();
        wanted.forEach(address ->
                pools.putIfAbsent(address, pools.isEmpty() ? pool : labels.getOrDefault(Marks.SECOND_POOL, pool)));
        Claim claim = new Claim(metadata.getName(), wanted, addresses(told(vip)), pools, standing(vip), made(vip));
        return new VipFacts(
                claim,
                ServiceKey.of(metadata.getName(), labels),
                vip.getSpec(),
                Objects.requireNonNullElse(metadata.getGeneration(), 0L),
                metadata.getDeletionTimestamp() != null,
                isServed(vip),
                metadata.getAnnotations().getOrDefault(Marks.SHARED_BY, ""));
    }

    static boolean isServed(VirtualIP vip) {
        return Conditions.current(vip, ConditionType.READY)
                .filter(ready -> Conditions.TRUE.equals(ready.getStatus()))
                .isPresent();
    }

    /** The addresses that the agents know it to have; before they know it, status shows those of the spec. */
    static List<String> told(VirtualIP vip) {
        return Optional.ofNullable(vip.getStatus())
                .filter(status -> status.revision() != null)
                .map(VirtualIPStatus::addresses)
                .orElse(List.of());
    }

    static Claim.Standing standing(VirtualIP vip) {
        String accepted = Conditions.current(vip, ConditionType.ACCEPTED)
                .map(Condition::getStatus)
                .orElse("");
        return switch (accepted) {
            case Conditions.TRUE -> Claim.Standing.ACCEPTED;
            case Conditions.FALSE -> Claim.Standing.REFUSED;
            default -> Claim.Standing.OPEN;
        };
    }

    static PoolFacts of(VirtualIPPool pool) {
        VirtualIPPoolSpec spec = pool.getSpec();
        List<AddressRange> ranges = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (String text : spec.addresses()) {
            try {
                ranges.add(AddressRange.parse(text));
            } catch (IllegalArgumentException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return new PoolFacts(
                new Pool(
                        pool.getMetadata().getName(),
                        ranges,
                        spec.autoAssign(),
                        Set.copyOf(spec.serviceNamespaces()),
                        spec.serviceSelector()),
                spec.template(),
                problems);
    }

    static String usedAddresses(VirtualIPPool pool) {
        return Optional.ofNullable(pool.getStatus())
                .map(VirtualIPPoolStatus::usedAddresses)
                .orElse("");
    }

    /** With or without a prefix; what is none is left out, such as a host name that another controller put there. */
    static List<Address> addresses(List<String> texts) {
        List<Address> addresses = new ArrayList<>();
        for (String text : texts) {
            try {
                addresses.add(Address.ofCidr(text));
            } catch (IllegalArgumentException e) {
                // It can be nobody's here.
            }
        }
        return addresses;
    }

    static Instant made(HasMetadata object) {
        return Optional.ofNullable(object.getMetadata().getCreationTimestamp())
                .map(Instant::parse)
                .orElse(Instant.EPOCH);
    }

    /** Resource versions of one kind can be compared as numbers. */
    static long version(HasMetadata object) {
        return Long.parseLong(object.getMetadata().getResourceVersion());
    }
}
