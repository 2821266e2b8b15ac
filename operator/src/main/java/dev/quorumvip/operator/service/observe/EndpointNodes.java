package dev.quorumvip.operator.service.observe;

import dev.quorumvip.operator.runtime.Paging;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tracks the nodes on which each Service has ready endpoints. Of an EndpointSlice, it stores only the nodes' names. */
public final class EndpointNodes {
    private static final String SERVICE_NAME = "kubernetes.io/service-name";
    private static final String HEADLESS = "service.kubernetes.io/headless";
    private static final String BY_SERVICE = "service";

    private final SharedIndexInformer<EndpointSlice> informer;

    /**
     * @param start slices that are older are not reported when they are first listed
     * @param changed receives a Service, and a node that has gained or lost its ready endpoints. Must return immediately
     */
    public EndpointNodes(KubernetesClient client, Instant start, BiConsumer<ServiceKey, String> changed) {
        informer = client.discovery()
                .v1()
                .endpointSlices()
                .inAnyNamespace()
                .withLabel(SERVICE_NAME)
                .withoutLabel(HEADLESS)
                .withLimit(Paging.SIZE)
                .runnableInformer(0)
                .itemStore(new NodesOnly());
        informer.addIndexers(Map.of(BY_SERVICE, slice -> List.of(service(slice).toString())));
        informer.addEventHandler(new ResourceEventHandler<>() {
            @Override
            public void onAdd(EndpointSlice slice) {
                if (ResourceReader.made(slice).isAfter(start)) {
                    nodes(slice).forEach(node -> changed.accept(service(slice), node));
                }
            }

            @Override
            public void onUpdate(EndpointSlice before, EndpointSlice now) {
                Set<String> were = nodes(before);
                Set<String> are = nodes(now);
                Stream.concat(were.stream(), are.stream())
                        .filter(node -> were.contains(node) != are.contains(node))
                        .forEach(node -> changed.accept(service(now), node));
            }

            @Override
            public void onDelete(EndpointSlice slice, boolean unknownState) {
                nodes(slice).forEach(node -> changed.accept(service(slice), node));
            }
        });
    }

    /** The caller starts and closes it. */
    SharedIndexInformer<EndpointSlice> informer() {
        return informer;
    }

    /** The nodes on which a Service has ready endpoints. */
    public Set<String> of(ServiceKey service) {
        return informer.getIndexer().byIndex(BY_SERVICE, service.toString()).stream()
                .flatMap(slice -> nodes(slice).stream())
                .collect(Collectors.toSet());
    }

    private static ServiceKey service(EndpointSlice slice) {
        ObjectMeta metadata = slice.getMetadata();
        return new ServiceKey(metadata.getNamespace(), metadata.getLabels().getOrDefault(SERVICE_NAME, ""));
    }

    /** As for kube-proxy, an endpoint is ready unless its conditions say otherwise. */
    private static Set<String> nodes(EndpointSlice slice) {
        if (slice instanceof Reduced reduced) {
            return reduced.nodes;
        }
        return Stream.ofNullable(slice.getEndpoints())
                .flatMap(List::stream)
                .filter(endpoint -> endpoint.getConditions() == null
                        || !Boolean.FALSE.equals(endpoint.getConditions().getReady()))
                .map(Endpoint::getNodeName)
                .filter(Objects::nonNull)
                .map(String::intern)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** An {@link Endpoint} takes 200 bytes even if it is empty, and a cluster may have 150,000 Pods. */
    @SuppressWarnings("serial") // it is never serialized
    private static final class Reduced extends EndpointSlice {
        private final Set<String> nodes;

        Reduced(Set<String> nodes) {
            this.nodes = nodes;
        }
    }

    private static final class NodesOnly extends BasicItemStore<EndpointSlice> {
        NodesOnly() {
            super(Cache::metaNamespaceKeyFunc);
        }

        @Override
        public EndpointSlice put(String key, EndpointSlice slice) {
            EndpointSlice reduced = new Reduced(nodes(slice));
            reduced.setMetadata(new ObjectMetaBuilder()
                    .withNamespace(slice.getMetadata().getNamespace())
                    .withName(slice.getMetadata().getName())
                    .withResourceVersion(slice.getMetadata().getResourceVersion())
                    .addToLabels(SERVICE_NAME, service(slice).name())
                    .build());
            return super.put(key, reduced);
        }
    }
}
