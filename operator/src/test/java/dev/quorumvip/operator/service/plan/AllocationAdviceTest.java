package dev.quorumvip.operator.service.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.allocation.Refusal;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.service.observe.MetadataKeys;
import dev.quorumvip.operator.service.observe.ResourceReader;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Causes each refusal, and follows its advice. */
class AllocationAdviceTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final ServiceKey WEB = new ServiceKey("default", "web");

    private final SimulatedServices cluster = new SimulatedServices();

    @ParameterizedTest
    @EnumSource(Refusal.class)
    void theAdviceGetsTheServiceAnAddressWithoutAWarning(Refusal refusal) {
        Runnable remedy = cause(refusal);
        cluster.pass(() -> true);
        assertThat(cluster.events).anySatisfy(event -> {
            assertThat(event.reason()).isEqualTo(refusal.reason());
            assertThat(event.note()).contains(". " + AllocationAdvice.of(refusal, WEB.vip()));
        });

        remedy.run();
        settle();

        assertThat(cluster.events).isEmpty();
        assertThat(cluster.services.values())
                .allSatisfy(
                        service -> assertThat(ResourceReader.ingress(service)).hasSize(1));
    }

    /** Returns the recommended remedy. */
    private Runnable cause(Refusal refusal) {
        pool("lan", "addresses: [192.0.2.11-192.0.2.12]");
        Map<String, String> web = service("web");
        return switch (refusal) {
            case NO_POOL -> {
                pool("lan", "addresses: [192.0.2.11/32], autoAssign: false");
                yield () -> web.put(MetadataKeys.POOL, "lan");
            }
            case NO_SUCH_POOL -> {
                web.put(MetadataKeys.POOL, "dmz");
                yield () -> pool("dmz", "addresses: [198.51.100.0/24]");
            }
            case POOL_NOT_ALLOWED -> {
                web.put(MetadataKeys.POOL, "lan");
                pool("lan", "addresses: [192.0.2.11/32], serviceNamespaces: [other]");
                yield () -> pool("lan", "addresses: [192.0.2.11/32], serviceNamespaces: [other, default]");
            }
            case INVALID_WISH -> {
                web.put(MetadataKeys.ADDRESSES, "192.0.2");
                yield () -> web.put(MetadataKeys.ADDRESSES, "192.0.2.11");
            }
            case OUTSIDE_POOLS -> {
                web.put(MetadataKeys.ADDRESSES, "192.0.2.99");
                yield () -> pool("lan", "addresses: [192.0.2.11-192.0.2.99]");
            }
            case ADDRESS_TAKEN -> {
                service("db").put(MetadataKeys.ADDRESSES, "192.0.2.11");
                settle();
                web.put(MetadataKeys.ADDRESSES, "192.0.2.11");
                yield () -> web.put(MetadataKeys.ADDRESSES, "192.0.2.12");
            }
            case SUBNETS_UNKNOWN -> {
                QuorumView known = cluster.agents;
                cluster.agents = QuorumView.NOTHING;
                pool("lan", "addresses: [192.0.2.8/29]");
                web.put(MetadataKeys.ADDRESSES, "192.0.2.8");
                cluster.pass(() -> true);
                assertThat(cluster.events).isEmpty();
                yield () -> cluster.agents = known;
            }
            case EXCHANGING -> {
                settle();
                Map<String, String> db = service("db");
                settle();
                web.put(MetadataKeys.ADDRESSES, "192.0.2.12");
                db.put(MetadataKeys.ADDRESSES, "192.0.2.11");
                yield () -> {};
            }
            case NO_ADDRESS_LEFT -> {
                service("db");
                service("dns");
                yield () -> pool("lan", "addresses: [192.0.2.11-192.0.2.13]");
            }
            case KEPT -> {
                settle();
                pool("lan", "addresses: [198.51.100.0/24]");
                yield () -> cluster.vips.remove(WEB.vip());
            }
        };
    }

    private void settle() {
        for (int i = 0; i < 8; i++) {
            cluster.serve();
            cluster.pass(() -> true);
        }
    }

    private void pool(String name, String spec) {
        cluster.pools.put(
                name, YAML.unmarshal("metadata: {name: " + name + "}\nspec: {" + spec + "}", VirtualIPPool.class));
    }

    /** Creates a Service, and returns its annotations. */
    private Map<String, String> service(String name) {
        Service service = YAML.unmarshal("""
                metadata: {name: %1$s, namespace: default, uid: %1$s, annotations: {owner: test}}
                spec: {type: LoadBalancer, loadBalancerClass: quorumvip.io/vip}
                status: {loadBalancer: {}}
                """.formatted(name), Service.class);
        cluster.services.put(ResourceReader.key(service), service);
        return Objects.requireNonNull(service.getMetadata().getAnnotations());
    }
}
