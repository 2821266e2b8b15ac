package dev.quorumvip.operator.service;

import static dev.quorumvip.operator.PatientClient.LIMIT;
import static dev.quorumvip.operator.PatientClient.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.crd.VirtualIPPoolStatus;
import dev.quorumvip.crd.VirtualIPStatus;
import dev.quorumvip.operator.PatientClient;
import dev.quorumvip.operator.agents.AgentConnections;
import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.service.observe.ExternalAddresses;
import dev.quorumvip.operator.service.observe.MetadataKeys;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.ServiceResource;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the controller with a mock API server, and fake agents that only acknowledge VirtualIPs. */
@EnableKubernetesMockClient(https = false, crud = true, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // JUnit and setUp fill them in
class ServiceControllerTest {
    private static final String VIP = new ServiceKey("default", "web").vip();

    private final AtomicBoolean mandate = new AtomicBoolean(true);
    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private volatile LongSupplier nanos = System::nanoTime;
    private KubernetesClient client;
    private KubernetesMockServer server;
    private EventPoster poster;
    private ServiceController keeper;
    private SharedIndexInformer<VirtualIP> agents;

    @BeforeEach
    void start() throws Exception {
        for (String plural : List.of("virtualips", "virtualippools")) {
            try (var definition =
                    Files.newInputStream(Path.of("../charts/quorum-vip/crds/" + plural + ".quorumvip.io-v1.yml"))) {
                client.resource(client.getKubernetesSerialization()
                                .unmarshal(definition, CustomResourceDefinition.class))
                        .create();
            }
        }
        poster = new EventPoster(
                client, "test", () -> true, name -> Optional.empty(), System::nanoTime, InstantSource.system());
        poster.start();
        agents = client.resources(VirtualIP.class).inform(new Agents());
        startKeeper();
    }

    /** Fake agents that immediately acknowledge each VirtualIP in its status. */
    private final class Agents implements ResourceEventHandler<VirtualIP> {
        @Override
        public void onAdd(VirtualIP vip) {
            List<String> addresses = vip.getSpec().addresses();
            if (vip.getStatus() == null || !addresses.equals(vip.getStatus().addresses())) {
                VirtualIP told = new VirtualIP();
                told.setMetadata(new ObjectMetaBuilder()
                        .withName(vip.getMetadata().getName())
                        .build());
                told.setStatus(client.getKubernetesSerialization()
                        .unmarshal(
                                "revision: 1\naddresses: " + addresses
                                        + "\nconditions: [{type: Ready, status: \"True\", observedGeneration: "
                                        + vip.getMetadata().getGeneration() + "}]",
                                VirtualIPStatus.class));
                client.resource(told).subresource("status").patch();
            }
        }

        @Override
        public void onUpdate(VirtualIP before, VirtualIP now) {
            onAdd(now);
        }

        @Override
        public void onDelete(VirtualIP vip, boolean unknownState) {
            // The fake agents ignore this.
        }
    }

    private void startKeeper() {
        keeper = new ServiceController(
                client,
                new ServicePolicy(false, false, false),
                poster,
                () -> QuorumView.NOTHING,
                new AgentConnections(LIMIT, Optional.empty()),
                () -> new ExternalAddresses(Map.of(), List.of(), Map.of()),
                () -> List.of("10.244.0.0/24"),
                Set::of,
                mandate::get,
                () -> nanos.getAsLong(),
                InstantSource.system(),
                metrics);
        keeper.start();
    }

    @AfterEach
    void stop() {
        keeper.close();
        agents.close();
        poster.close();
    }

    private void pool(String name, String addresses) {
        client.resource(client.getKubernetesSerialization()
                        .unmarshal(
                                "metadata: {name: " + name + "}\nspec: {addresses: [" + addresses + "]}",
                                VirtualIPPool.class))
                .create();
    }

    private void service(String name) {
        client.resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace("default")
                        .endMetadata()
                        .withNewSpec()
                        .withType("LoadBalancer")
                        .withLoadBalancerClass("quorumvip.io/vip")
                        .endSpec()
                        .withNewStatus()
                        .withNewLoadBalancer()
                        .endLoadBalancer()
                        .endStatus()
                        .build())
                .create();
    }

    private ServiceResource<Service> resource(String name) {
        return client.services().inNamespace("default").withName(name);
    }

    private List<String> shown(String name) {
        return Optional.ofNullable(resource(name).get())
                .map(Service::getStatus)
                .map(status -> status.getLoadBalancer())
                .map(balancer -> balancer.getIngress())
                .orElse(List.of())
                .stream()
                .map(LoadBalancerIngress::getIp)
                .toList();
    }

    private void awaitShown(String name, String... addresses) {
        await().atMost(LIMIT).until(() -> shown(name).equals(List.of(addresses)));
    }

    private void awaitEvent(String service, String reason) {
        await().atMost(LIMIT)
                .until(() -> events().stream()
                        .anyMatch(event -> reason.equals(event.getReason())
                                && service.equals(event.getRegarding().getName())
                                && "Service".equals(event.getRegarding().getKind())));
    }

    private List<Event> events() {
        return client.events().v1().events().inNamespace("default").list().getItems();
    }

    @Test
    void givesAServiceAnAddressOfAPoolAndTakesItBackWhenTheServiceIsDeleted() {
        pool("main", "192.0.2.0/29");
        service("web");
        awaitShown("web", "192.0.2.1");

        Service web = resource("web").get();
        assertThat(web.getMetadata().getFinalizers()).containsExactly(MetadataKeys.FINALIZER);
        assertThat(web.getStatus().getLoadBalancer().getIngress().getFirst().getIpMode())
                .isEqualTo("VIP");
        VirtualIP vip = client.resources(VirtualIP.class).withName(VIP).get();
        assertThat(vip.getSpec().addresses()).containsExactly("192.0.2.1/32");
        assertThat(vip.getMetadata().getLabels())
                .isEqualTo(Map.of(
                        "quorumvip.io/service-namespace", "default",
                        "quorumvip.io/service-name", "web",
                        "quorumvip.io/pool", "main"));
        awaitEvent("web", "AddressAssigned");

        resource("web").delete();

        await().atMost(LIMIT).until(() -> resource("web").get() == null);
        assertThat(client.resources(VirtualIP.class).list().getItems()).isEmpty();
    }

    @Test
    void reportsAnExhaustedPoolAndReusesAReleasedAddress() {
        pool("small", "192.0.2.1/32");
        service("web");
        awaitShown("web", "192.0.2.1");
        service("late");
        awaitEvent("late", "NoAddressLeft");
        await().atMost(LIMIT).until(() -> status("small").equals("1 0"));
        await().atMost(LIMIT)
                .until(() -> metrics
                        .find("quorumvip.operator.pool.free.addresses")
                        .tags("pool", "small", "family", "IPv4")
                        .gauges()
                        .stream()
                        .anyMatch(free -> free.value() == 0));
        assertThat(resource("late").get().getMetadata().getFinalizers()).isEmpty();

        resource("web").delete();

        awaitShown("late", "192.0.2.1");
    }

    /** The numbers of allocated and free addresses in a pool. */
    private String status(String pool) {
        return Optional.ofNullable(
                        client.resources(VirtualIPPool.class).withName(pool).get())
                .map(VirtualIPPool::getStatus)
                .map((VirtualIPPoolStatus status) -> status.assigned() + " " + status.availableIPv4())
                .orElse("");
    }

    @Test
    void servesServicesThatWereThereBeforeThePool() {
        service("web");
        awaitEvent("web", "NoPool");

        pool("main", "192.0.2.0/29");

        awaitShown("web", "192.0.2.1");
    }

    @Test
    void servesAServiceThatBecomesOurs() {
        pool("main", "192.0.2.0/24");
        service("web");
        write(() -> resource("web").edit(web -> {
            web.getSpec().setType("ClusterIP");
            web.getSpec().setLoadBalancerClass(null);
            return web;
        }));
        await().atMost(LIMIT)
                .until(() -> resource("web").get().getMetadata().getFinalizers().isEmpty());

        write(() -> resource("web").edit(web -> {
            web.getSpec().setType("LoadBalancer");
            web.getSpec().setLoadBalancerClass("quorumvip.io/vip");
            return web;
        }));

        await().atMost(LIMIT)
                .until(() ->
                        !resource("web").get().getMetadata().getFinalizers().isEmpty());
        await().atMost(LIMIT).until(() -> !shown("web").isEmpty());
    }

    @Test
    void continuesWhereAnotherOperatorStopped() {
        pool("main", "192.0.2.0/24");
        service("a");
        awaitShown("a", "192.0.2.1");
        service("b");
        awaitShown("b", "192.0.2.2");
        keeper.close();
        resource("a").delete();
        service("c");

        startKeeper();

        await().atMost(LIMIT).until(() -> resource("a").get() == null);
        await().atMost(LIMIT).until(() -> !shown("c").isEmpty());
        assertThat(shown("b")).containsExactly("192.0.2.2");
        assertThat(shown("c")).isNotEqualTo(shown("b"));
    }

    @Test
    void writesNothingWhileAnotherReplicaMayLead() {
        mandate.set(false);
        pool("main", "192.0.2.0/24");
        service("web");
        await().during(Duration.ofSeconds(1))
                .atMost(LIMIT)
                .until(() -> shown("web").isEmpty());
        assertThat(client.resources(VirtualIP.class).list().getItems()).isEmpty();

        mandate.set(true);

        awaitShown("web", "192.0.2.1");
    }

    @Test
    void appliesALaterAddressRequest() {
        pool("main", "192.0.2.0/24");
        service("web");
        awaitShown("web", "192.0.2.1");

        write(() -> resource("web").edit(web -> {
            web.getMetadata().setAnnotations(new HashMap<>(Map.of("quorumvip.io/addresses", "192.0.2.77")));
            return web;
        }));

        awaitShown("web", "192.0.2.77");
        assertThat(client.resources(VirtualIP.class)
                        .withName(VIP)
                        .get()
                        .getSpec()
                        .addresses())
                .containsExactly("192.0.2.77/32");
    }

    @Test
    void neverWritesToServicesOfOthers() {
        client.resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withName("other")
                        .withNamespace("default")
                        .endMetadata()
                        .withNewSpec()
                        .withType("LoadBalancer")
                        .endSpec()
                        .build())
                .create();
        String before = resource("other").get().getMetadata().getResourceVersion();
        pool("main", "192.0.2.0/24");
        service("web");
        awaitShown("web", "192.0.2.1");

        assertThat(resource("other").get().getMetadata().getResourceVersion()).isEqualTo(before);
    }

    @Test
    void servesManyServicesWithAFewRequestsEachAndIsQuietThen() {
        // Stops the clock. Otherwise, each VirtualIP that the fake agents acknowledge late would cause two more Events.
        long now = System.nanoTime();
        nanos = () -> now;
        int many = 150;
        pool("main", "10.0.0.0/16");
        IntStream.range(0, many).forEach(i -> service("s" + i));
        AtomicInteger polls = new AtomicInteger();
        ConditionFactory patiently = await().pollInterval(Duration.ofMillis(500))
                .atMost(LIMIT.multipliedBy(3))
                .conditionEvaluationListener(poll -> polls.incrementAndGet());
        patiently.until(() -> client.services().inNamespace("default").list().getItems().stream()
                .allMatch(service -> service.getStatus() != null
                        && service.getStatus().getLoadBalancer() != null
                        && !service.getStatus().getLoadBalancer().getIngress().isEmpty()));
        assertThat(client.resources(VirtualIP.class).list().getItems().stream()
                        .flatMap(vip -> vip.getSpec().addresses().stream()))
                .hasSize(many)
                .doesNotHaveDuplicates();
        patiently.until(() -> status("main").startsWith(many + " "));
        patiently.until(() -> events().size() >= many);
        await().atMost(LIMIT).until(() -> {
            int before = server.getRequestCount();
            Thread.sleep(2_000);
            return server.getRequestCount() == before;
        });
        // Ten for each Service: four writes, two reads before patches, an Event, one of the test and two of the agents.
        assertThat(server.getRequestCount() - polls.get()).isLessThan(many * 11);
    }
}
