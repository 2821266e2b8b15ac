package dev.quorumvip.operator.service.observe;

import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.operator.runtime.Paging;
import dev.quorumvip.operator.runtime.Reason;
import dev.quorumvip.operator.vip.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpecBuilder;
import io.fabric8.kubernetes.api.model.ServiceStatusBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.ReducedStateItemStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows the Services that are ours, where their Pods are if those leave with the Service's address, the pools and the VirtualIPs,
 * and says when something about them has changed.
 */
public final class ServiceInformers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceInformers.class);

    private final ServicePolicy policy;
    private final Runnable changed;
    private final AtomicBoolean warned = new AtomicBoolean();
    private final EndpointNodes endpoints;
    private final SharedIndexInformer<Service> services;
    private final SharedIndexInformer<VirtualIPPool> pools;
    private final SharedIndexInformer<VirtualIP> vips;
    private final SharedIndexInformer<EndpointSlice> slices;
    private final SharedIndexInformer<Namespace> namespaces;
    private volatile boolean watchingNamespaces;
    private volatile String failure = "";

    /**
     * Knows nothing before it is started.
     *
     * @param changed is to return at once
     */
    public ServiceInformers(KubernetesClient client, ServicePolicy policy, EndpointNodes endpoints, Runnable changed) {
        this.endpoints = endpoints;
        retrying(endpoints.informer());
        this.policy = policy;
        this.changed = changed;
        vips = informer(
                client.resources(VirtualIP.class).withLimit(Paging.SIZE).runnableInformer(0), (before, now) -> true);
        pools = informer(
                client.resources(VirtualIPPool.class).withLimit(Paging.SIZE).runnableInformer(0),
                (before, now) -> true);
        slices = informer(
                client.discovery()
                        .v1()
                        .endpointSlices()
                        .inAnyNamespace()
                        .withLabel(MetadataKeys.EGRESS, "true")
                        .withLimit(Paging.SIZE)
                        .runnableInformer(0),
                (before, now) -> true);
        services = informer(
                client.services()
                        .inAnyNamespace()
                        .withLimit(Paging.SIZE)
                        .runnableInformer(0)
                        .itemStore(new OurServices(policy)),
                (before, now) -> policy.isOurs(before)
                        || policy.isOurs(now)
                        || policy.isUnserved(now)
                        || showsAddresses(before)
                        || showsAddresses(now));
        namespaces = informer(
                client.namespaces()
                        .withLimit(Paging.SIZE)
                        .runnableInformer(0)
                        .itemStore(new ReducedStateItemStore<>(
                                ReducedStateItemStore.NAME_KEY_STATE,
                                Namespace.class,
                                client.getKubernetesSerialization(),
                                "metadata.labels")),
                (before, now) -> true);
    }

    private static boolean showsAddresses(Service service) {
        return !ResourceReader.ingress(service).isEmpty()
                || !ResourceReader.externalIps(service).isEmpty();
    }

    private Stream<SharedIndexInformer<?>> all() {
        return Stream.concat(
                Stream.of(vips, pools, slices, endpoints.informer(), services),
                watchingNamespaces ? Stream.of(namespaces) : Stream.empty());
    }

    /** Begins to watch. Returns before anything is known. */
    public void start() {
        all().forEach(SharedIndexInformer::start);
    }

    private <T extends HasMetadata> SharedIndexInformer<T> informer(
            SharedIndexInformer<T> informer, BiPredicate<T, T> concernsUs) {
        informer.addEventHandler(new Teller<>(concernsUs));
        return retrying(informer);
    }

    private <T> SharedIndexInformer<T> retrying(SharedIndexInformer<T> informer) {
        informer.exceptionHandler((started, failure) -> {
            this.failure = Reason.of(failure);
            if (!started && warned.compareAndSet(false, true)) {
                LOG.atWarn()
                        .addKeyValue("reason", Reason.of(failure))
                        .log(
                                "cannot watch Services, EndpointSlices, Namespaces, VirtualIPPools or VirtualIPs yet; trying again");
            }
            return true;
        });
        return informer;
    }

    /** Whether all of them have been read, and are followed: after an outage each finds the API server again by itself. */
    public boolean upToDate() {
        // Namespaces are watched only once a pool needs their labels.
        if (!watchingNamespaces
                && pools.getStore().list().stream()
                        .anyMatch(pool -> !pool.getSpec().namespaceSelector().isEmpty())) {
            watchingNamespaces = true;
            namespaces.start();
        }
        return all().allMatch(informer -> informer.hasSynced() && informer.isWatching());
    }

    /** The last failure of an informer; empty if there was none. */
    public String failure() {
        return failure;
    }

    /** What is known now. */
    public ServiceSnapshot sight() {
        Map<String, Map<String, String>> labels = new HashMap<>();
        byName(namespaces)
                .forEach((name, namespace) ->
                        labels.put(name, namespace.getMetadata().getLabels()));
        return ServiceSnapshot.of(services.getStore().list(), policy, byName(pools), byName(vips), labels);
    }

    private static <T extends HasMetadata> Map<String, T> byName(SharedIndexInformer<T> informer) {
        return informer.getStore().list().stream()
                .collect(Collectors.toMap(object -> object.getMetadata().getName(), Function.identity()));
    }

    /** The Services that nobody serves. */
    public List<Service> unserved() {
        return services.getStore().list().stream().filter(policy::isUnserved).toList();
    }

    /** Those of Services whose Pods leave with the Service's address. */
    public List<EndpointSlice> slices() {
        return slices.getStore().list();
    }

    /** Whether what is known here is at least as new as this VirtualIP that the API server gave back. */
    public boolean hasSeen(VirtualIP written) {
        VirtualIP known = vips.getStore().getByKey(written.getMetadata().getName());
        return known != null && ResourceReader.version(known) >= ResourceReader.version(written);
    }

    @Override
    public void close() {
        all().forEach(SharedIndexInformer::close);
    }

    /** Passes on what may change a decision; most news are of statuses, which do not. */
    private final class Teller<T extends HasMetadata> implements ResourceEventHandler<T> {
        private final BiPredicate<T, T> concernsUs;

        Teller(BiPredicate<T, T> concernsUs) {
            this.concernsUs = concernsUs;
        }

        @Override
        public void onAdd(T object) {
            if (concernsUs.test(object, object)) {
                changed.run();
            }
        }

        @Override
        public void onUpdate(T before, T now) {
            if (concernsUs.test(before, now)
                    && (differs(before.getMetadata(), now.getMetadata()) || saysOther(before, now))) {
                changed.run();
            }
        }

        @Override
        public void onDelete(T object, boolean unknownState) {
            if (concernsUs.test(object, object)) {
                changed.run();
            }
        }

        private static boolean differs(ObjectMeta before, ObjectMeta now) {
            return !Objects.equals(before.getLabels(), now.getLabels())
                    || !Objects.equals(before.getAnnotations(), now.getAnnotations())
                    || !Objects.equals(before.getFinalizers(), now.getFinalizers())
                    || !Objects.equals(before.getDeletionTimestamp(), now.getDeletionTimestamp())
                    || !Objects.equals(before.getUid(), now.getUid());
        }

        private static String conflict(VirtualIP vip) {
            return Conditions.current(vip, ConditionType.ADDRESS_CONFLICT)
                    .map(Condition::getStatus)
                    .orElse("");
        }

        private static boolean saysOther(HasMetadata before, HasMetadata now) {
            return switch (now) {
                case VirtualIP vip ->
                    !vip.getSpec().equals(((VirtualIP) before).getSpec())
                            || !ResourceReader.told(vip).equals(ResourceReader.told((VirtualIP) before))
                            || ResourceReader.standing(vip) != ResourceReader.standing((VirtualIP) before)
                            || ResourceReader.isServed(vip) != ResourceReader.isServed((VirtualIP) before)
                            || !conflict(vip).equals(conflict((VirtualIP) before));
                case VirtualIPPool pool -> !pool.getSpec().equals(((VirtualIPPool) before).getSpec());
                case EndpointSlice slice ->
                    !EgressSources.addresses(slice).equals(EgressSources.addresses((EndpointSlice) before));
                // Somebody may have changed its status.
                case Service service -> !service.equals(before);
                default -> false;
            };
        }
    }

    /** Keeps of Services that are not ours, of which a cluster may have thousands, only their names and the addresses that they show. */
    private static final class OurServices extends BasicItemStore<Service> {
        private final ServicePolicy policy;

        OurServices(ServicePolicy policy) {
            super(Cache::metaNamespaceKeyFunc);
            this.policy = policy;
        }

        @Override
        public Service put(String key, Service service) {
            return super.put(
                    key,
                    policy.isOurs(service) || policy.isUnserved(service)
                            ? withoutManagedFields(service)
                            : remainder(service));
        }

        private static Service withoutManagedFields(Service service) {
            service.getMetadata().setManagedFields(List.of());
            return service;
        }

        private static Service remainder(Service service) {
            Service remainder = new Service();
            remainder.setMetadata(new ObjectMetaBuilder()
                    .withNamespace(service.getMetadata().getNamespace())
                    .withName(service.getMetadata().getName())
                    .withUid(service.getMetadata().getUid())
                    .withResourceVersion(service.getMetadata().getResourceVersion())
                    .build());
            if (!ResourceReader.ingress(service).isEmpty()) {
                remainder.setStatus(new ServiceStatusBuilder()
                        .withLoadBalancer(service.getStatus().getLoadBalancer())
                        .build());
            }
            if (!ResourceReader.externalIps(service).isEmpty()) {
                remainder.setSpec(new ServiceSpecBuilder()
                        .withExternalIPs(ResourceReader.externalIps(service))
                        .build());
            }
            return remainder;
        }
    }
}
