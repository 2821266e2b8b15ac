package dev.quorumvip.operator.service;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.Service;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** What there was when it was decided what to do: what is changed by then is changed by somebody else. */
record ServiceSnapshot(
        Map<ServiceKey, Service> services, Map<String, VirtualIPPool> pools, Map<String, VirtualIP> vips) {
    Optional<Service> service(ServiceKey key) {
        return Optional.ofNullable(services.get(key));
    }

    Optional<VirtualIP> vip(String name) {
        return Optional.ofNullable(vips.get(name));
    }

    /** One that the plan knows. */
    VirtualIPPool pool(String name) {
        return Objects.requireNonNull(pools.get(name), name);
    }
}
