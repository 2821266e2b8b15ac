package dev.quorumvip.operator.service;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;

/** Keeps of Services that are not ours, of which a cluster may have thousands, no more than that they are there. */
final class OurServices extends BasicItemStore<Service> {
    private final ServicePolicy policy;

    OurServices(ServicePolicy policy) {
        super(Cache::metaNamespaceKeyFunc);
        this.policy = policy;
    }

    @Override
    public Service put(String key, Service service) {
        return super.put(key, policy.isOurs(service) || policy.isUnserved(service) ? service : remainder(service));
    }

    private static Service remainder(Service service) {
        Service remainder = new Service();
        remainder.setMetadata(new ObjectMetaBuilder()
                .withNamespace(service.getMetadata().getNamespace())
                .withName(service.getMetadata().getName())
                .withUid(service.getMetadata().getUid())
                .withResourceVersion(service.getMetadata().getResourceVersion())
                .build());
        return remainder;
    }
}
