package dev.quorumvip.operator.service.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.allocation.AddressHistory;
import dev.quorumvip.api.VipState;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPStatus;
import dev.quorumvip.operator.Samples;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.quorum.Reach;
import dev.quorumvip.operator.service.observe.NodeView;
import dev.quorumvip.operator.service.observe.Observation;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import dev.quorumvip.operator.service.observe.ServiceSnapshot;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OutageWarningsTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final ServiceKey WEB = new ServiceKey("default", "web");

    private final Service service = YAML.unmarshal("""
            metadata: {name: web, namespace: default, finalizers: [quorumvip.io/load-balancer]}
            spec: {type: LoadBalancer, loadBalancerClass: quorumvip.io/vip}
            """, Service.class);
    private final VirtualIP vip = Samples.virtualIp(WEB.vip(), "{addresses: [192.0.2.5/32]}");
    private QuorumView view = Samples.unconfirmed(Reach.NO_AGENTS);
    private long nanos;
    private final Debouncer patience = new Debouncer(() -> nanos);
    private final OutageWarnings warnings = new OutageWarnings(patience);

    private void ready(String status, String message) {
        vip.setStatus(YAML.unmarshal(
                "conditions: [{type: Ready, status: '%s', reason: Why, message: '%s', observedGeneration: 1, lastTransitionTime: noon}]"
                        .formatted(status, message),
                VirtualIPStatus.class));
    }

    private List<String> eventsAfter(Duration time) {
        nanos += time.toNanos();
        ServiceSnapshot sight = new ServiceSnapshot(
                Map.of(WEB, service), Map.of(), Map.of(WEB.vip(), vip), Map.of(), Map.of(), Set.of());
        ServicePlanner.Plan plan = warnings.amend(
                new ServicePlanner.Plan(Map.of(), Map.of(), AddressHistory.NONE, List.of()),
                Observation.of(sight, new ServicePolicy(false, false, false)).services(),
                sight,
                new NodeView(view, key -> Set.of(), Set.of(), node -> Map.of()));
        patience.endPass();
        return plan.steps().getOrDefault(WEB, List.of()).stream()
                .map(ServiceStep.Tell.class::cast)
                .map(event -> event.reason() + ": " + event.note())
                .toList();
    }

    @Test
    void repeatsEachLastingCauseAndReportsTheRecoveryOnce() {
        ready("Unknown", "Pod Security forbids the agents");
        assertThat(eventsAfter(Duration.ZERO)).isEmpty();
        assertThat(eventsAfter(Debouncer.SETTLED))
                .singleElement()
                .asString()
                .startsWith("AddressNotServed: ")
                .contains("has an unknown state since noon: Why: Pod Security forbids the agents");

        view = Samples.confirmed(List.of());
        ready("False", "the VIP is paused");
        assertThat(eventsAfter(Duration.ZERO))
                .singleElement()
                .asString()
                .contains("is not ready since noon: Why: the VIP is paused");

        ready("True", "");
        assertThat(eventsAfter(Duration.ZERO)).singleElement().asString().startsWith("AddressServed: ");
        assertThat(eventsAfter(Debouncer.SETTLED)).isEmpty();
    }

    @Test
    void ignoresMovesAndAStatusThatLagsBehindTheAgents() {
        for (int i = 0; i < 3; i++) {
            ready("False", "n1 is releasing the VIP");
            assertThat(eventsAfter(Debouncer.SETTLED)).isEmpty();
            ready("True", "");
            assertThat(eventsAfter(Duration.ofSeconds(1))).isEmpty();
        }
        ready("Unknown", "no operator is running");
        view = Samples.confirmed(List.of(), Samples.told(WEB.vip(), VipState.HELD, "n1"));
        assertThat(eventsAfter(Duration.ZERO)).isEmpty();
        assertThat(eventsAfter(Debouncer.SETTLED)).isEmpty();
    }

    @Test
    void reportsAVirtualIpWithoutAStatusAndOneWhoseDeletionHangs() {
        assertThat(eventsAfter(Duration.ZERO)).isEmpty();
        assertThat(eventsAfter(Debouncer.SETTLED)).singleElement().asString().contains("no current status");

        ready("True", "");
        vip.getMetadata().setDeletionTimestamp(Samples.NOON.toString());
        assertThat(eventsAfter(Duration.ZERO)).singleElement().asString().contains("needs a quorum");
    }
}
