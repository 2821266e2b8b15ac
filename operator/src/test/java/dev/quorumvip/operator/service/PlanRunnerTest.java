package dev.quorumvip.operator.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.operator.PatientClient;
import dev.quorumvip.operator.allocation.AddressHistory;
import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(https = false, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // JUnit fills them in
class PlanRunnerTest {
    private static final int MANY = 100;

    private KubernetesClient client;

    @Test
    void reportsProgressWithEachService() throws InterruptedException {
        AtomicInteger progress = new AtomicInteger();
        Map<ServiceKey, List<ServiceStep>> steps = IntStream.range(0, MANY)
                .mapToObj(i -> new ServiceKey("default", "s" + i))
                .collect(Collectors.toMap(key -> key, key -> List.of()));
        try (EventPoster poster = new EventPoster(
                        client,
                        "test",
                        () -> true,
                        name -> Optional.empty(),
                        System::nanoTime,
                        InstantSource.system());
                PlanRunner runner = new PlanRunner(
                        client,
                        new ServicePolicy(false, false, false),
                        poster,
                        () -> true,
                        System::nanoTime,
                        InstantSource.system(),
                        vip -> {},
                        progress::incrementAndGet)) {
            runner.run(
                    new ServicePlanner.Plan(steps, Map.of(), AddressHistory.NONE),
                    new ServiceSnapshot(Map.of(), Map.of(), Map.of()));
        }
        assertThat(progress).hasValue(MANY);
    }
}
