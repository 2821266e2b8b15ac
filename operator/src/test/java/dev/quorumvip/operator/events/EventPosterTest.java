package dev.quorumvip.operator.events;

import static dev.quorumvip.operator.PatientClient.LIMIT;
import static dev.quorumvip.operator.Samples.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorumvip.operator.PatientClient;
import dev.quorumvip.operator.Samples;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Posts Events to a mock of the API server. */
@EnableKubernetesMockClient(https = false, crud = true, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // JUnit and setUp fill them in
class EventPosterTest {
    private KubernetesClient client;
    private KubernetesMockServer server;
    private final AtomicBoolean known = new AtomicBoolean();
    private final AtomicLong nanos = new AtomicLong();
    private EventPoster poster;

    @BeforeEach
    void start() {
        // As in the operator, only the poster repeats failed requests, and not the client.
        client.getConfiguration().setRequestRetryBackoffLimit(0);
        poster = new EventPoster(
                client,
                "test",
                known::get,
                name -> known.get() && name.equals("web")
                        ? Optional.of(Samples.virtualIp("web", "{addresses: [192.0.2.5/24]}"))
                        : Optional.empty(),
                nanos::get,
                InstantSource.system());
        poster.start();
    }

    @AfterEach
    void stop() {
        poster.close();
        assertThat(poster.live()).isFalse();
    }

    private static Notice notice(String vip, String key, String reason) {
        return new Notice(vip, key, true, reason, "Failover", "for a test", NOON);
    }

    private List<String> reasons() {
        return client.events().v1().events().inNamespace("default").list().getItems().stream()
                .map(Event::getReason)
                .toList();
    }

    @Test
    void postsNoticesFromBeforeTheVirtualIpsWereRead() {
        poster.tell(notice("web", "1", "FailedOver"));
        poster.tell(notice("not-of-kubernetes", "1", "Bound"));
        await().during(Duration.ofMillis(700))
                .atMost(LIMIT)
                .until(() -> reasons().isEmpty());

        known.set(true);

        await().atMost(LIMIT).until(() -> !reasons().isEmpty());
        assertThat(reasons()).containsExactly("FailedOver");
    }

    @Test
    void repeatedNoticesReplaceNoOthers() {
        poster.tell(notice("web", "1", "FailedOver"));
        for (int i = 0; i < EventPoster.WAITING_MAX + 1; i++) {
            poster.tell(notice("web", "2", "QuorumLost"));
        }
        poster.tell(notice("web", "3", "Bound"));

        known.set(true);

        await().atMost(LIMIT).until(() -> reasons().contains("Bound"));
        assertThat(reasons()).containsExactlyInAnyOrder("FailedOver", "QuorumLost", "Bound");
    }

    @Test
    void retriesAfterTheApiServerForbadeAnEvent() {
        server.expect()
                .post()
                .withPath("/apis/events.k8s.io/v1/namespaces/default/events")
                .andReturn(HttpURLConnection.HTTP_FORBIDDEN, "")
                .once();
        known.set(true);

        poster.tell(notice("web", "1", "FailedOver"));

        await().atMost(LIMIT).until(() -> reasons().contains("FailedOver"));
    }

    private static Stream<Arguments> answers() {
        return Stream.of(
                Arguments.of(HttpURLConnection.HTTP_INTERNAL_ERROR, EventPoster.PATIENCE),
                Arguments.of(HttpURLConnection.HTTP_FORBIDDEN, EventPoster.RIGHTS_KNOWN));
    }

    @ParameterizedTest
    @MethodSource("answers")
    void postsOtherEventsWhileOneIsRefused(int answer, Duration patience) {
        server.expect()
                .post()
                .withPath("/apis/events.k8s.io/v1/namespaces/broken/events")
                .andReturn(answer, "")
                .always();
        known.set(true);

        poster.tell(
                new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace("broken")
                        .withName("web")
                        .withUid("1")
                        .endMetadata()
                        .build(),
                notice("web", "1", "AddressAssigned"));
        poster.tell(notice("web", "2", "FailedOver"));

        await().atMost(LIMIT).until(() -> reasons().contains("FailedOver"));
        nanos.addAndGet(patience.toNanos());
        await().atMost(LIMIT).until(() -> {
            int before = server.getRequestCount();
            Thread.sleep(1_200);
            return server.getRequestCount() == before;
        });
    }
}
