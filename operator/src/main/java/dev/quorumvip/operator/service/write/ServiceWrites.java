package dev.quorumvip.operator.service.write;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.operator.service.observe.MetadataKeys;
import dev.quorumvip.operator.service.observe.ResourceReader;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.ServiceResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does to objects what {@code ServiceStep}s say. Of a Service no more is written than what is ours. */
public record ServiceWrites(KubernetesClient client, ServicePolicy policy) {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceWrites.class);
    private static final PatchContext JSON_PATCH = PatchContext.of(PatchType.JSON);

    /**
     * Puts our finalizer on, or removes it. The list is written as a whole, so it is refused with 409 if somebody else has
     * changed the Service since it was read.
     */
    @Nullable
    Service hold(Service service, boolean held) {
        List<String> finalizers = new ArrayList<>(service.getMetadata().getFinalizers());
        finalizers.removeIf(MetadataKeys.FINALIZER::equals);
        if (held) {
            finalizers.add(MetadataKeys.FINALIZER);
        }
        String version = service.getMetadata().getResourceVersion();
        List<Map<String, Object>> operations = new ArrayList<>(
                List.of(put("/metadata/resourceVersion", version), put("/metadata/finalizers", finalizers)));
        if (!held && service.getMetadata().getAnnotations().containsKey(MetadataKeys.ASSIGNED)) {
            operations.add(Map.of(
                    "op", "remove", "path", "/metadata/annotations/" + MetadataKeys.ASSIGNED.replace("/", "~1")));
        }
        return resource(ResourceReader.key(service)).patch(JSON_PATCH, json(operations.toArray()));
    }

    /** Records its addresses in its annotation; refused with 409 if the Service has changed since it was read. */
    Service remember(Service service, List<String> addresses) {
        Map<String, String> annotations = new HashMap<>(service.getMetadata().getAnnotations());
        annotations.put(MetadataKeys.ASSIGNED, String.join(",", addresses));
        String version = service.getMetadata().getResourceVersion();
        return client.resource(service)
                .patch(
                        JSON_PATCH,
                        json(put("/metadata/resourceVersion", version), put("/metadata/annotations", annotations)));
    }

    /** Records which Services share a VirtualIP. Returns what the API server has then. */
    VirtualIP recordSharing(VirtualIP known, String sharedBy) {
        Object patch = Map.of("metadata", Map.of("annotations", Map.of(MetadataKeys.SHARED_BY, sharedBy)));
        return client.resource(known)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        client.getKubernetesSerialization().asJson(patch));
    }

    /** Has its status show these addresses, to which kube-proxy then takes traffic. */
    Service show(Service service, List<String> addresses) {
        // VIP is the mode of traffic that reaches a node with the address as its destination.
        List<Map<String, String>> ingress =
                addresses.stream().map(ip -> Map.of("ip", ip, "ipMode", "VIP")).toList();
        Service reply = resource(ResourceReader.key(service))
                .subresource("status")
                .patch(JSON_PATCH, json(put("/status/loadBalancer", Map.of("ingress", ingress))));
        LOG.atInfo()
                .addKeyValue("service", ResourceReader.key(service))
                .addKeyValue("addresses", addresses)
                .log("updated the addresses in the Service's status");
        return reply;
    }

    private ServiceResource<Service> resource(ServiceKey key) {
        return client.services().inNamespace(key.namespace()).withName(key.name());
    }

    /** Answers with what the API server has then. */
    VirtualIP create(ServiceKey owner, List<String> pools, VirtualIPSpec spec, String sharedBy) {
        VirtualIP vip = new VirtualIP();
        vip.setMetadata(new ObjectMetaBuilder()
                .withName(owner.vip())
                .withLabels(labelled(owner.labels(), pools))
                .withAnnotations(sharedBy.isEmpty() ? Map.of() : Map.of(MetadataKeys.SHARED_BY, sharedBy))
                .build());
        vip.setSpec(spec);
        return client.resource(vip).create();
    }

    /** The same; refused with 409 if somebody else has changed it since it was read. */
    VirtualIP change(VirtualIP known, List<String> pools, VirtualIPSpec spec) {
        Map<String, String> labels = labelled(known.getMetadata().getLabels(), pools);
        VirtualIP vip = new VirtualIP();
        vip.setMetadata(
                new ObjectMetaBuilder(known.getMetadata()).withLabels(labels).build());
        vip.setSpec(spec);
        return client.resource(vip).update();
    }

    public static Map<String, String> labelled(Map<String, String> before, List<String> pools) {
        Map<String, String> labels = new HashMap<>(before);
        labels.put(MetadataKeys.POOL, pools.getFirst());
        labels.compute(MetadataKeys.SECOND_POOL, (name, old) -> pools.size() > 1 ? pools.getLast() : null);
        return labels;
    }

    /**
     * It goes when its addresses are off the wire. Refused with 409 if somebody else has changed it since it was read, or made
     * it anew: no two objects have the same version.
     */
    void delete(VirtualIP known) {
        client.resource(known)
                .lockResourceVersion(known.getMetadata().getResourceVersion())
                .delete();
    }

    /** Whether a Service is ours, asked of the API server itself. */
    boolean isOurs(ServiceKey key) {
        Service service = resource(key).get();
        return service != null && policy.isOurs(service);
    }

    /** Whether the API server has no such VirtualIP any more. */
    public boolean isGone(VirtualIP vip) {
        return client.resources(VirtualIP.class)
                        .withName(vip.getMetadata().getName())
                        .get()
                == null;
    }

    /** RFC 6902 §4.1: what is there already is replaced. */
    private static Map<String, Object> put(String path, Object value) {
        return Map.of("op", "add", "path", path, "value", value);
    }

    private String json(Object... operations) {
        return client.getKubernetesSerialization().asJson(operations);
    }
}
