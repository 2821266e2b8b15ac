package dev.quorumvip.operator.vip;

import static dev.quorumvip.operator.PatientClient.LIMIT;
import static dev.quorumvip.operator.PatientClient.write;
import static dev.quorumvip.operator.Samples.told;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.EventType;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.crd.LabelOperator;
import dev.quorumvip.crd.NodeExpression;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.PatientClient;
import dev.quorumvip.operator.Samples;
import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.members.NodeConditions;
import dev.quorumvip.operator.quorum.FakeAgents;
import dev.quorumvip.operator.quorum.QuorumListener;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.quorum.QuorumWatch;
import dev.quorumvip.operator.quorum.Reach;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.javaoperatorsdk.operator.Operator;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the reconciler with a mock API server and in-memory agents. */
@EnableKubernetesMockClient(https = false, crud = true, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // JUnit and setUp fill them in
class VirtualIPReconcilerTest {
    private KubernetesClient client;
    private final FakeAgents agents = new FakeAgents(3);
    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private final AtomicLong skipped = new AtomicLong();
    private @Nullable String storedOwnerKind = "virtualip";
    private QuorumWatch watch;
    private EventPoster poster;
    private Operator operator;

    @BeforeEach
    void start() throws Exception {
        try (var definition =
                Files.newInputStream(Path.of("../charts/quorum-vip/crds/virtualips.quorumvip.io-v1.yml"))) {
            client.resource(client.getKubernetesSerialization().unmarshal(definition, CustomResourceDefinition.class))
                    .create();
        }
        AtomicReference<VirtualIPReconciler> told = new AtomicReference<>();
        watch = new QuorumWatch(
                agents,
                agents,
                new QuorumListener() {
                    @Override
                    public void changed(QuorumView before, QuorumView now) {
                        Optional.ofNullable(told.get()).ifPresent(reconciler -> reconciler.changed(before, now));
                    }

                    @Override
                    public void happened(String clusterId, ClusterEvent event) {
                        poster.happened(clusterId, event);
                    }
                },
                Optional::empty,
                System::nanoTime,
                InstantSource.system());
        poster = new EventPoster(
                client,
                "test",
                () -> Optional.ofNullable(told.get())
                        .filter(VirtualIPReconciler::known)
                        .isPresent(),
                name -> Optional.ofNullable(told.get()).flatMap(reconciler -> reconciler.virtualIp(name)),
                System::nanoTime,
                InstantSource.system());
        VirtualIPReconciler reconciler = new VirtualIPReconciler(
                watch, agents, poster, () -> System.nanoTime() + skipped.get(), InstantSource.system(), metrics);
        told.set(reconciler);
        operator = new Operator(overrides -> overrides
                .withKubernetesClient(client)
                .withCloseClientOnStop(false)
                // The mock does not support server-side apply.
                .withUseSSAToPatchPrimaryResource(false));
        operator.register(
                reconciler, config -> config.withGenerationAware(false).withOnUpdateFilter(reconciler::isNews));
        poster.start();
        watch.start();
        operator.start();
    }

    @AfterEach
    void stop() {
        operator.stop();
        watch.close();
        poster.close();
    }

    private Resource<VirtualIP> web() {
        return client.resources(VirtualIP.class).withName("web");
    }

    private void edit(UnaryOperator<VirtualIP> change) {
        write(() -> web().edit(change));
    }

    /** The mock sets a uid and no generation. */
    private VirtualIP create(String spec) {
        VirtualIP made = Samples.virtualIp("web", spec);
        made.getMetadata().setUid(null);
        return client.resource(made).create();
    }

    /** Makes the agents report the VIP with the definition that the operator sent. */
    private void agentsHave(VipState state, String holder) {
        agentsHave(state, holder, web().get().getMetadata().getGeneration());
    }

    private void agentsHave(VipState state, String holder, long generation) {
        VirtualIP there = web().get();
        VipStatus plain = told("web", state, holder);
        agents.vips.put(
                "web",
                new VipStatus(
                        "web",
                        1,
                        plain.addresses(),
                        withOwnerKind(
                                Samples.spec("kubernetes/" + there.getMetadata().getUid(), generation, Map.of())),
                        plain.state(),
                        plain.holder(),
                        false,
                        plain.unable(),
                        null,
                        plain.seen(),
                        null,
                        1));
        agents.tell(new ClusterEvent(
                "9-0", Samples.NOON, EventType.VIP_DEFINED, "web", null, null, null, null, null, null));
    }

    private VipSpec withOwnerKind(VipSpec spec) {
        return Json.mapper()
                .convertValue(
                        Json.mapper().<ObjectNode>valueToTree(spec).put("ownerKind", storedOwnerKind), VipSpec.class);
    }

    private String condition(String type) {
        return Optional.ofNullable(web().get())
                .map(VirtualIP::getStatus)
                .flatMap(status -> Conditions.find(status.conditions(), type))
                .map(condition -> condition.getStatus() + " " + condition.getReason())
                .orElse("");
    }

    private void awaitCondition(String type, String expected) {
        await().atMost(LIMIT).until(() -> condition(type).equals(expected));
    }

    @Test
    void sendsTheSpecToTheAgentsAndWritesTheirStatus() {
        create("{addresses: [192.0.2.5/24]}");
        await().atMost(LIMIT).until(() -> agents.asked.stream().anyMatch(ask -> ask.startsWith("put web generation")));
        awaitCondition(ConditionType.READY, "False Pending");

        agentsHave(VipState.HELD, "n1");

        awaitCondition(ConditionType.READY, "True Held");
        awaitCondition(ConditionType.ACCEPTED, "True Accepted");
        assertThat(web().get().getStatus().conditions())
                .extracting(Condition::getType)
                .containsExactlyElementsOf(Conditions.TYPES);
        assertThat(Objects.requireNonNull(web().get().getStatus().holder()).node())
                .isEqualTo("n1");
        assertThat(web().get().getMetadata().getFinalizers()).containsExactly(VirtualIPReconciler.FINALIZER);
    }

    @Test
    void addsTheOwnersKindToAStoredDefinition() {
        create("{addresses: [192.0.2.5/24]}");
        await().atMost(LIMIT).until(() -> agents.sent.containsKey("web"));

        storedOwnerKind = null;
        agentsHave(VipState.HELD, "n1");

        awaitCondition(ConditionType.PROGRAMMED, "True Programmed");
        agents.sent.clear();
        await().atMost(LIMIT)
                .until(() -> agents.sent.values().stream().anyMatch(spec -> "virtualip".equals(spec.ownerKind())));
    }

    @Test
    void claimsNothingWhenTheAgentsLoseTheirQuorum() {
        create("{addresses: [192.0.2.5/24]}");
        await().atMost(LIMIT)
                .until(() -> !web().get().getMetadata().getFinalizers().isEmpty());
        agentsHave(VipState.HELD, "n1");
        awaitCondition(ConditionType.READY, "True Held");

        agents.withoutQuorum.addAll(java.util.List.of(1, 2, 3));

        awaitCondition(ConditionType.QUORUM_AVAILABLE, "False QuorumLost");
        awaitCondition(ConditionType.READY, "Unknown QuorumLost");
        assertThat(condition(ConditionType.ACCEPTED)).isEqualTo("True Accepted");
        assertThat(web().get().getStatus().holder()).isNull();
        assertThat(Objects.requireNonNull(web().get().getStatus().lastSeen()).node())
                .isEqualTo("n1");
    }

    @Test
    void keepsADeletedResourceUntilTheAgentsHaveDeletedTheVip() {
        create("{addresses: [192.0.2.5/24]}");
        await().atMost(LIMIT)
                .until(() -> !web().get().getMetadata().getFinalizers().isEmpty());
        agentsHave(VipState.HELD, "n1");
        awaitCondition(ConditionType.READY, "True Held");
        String uid = web().get().getMetadata().getUid();
        agents.silent.addAll(java.util.List.of(1, 2, 3));
        await().atMost(LIMIT).until(() -> watch.source().isEmpty());

        web().delete();

        await().during(Duration.ofMillis(500)).atMost(LIMIT).until(() -> web().get() != null);
        assertThat(agents.asked).noneMatch(ask -> ask.startsWith("delete"));

        agents.silent.clear();

        await().atMost(LIMIT).until(() -> web().get() == null);
        assertThat(agents.asked).contains("delete web of kubernetes/" + uid);
    }

    /** These agents send no event for a deletion, so the view lags until it is read again. */
    @Test
    void keepsADeletedResourceUntilItsAddressesCountAsFree() {
        create("{addresses: [192.0.2.5/24]}");
        await().atMost(LIMIT)
                .until(() -> !web().get().getMetadata().getFinalizers().isEmpty());
        agentsHave(VipState.HELD, "n1");
        awaitCondition(ConditionType.READY, "True Held");

        web().delete();

        await().atMost(LIMIT).until(() -> web().get() == null);
        assertThat(watch.view().vip("web")).isEmpty();
    }

    @Test
    void doesNotDeleteAVipOfAnotherOwner() {
        create("{addresses: [192.0.2.5/24]}");
        await().atMost(LIMIT)
                .until(() -> !web().get().getMetadata().getFinalizers().isEmpty());
        agents.vips.put("web", told("web", VipState.HELD, "n1"));

        web().delete();

        await().atMost(LIMIT).until(() -> web().get() == null);
        assertThat(agents.asked).noneMatch(ask -> ask.startsWith("delete"));
        assertThat(agents.vips).containsKey("web");
    }

    @Test
    void movesItOnceAndRemovesTheAnnotation() {
        create("{addresses: [192.0.2.5/24]}");
        await().atMost(LIMIT)
                .until(() -> !web().get().getMetadata().getFinalizers().isEmpty());
        agentsHave(VipState.HELD, "n1");
        awaitCondition(ConditionType.READY, "True Held");

        edit(vip -> {
            vip.getMetadata().setAnnotations(new java.util.HashMap<>(Map.of(MoveRequests.ANNOTATION, "n2")));
            return vip;
        });

        await().atMost(LIMIT).until(() -> agents.asked.contains("move web to n2"));
        await().atMost(LIMIT)
                .until(() -> !web().get().getMetadata().getAnnotations().containsKey(MoveRequests.ANNOTATION));
        await().atMost(LIMIT)
                .until(() -> client.events().v1().events().inNamespace("default").list().getItems().stream()
                        .anyMatch(event -> "HandoverRequested".equals(event.getReason())));
        assertThat(agents.asked.stream().filter("move web to n2"::equals)).hasSize(1);
    }

    private void awaitPut(String put) {
        await().atMost(LIMIT).until(() -> agents.asked.contains(put));
    }

    @Test
    void waitsUntilNodesWereComparedWithItsExpressions() {
        create("{addresses: [192.0.2.5/24], nodeExpressions: [{key: disk, operator: Exists}]}");
        await().atMost(LIMIT)
                .until(() -> !web().get().getMetadata().getFinalizers().isEmpty());
        await().during(Duration.ofMillis(500))
                .atMost(LIMIT)
                .until(() -> agents.asked.stream().noneMatch(ask -> ask.startsWith("put")));

        String label = NodeConditions.label(
                java.util.List.of(new NodeExpression("disk", LabelOperator.EXISTS, java.util.List.of())));
        agents.members.put("n1", Samples.member(1, Map.of(label, "true"), false, true));

        awaitPut("put web generation 1");
    }

    @Test
    void sendsAnotherDefinitionOfTheSameGeneration() {
        create("{addresses: [192.0.2.5/24]}");
        awaitPut("put web generation 1");
        // As after etcd was restored from a backup, and the resource was then changed differently.
        agentsHave(VipState.HELD, "n1", 2);

        edit(vip -> {
            vip.setSpec(Samples.virtualIp("web", "{addresses: [192.0.2.6/24]}").getSpec());
            return vip;
        });

        awaitPut("put web generation 2");
    }

    @Test
    void reconcilesAnotherSpecOfTheSameGeneration() {
        VirtualIP five = Samples.virtualIp("web", "{addresses: [192.0.2.5/24]}");
        VirtualIP six = Samples.virtualIp("web", "{addresses: [192.0.2.6/24]}");
        VirtualIPReconciler reconciler = new VirtualIPReconciler(
                watch, agents, poster, System::nanoTime, InstantSource.system(), new SimpleMeterRegistry());
        assertThat(reconciler.isNews(six, five)).isTrue();
        assertThat(reconciler.isNews(five, five)).isFalse();
    }

    @Test
    void correctsAStatusThatAnotherReplicaWrote() {
        create("{addresses: [192.0.2.5/24]}");
        await().atMost(LIMIT)
                .until(() -> !web().get().getMetadata().getFinalizers().isEmpty());
        agentsHave(VipState.HELD, "n1");
        awaitCondition(ConditionType.READY, "True Held");

        // Simulates an operator that was cut off and does not know yet that it has lost leadership.
        write(() -> web().editStatus(vip -> {
            vip.setStatus(null);
            return vip;
        }));

        awaitCondition(ConditionType.READY, "True Held");
    }

    @Test
    void replacesANewerGenerationThatTheApiServerDoesNotHave() {
        create("{addresses: [192.0.2.5/24]}");
        awaitPut("put web generation 1");
        agentsHave(VipState.HELD, "n1", 5);
        awaitPut("put web over generation 1");
    }

    @Test
    void confirmsAnOrphanOnlyWithoutItsResource() {
        create("{addresses: [192.0.2.5/24]}");
        String owner = VipSpecs.owner(web().get());
        assertThat(Orphans.isConfirmed(new Orphans.Orphan("web", owner), client))
                .isFalse();
        assertThat(Orphans.isConfirmed(new Orphans.Orphan("web", "kubernetes/former"), client))
                .isTrue();
        assertThat(Orphans.isConfirmed(new Orphans.Orphan("other", owner), client))
                .isTrue();
    }

    @Test
    void releasesADeletedResourceAfterAMinuteWithoutAgents() {
        create("{addresses: [192.0.2.5/24]}");
        await().atMost(LIMIT)
                .until(() -> !web().get().getMetadata().getFinalizers().isEmpty());
        agents.known = false;
        agents.vanish();
        awaitCondition(ConditionType.READY, "Unknown AgentsUnreachable");
        skipped.addAndGet(Duration.ofHours(1).toNanos());
        web().delete();
        await().during(Duration.ofSeconds(2)).atMost(LIMIT).until(() -> web().get() != null);

        agents.known = true;
        await().atMost(LIMIT).until(() -> watch.view().reach() == Reach.NO_AGENTS);
        await().during(Duration.ofSeconds(2)).atMost(LIMIT).until(() -> web().get() != null);

        // The minute begins when the reconciler sees that there are no agents.
        await().atMost(LIMIT).until(() -> {
            skipped.addAndGet(Duration.ofMinutes(1).toNanos());
            return web().get() == null;
        });
    }

    @Test
    void takesOverAVipWhoseResourceIsGone() {
        agents.vips.put("web", told("web", VipState.HELD, "n1"));
        create("{addresses: [192.0.2.5/24]}");
        await().atMost(LIMIT).until(() -> agents.asked.stream().anyMatch(ask -> ask.startsWith("put web over")));
    }

    @Test
    void aTakeOverOfAChangedVipIsRepeatedAndIsNoRefusal() {
        agents.vips.put("web", told("web", VipState.HELD, "n1"));
        agents.changedMeanwhile = true;
        create("{addresses: [192.0.2.5/24]}");
        await().atMost(LIMIT).until(() -> Collections.frequency(agents.asked, "refused web at 7") >= 2);
        assertThat(condition(ConditionType.ACCEPTED)).isEqualTo("Unknown Pending");

        agents.changedMeanwhile = false;

        await().atMost(LIMIT).until(() -> agents.asked.stream().anyMatch(ask -> ask.startsWith("put web over")));
    }

    @Test
    void aFieldOfTheNextLevelIsRefusedByNameAndSentAfterTheUpgrade() {
        agents.levelFive = true;
        create("{addresses: [192.0.2.5/24], antiAffinity: dns}");
        awaitCondition(ConditionType.ACCEPTED, "False UpgradeNotFinished");
        assertThat(Conditions.find(web().get().getStatus().conditions(), ConditionType.ACCEPTED)
                        .orElseThrow()
                        .getMessage())
                .contains("'antiAffinity'", "finish-upgrade");

        agents.levelFive = false;
        skipped.addAndGet(LIMIT.toNanos());

        await().atMost(LIMIT).until(() -> agents.sent.containsKey("web"));
    }

    @Test
    void doesNotReconcileWithoutChanges() {
        create("{addresses: [192.0.2.5/24]}");
        await().atMost(LIMIT)
                .until(() -> !web().get().getMetadata().getFinalizers().isEmpty());
        agentsHave(VipState.HELD, "n1");
        awaitCondition(ConditionType.READY, "True Held");
        await().atMost(LIMIT).until(() -> {
            double before = metrics.counter("quorumvip.operator.reconciles").count();
            Thread.sleep(3_000);
            return metrics.counter("quorumvip.operator.reconciles").count() == before;
        });
    }
}
