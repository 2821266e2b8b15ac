package dev.quorumvip.operator.service.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.allocation.AddressHistory;
import dev.quorumvip.operator.PatientClient;
import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.service.observe.MetadataKeys;
import dev.quorumvip.operator.service.observe.ResourceReader;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import dev.quorumvip.operator.service.observe.ServiceSnapshot;
import dev.quorumvip.operator.service.plan.ServicePlanner;
import dev.quorumvip.operator.service.plan.ServiceStep;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@EnableKubernetesMockClient(https = false, crud = true, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // JUnit and start fill them in
class PlanRunnerTest {
    private static final int MANY = 100;
    private static final List<String> ADDRESSES = List.of("192.0.2.1");

    private final AtomicInteger progress = new AtomicInteger();
    private final AtomicLong nanos = new AtomicLong();
    private KubernetesClient client;
    private KubernetesMockServer server;
    private EventPoster poster;
    private PlanRunner runner;

    @BeforeEach
    void start() {
        poster = new EventPoster(
                client, "test", () -> true, name -> Optional.empty(), nanos::get, InstantSource.system());
        runner = new PlanRunner(
                client,
                new ServicePolicy(false, false, false),
                poster,
                () -> true,
                nanos::get,
                InstantSource.system(),
                vip -> {},
                progress::incrementAndGet);
    }

    @AfterEach
    void stop() {
        runner.close();
        poster.close();
    }

    @Test
    void reportsProgressWithEachService() throws InterruptedException {
        Map<ServiceKey, List<ServiceStep>> steps = IntStream.range(0, MANY)
                .mapToObj(i -> new ServiceKey("default", "s" + i))
                .collect(Collectors.toMap(key -> key, key -> List.of()));

        runner.run(
                new ServicePlanner.Plan(steps, Map.of(), AddressHistory.NONE, List.of()),
                new ServiceSnapshot(Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Set.of()));

        assertThat(progress).hasValue(MANY);
    }

    static List<ServiceStep> writesToAService() {
        return List.of(
                new ServiceStep.Hold(),
                new ServiceStep.Release(),
                new ServiceStep.Show(ADDRESSES),
                new ServiceStep.Remember(ADDRESSES));
    }

    @ParameterizedTest
    @MethodSource("writesToAService")
    void doesNotRepeatAWriteThatTheInformerHasNotSeen(ServiceStep step) throws InterruptedException {
        Service stale = create(step instanceof ServiceStep.Release ? List.of(MetadataKeys.FINALIZER) : List.of());
        assertThat(requestsFor(stale, step)).isPositive();

        nanos.addAndGet(WriteSchedule.PAUSE.multipliedBy(2).toNanos());

        assertThat(requestsFor(stale, step)).isZero();
    }

    @Test
    void continuesAsSoonAsTheInformerHasSeenTheWrite() throws InterruptedException {
        Service stale = create(List.of());
        requestsFor(stale, new ServiceStep.Hold());
        assertThat(requestsFor(stale, new ServiceStep.Show(ADDRESSES))).isZero();

        requestsFor(client.resource(stale).get(), new ServiceStep.Show(ADDRESSES));

        assertThat(ResourceReader.ingress(client.resource(stale).get())).isEqualTo(ADDRESSES);
    }

    @Test
    void continuesIfTheInformerNeverSeesTheWrite() throws InterruptedException {
        Service stale = create(List.of());
        requestsFor(stale, new ServiceStep.Hold());

        nanos.addAndGet(WrittenServices.SEEN_WITHIN.plusSeconds(1).toNanos());
        requestsFor(stale, new ServiceStep.Show(ADDRESSES));

        assertThat(ResourceReader.ingress(client.resource(stale).get())).isEqualTo(ADDRESSES);
    }

    /** Runs a pass in which the informer has this version of the Service. Returns the number of requests. */
    private int requestsFor(Service known, ServiceStep step) throws InterruptedException {
        ServiceKey key = ResourceReader.key(known);
        int before = server.getRequestCount();
        runner.run(
                new ServicePlanner.Plan(Map.of(key, List.of(step)), Map.of(), AddressHistory.NONE, List.of()),
                new ServiceSnapshot(Map.of(key, known), Map.of(), Map.of(), Map.of(), Map.of(), Set.of()));
        return server.getRequestCount() - before;
    }

    private Service create(List<String> finalizers) {
        return client.resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withName("web")
                        .withNamespace("default")
                        .withFinalizers(finalizers)
                        .endMetadata()
                        .withNewStatus()
                        .withNewLoadBalancer()
                        .endLoadBalancer()
                        .endStatus()
                        .build())
                .create();
    }
}
