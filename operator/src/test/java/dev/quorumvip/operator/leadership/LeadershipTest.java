package dev.quorumvip.operator.leadership;

import static dev.quorumvip.operator.PatientClient.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.quorumvip.operator.PatientClient;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.mockwebserver.http.Headers;
import io.fabric8.mockwebserver.http.RecordedRequest;
import io.fabric8.mockwebserver.utils.ResponseProvider;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A replica, and a mock API server that may not be ready. */
@EnableKubernetesMockClient(https = false, crud = true, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // JUnit and setUp fill them in
class LeadershipTest {
    private static final String NAMESPACE = "quorum-vip";
    private static final String LEASE = "operator";

    private KubernetesMockServer server;
    private KubernetesClient client;
    private final AtomicInteger readyz = new AtomicInteger(500);
    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicInteger made = new AtomicInteger();
    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicBoolean acting = new AtomicBoolean(true);
    private final AtomicBoolean startable = new AtomicBoolean(true);
    private volatile BooleanSupplier mandate = () -> false;
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Logger log = (Logger) LoggerFactory.getLogger(RememberedLease.class);
    private Leadership leadership;

    @BeforeEach
    void contend() {
        AppenderBase<ILoggingEvent> recorder = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                // The previous test's replica may still be stopping.
                String warning = event.getKeyValuePairs().toString();
                if (warning.contains(client.getMasterUrl().toString())) {
                    warnings.add(warning);
                }
            }
        };
        recorder.start();
        log.addAppender(recorder);
        server.expect().get().withPath("/readyz").andReply(new Readiness()).always();
        leadership = new Leadership(client, NAMESPACE, LEASE, "one", mandate -> new NoTerm(mandate), this::now);
        leadership.start();
    }

    /** A test can block renewals by holding the lock. */
    private long now() {
        synchronized (nanos) {
            return nanos.get();
        }
    }

    @AfterEach
    void stop() {
        leadership.close();
        log.detachAndStopAllAppenders();
    }

    @Test
    void warnsPeriodicallyWhileTheServerIsUnavailable() {
        // This client would retry a 500 response for a long time before it fails.
        readyz.set(400);
        int before = asked.get();
        await().atMost(LIMIT).until(() -> asked.get() > before + 3);
        assertThat(warnings).singleElement().asString().contains("/readyz");

        nanos.addAndGet(RememberedLease.QUIET.toNanos());

        await().atMost(LIMIT).until(() -> warnings.size() == 2);
    }

    @Test
    void warnsWhenItMayNotUseTheLease() {
        server.expect()
                .get()
                .withPath("/apis/coordination.k8s.io/v1/namespaces/" + NAMESPACE + "/leases/" + LEASE)
                .andReturn(
                        403,
                        new StatusBuilder()
                                .withCode(403)
                                .withMessage("leases is forbidden")
                                .build())
                .always();
        readyz.set(200);
        await().atMost(LIMIT).until(() -> {
            nanos.addAndGet(RememberedLease.QUIET.toNanos());
            return warnings.stream().anyMatch(warning -> warning.contains("leases is forbidden"));
        });
    }

    @Test
    void asksForTheLeaseWhenTheServerIsReadyAndNotBefore() {
        await().atMost(LIMIT).until(() -> asked.get() > 2);
        assertThat(lease()).isFalse();
        assertThat(leadership.leads()).isFalse();

        readyz.set(200);

        await().atMost(LIMIT).until(leadership::leads);
        assertThat(lease()).isTrue();
    }

    @Test
    void asksForTheLeaseEvenIfReadyzIsForbidden() {
        readyz.set(403);
        await().atMost(LIMIT).until(leadership::leads);
    }

    @Test
    void preparesItsTermWhileTheServerIsUnavailable() {
        await().atMost(LIMIT).until(() -> made.get() == 1);
        assertThat(started).hasValue(0);

        readyz.set(200);

        await().atMost(LIMIT).until(() -> started.get() == 1);
        assertThat(made).hasValue(1);
    }

    @Test
    void closesATermThatNeverBegan() {
        await().atMost(LIMIT).until(() -> made.get() == 1);
        leadership.close();
        assertThat(closed).hasValue(1);
        assertThat(started).hasValue(0);
    }

    @Test
    void stopsWhileTheServerIsUnavailable() {
        await().atMost(LIMIT).until(() -> asked.get() > 0);
        leadership.close();
        await().atMost(LIMIT)
                .until(() -> leadership
                        .trouble()
                        .filter(why -> why.contains("no longer"))
                        .isPresent());
    }

    @Test
    void losesItsMandateButKeepsItsTermWhenTheLeaseIsNotRenewed() {
        readyz.set(200);
        await().atMost(LIMIT).until(() -> mandate.getAsBoolean());

        synchronized (nanos) {
            nanos.addAndGet(Leadership.MANDATE.toNanos());
            assertThat(mandate.getAsBoolean()).isFalse();
        }

        assertThat(leadership.leads()).isTrue();
        // It renews every two seconds.
        await().atMost(LIMIT).until(() -> mandate.getAsBoolean());
    }

    @Test
    void reportsAFailureWhenItsTermHasStopped() {
        readyz.set(200);
        await().atMost(LIMIT).until(leadership::leads);
        assertThat(leadership.trouble()).isEmpty();
        acting.set(false);
        assertThat(leadership.trouble()).contains("this replica is the leader, but has stopped working");
    }

    @Test
    void reportsAFailureAndReleasesTheLeaseWhenItsTermCannotStart() {
        startable.set(false);
        readyz.set(200);
        await().atMost(LIMIT).until(() -> leadership.trouble().isPresent());
        assertThat(leadership.leads()).isFalse();
        assertThat(closed).hasValue(1);
        await().atMost(LIMIT).until(this::isGivenBack);
        startable.set(true);

        try (Leadership other = new Leadership(client, NAMESPACE, LEASE, "two", NoTerm::new, this::now)) {
            other.start();
            await().atMost(LIMIT).until(other::leads);
        }
    }

    @Test
    void remainsACandidateAfterReadingAnInvalidLease() {
        server.expect()
                .get()
                .withPath("/apis/coordination.k8s.io/v1/namespaces/" + NAMESPACE + "/leases/" + LEASE)
                .andReturn(
                        200,
                        new LeaseBuilder()
                                .withNewSpec()
                                .withHolderIdentity("without times")
                                .endSpec()
                                .build())
                .once();

        readyz.set(200);

        await().atMost(LIMIT).until(leadership::leads);
    }

    private boolean lease() {
        return client.leases().inNamespace(NAMESPACE).withName(LEASE).get() != null;
    }

    /** A released Lease has a duration of one second. */
    private boolean isGivenBack() {
        return client.leases()
                        .inNamespace(NAMESPACE)
                        .withName(LEASE)
                        .get()
                        .getSpec()
                        .getLeaseDurationSeconds()
                == 1;
    }

    private final class Readiness implements ResponseProvider<Object> {
        @Override
        public int getStatusCode(RecordedRequest request) {
            asked.incrementAndGet();
            return readyz.get();
        }

        @Override
        public Object getBody(RecordedRequest request) {
            return "ok";
        }

        @Override
        public Headers getHeaders() {
            return Headers.builder().build();
        }

        @Override
        public void setHeaders(Headers headers) {
            throw new UnsupportedOperationException();
        }
    }

    private final class NoTerm implements Term {
        NoTerm(BooleanSupplier renewed) {
            made.incrementAndGet();
            mandate = renewed;
        }

        @Override
        public boolean live() {
            return acting.get();
        }

        @Override
        public void start() {
            if (!startable.get()) {
                throw new IllegalStateException("what a test expects");
            }
            started.incrementAndGet();
        }

        @Override
        public void close() {
            closed.incrementAndGet();
        }
    }
}
