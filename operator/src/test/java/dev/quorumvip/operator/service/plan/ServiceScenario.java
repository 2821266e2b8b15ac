package dev.quorumvip.operator.service.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.operator.service.observe.ResourceReader;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Helpers for tests that follow Services through many passes. */
abstract class ServiceScenario {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    final SimulatedServices cluster = new SimulatedServices();

    /** The Events of all passes, as {@code Reason: note}. */
    final List<String> events = new ArrayList<>();

    private int created;

    void pool(String name, String spec) {
        cluster.pools.put(
                name, YAML.unmarshal("metadata: {name: " + name + "}\nspec: {" + spec + "}", VirtualIPPool.class));
    }

    /** Creates a Service of our class, which is named {@code namespace/name}. */
    Service service(String key, int port, String annotations, String... shown) {
        String[] parts = key.split("/", 2);
        Service service = YAML.unmarshal(
                """
                metadata: {namespace: %s, name: %s, uid: u%d, creationTimestamp: "%s", annotations: {%s}}
                spec: {type: LoadBalancer, loadBalancerClass: quorumvip.io/vip, ports: [{port: %d}]}
                status: {loadBalancer: {ingress: %s}}
                """.formatted(
                                parts[0],
                                parts[1],
                                ++created,
                                Instant.ofEpochSecond(created),
                                annotations,
                                port,
                                Stream.of(shown).map(ip -> "{ip: '" + ip + "'}").toList()),
                Service.class);
        cluster.services.put(ResourceReader.key(service), service);
        return service;
    }

    static void annotate(Service service, String key, String value) {
        service.getMetadata().getAnnotations().put(key, value);
    }

    /** Runs passes until nothing is written, and returns what the Services show, ordered by namespace and name. */
    List<String> settle() {
        int quiet = 0;
        for (int passes = 0; quiet < 2; passes++) {
            assertThat(passes)
                    .as("passes until nothing changes; the last: %s", cluster.lastSteps)
                    .isLessThan(20);

            cluster.serve();
            quiet = cluster.pass(() -> true) ? 0 : quiet + 1;
            cluster.events.forEach(event -> events.add(event.reason() + ": " + event.note()));
        }
        return cluster.services.values().stream()
                .map(service -> String.join(",", ResourceReader.ingress(service)))
                .toList();
    }

    void assertEvent(String reason, String text) {
        assertThat(events)
                .anySatisfy(event -> assertThat(event).startsWith(reason + ": ").contains(text));
    }

    VirtualIPSpec onlySpec() {
        assertThat(cluster.vips).hasSize(1);
        return cluster.vips.values().iterator().next().getSpec();
    }
}
