package dev.quorumvip.operator.service.observe;

import dev.quorumvip.crd.Egress;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What is to leave with the addresses of Services as its source.
 *
 * @param pods the addresses of the Pods behind each Service that asks for it
 * @param inside networks to which Pods keep their own address
 */
public record EgressSources(Map<ServiceKey, Set<String>> pods, List<String> inside) {
    /** On an EndpointSlice, as a label: the name of its Service. */
    private static final String SERVICE = "kubernetes.io/service-name";

    private static final String HOST_NAMES = "FQDN";

    public EgressSources {
        pods = Map.copyOf(pods);
        inside = List.copyOf(inside);
    }

    /** @param slices those with the label {@link MetadataKeys#EGRESS} */
    public static EgressSources of(Collection<EndpointSlice> slices, List<String> inside) {
        Map<ServiceKey, Set<String>> pods = new HashMap<>();
        for (EndpointSlice slice : slices) {
            Optional.ofNullable(slice.getMetadata().getLabels().get(SERVICE))
                    .map(name -> new ServiceKey(slice.getMetadata().getNamespace(), name))
                    .ifPresent(service -> pods.computeIfAbsent(service, key -> new TreeSet<>())
                            .addAll(addresses(slice)));
        }
        return new EgressSources(pods, inside);
    }

    /** Those of Pods that are not ready too: they may have to ask others before they are. */
    public static List<String> addresses(EndpointSlice slice) {
        return HOST_NAMES.equals(slice.getAddressType())
                ? List.of()
                : slice.getEndpoints().stream()
                        .map(Endpoint::getAddresses)
                        .flatMap(List::stream)
                        .toList();
    }

    /** For the VirtualIP that these Services have together; null if nothing leaves with it. */
    @Nullable
    public Egress of(Collection<ObservedService> services) {
        List<String> from = services.stream()
                .flatMap(service -> pods.getOrDefault(service.key(), Set.of()).stream())
                .distinct()
                .sorted()
                .limit(Egress.MOST_NETWORKS)
                .toList();
        return from.isEmpty()
                ? null
                : new Egress(
                        from,
                        inside.stream().distinct().limit(Egress.MOST_NETWORKS).toList());
    }
}
