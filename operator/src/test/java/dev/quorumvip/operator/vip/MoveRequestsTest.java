package dev.quorumvip.operator.vip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.PatientClient;
import dev.quorumvip.operator.Samples;
import dev.quorumvip.operator.agents.AgentApi;
import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.quorum.FakeAgents;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.lang.reflect.Proxy;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Moves by annotation, with a mock of the API server and agents in memory. */
@EnableKubernetesMockClient(https = false, crud = true, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // JUnit and setUp fill them in
class MoveRequestsTest {
    private KubernetesMockServer server;
    private KubernetesClient client;
    private final FakeAgents agents = new FakeAgents(3);
    private final AtomicLong nanos = new AtomicLong();
    private final MovesUnderway underway = new MovesUnderway(nanos::get);
    private MoveRequests moves;
    private VirtualIP asked;

    @BeforeEach
    void ask() {
        moves = new MoveRequests(
                underway,
                new EventPoster(
                        client, "test", () -> true, name -> Optional.empty(), System::nanoTime, InstantSource.system()),
                InstantSource.system());
        VirtualIP web = Samples.virtualIp("web", "{addresses: [192.0.2.5/24]}");
        web.getMetadata().setAnnotations(Map.of(MoveRequests.ANNOTATION, "n2", "other", "stays"));
        asked = client.resource(web).create();
    }

    private void carryOut() {
        moves.carryOut(asked, agents.to(Samples.agent(1)), client);
    }

    private Map<String, String> annotations() {
        return client.resources(VirtualIP.class)
                .withName("web")
                .get()
                .getMetadata()
                .getAnnotations();
    }

    @Test
    void movesOnlyOnceWithAnOutdatedResource() {
        carryOut();
        carryOut();
        assertThat(agents.asked).containsExactly("move web to n2");
        assertThat(annotations()).isEqualTo(Map.of("other", "stays"));
    }

    @Test
    void noPlannedMoveFollowsAUsersUntilTheViewCanShowIt() throws Exception {
        AgentApi agent = agents.to(Samples.agent(1));
        carryOut();

        assertThat(underway.destinations()).isEqualTo(Map.of("web", "n2"));
        assertThat(underway.requestPlanned(agent, "web", "n3")).isFalse();
        assertThat(underway.requestPlanned(agent, "db", "n3")).isTrue();
        nanos.addAndGet(MovesUnderway.REMEMBERED.toNanos() + 1);
        assertThat(underway.requestPlanned(agent, "web", "n1")).isTrue();

        assertThat(agents.asked).containsExactly("move web to n2", "move db to n3", "move web to n1");
    }

    @Test
    void aUsersMoveWaitsForAPlannedOneThatIsBeingSent() throws Exception {
        AgentApi agent = agents.to(Samples.agent(1));
        FutureTask<Boolean> ofUser = new FutureTask<>(() -> {
            underway.requestForUser(agent, "web", "n2");
            return true;
        });
        AgentApi slow = (AgentApi) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {AgentApi.class}, (_, method, arguments) -> {
                    Thread user = Thread.ofPlatform().start(ofUser);
                    while (user.isAlive() && user.getState() != Thread.State.BLOCKED) {
                        Thread.sleep(1);
                    }
                    return method.invoke(agent, arguments);
                });

        assertThat(underway.requestPlanned(slow, "web", "n3")).isTrue();

        assertThat(ofUser.get()).isTrue();
        assertThat(agents.asked).containsExactly("move web to n3", "move web to n2");
    }

    @Test
    void aRefusedRequestIsNotCarriedOutOnceMovesAreAllowed() {
        moves.refuse(asked, client);
        assertThat(annotations()).isEqualTo(Map.of("other", "stays"));

        carryOut();
        assertThat(agents.asked).isEmpty();
    }

    @Test
    void movesNothingWhileTheAnnotationCannotBeRemoved() {
        server.expect()
                .patch()
                .withPath("/apis/quorumvip.io/v1alpha1/virtualips/web")
                .andReturn(403, "")
                .once();

        assertThatThrownBy(this::carryOut).isInstanceOf(KubernetesClientException.class);

        assertThat(agents.asked).isEmpty();
        carryOut();
        assertThat(agents.asked).containsExactly("move web to n2");
    }

    @Test
    void doesNotRetryAMoveThatNoAgentAnswered() {
        agents.silent.add(1);
        carryOut();
        agents.silent.clear();
        carryOut();
        assertThat(agents.asked).isEmpty();
        assertThat(annotations()).doesNotContainKey(MoveRequests.ANNOTATION);
    }
}
