package dev.quorumvip.operator.sidecar.staticpod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.api.MemberLabels;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.operator.PatientClient;
import dev.quorumvip.operator.Samples;
import dev.quorumvip.operator.agents.AgentApi;
import dev.quorumvip.operator.agents.AgentPod;
import dev.quorumvip.operator.agents.AgentSwitchboard;
import dev.quorumvip.operator.members.NodeMembershipPlanner;
import dev.quorumvip.operator.quorum.FakeAgents;
import dev.quorumvip.operator.secrets.ControlPlaneCredentials;
import dev.quorumvip.operator.secrets.ControlPlaneTrust;
import dev.quorumvip.operator.sidecar.data.AgentData;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API server answers throughout, as it does with external etcd while all other machines are off. */
@EnableKubernetesMockClient(https = false, crud = true, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // set before each test
class MembershipKeeperTest {
    private static final Map<String, String> CONTROL_PLANE = Map.of(MemberLabels.CONTROL_PLANE, "true");

    KubernetesClient client;

    @TempDir
    Path root;

    private final FakeAgents agents = new FakeAgents(3);
    private LocalApiServer kubernetes;
    private RunDirectory run;
    private AgentData data;
    private long nanos;

    @BeforeEach
    void prepare() throws IOException {
        kubernetes = new LocalApiServer(client);
        run = new RunDirectory(root);
        run.write("", "10.0.0.1:6443", ControlPlaneCredentials.of(new ControlPlaneTrust("key")), "stamp");
        data = new AgentData(Files.createDirectory(root.resolve("data")));
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName("kube-system")
                        .endMetadata()
                        .build())
                .create();
        for (int number = 1; number <= 3; number++) {
            agents.members.put("n" + number, Samples.member(number, CONTROL_PLANE, false, true));
        }
    }

    @Test
    void theFirstMachineFoundsBeforeItHasANodeAndNoOtherOneDoes() throws IOException {
        agents.clusters.clear();

        keeperOf(1).step();
        keeperOf(2).step();

        assertThat(agents.asked).containsExactly("found");
        assertThat(kubernetes.founder()).hasValue("1");
        assertThat(data.origin()).hasValue(new AgentData.Origin(kubernetes.clusterUid(), "stamp"));
    }

    @Test
    void aFoundingThatACrashHasInterruptedContinues() throws IOException {
        agents.clusters.clear();
        kubernetes.recordFounding("1", Map.of());

        keeperOf(1).step();

        assertThat(agents.asked).containsExactly("found");
    }

    @Test
    void theFirstMachineWaitsForTheOthersAfterItHasLostItsData() throws IOException {
        kubernetes.recordFounding("its former id", Map.of());
        agents.clusters.remove(1);
        MembershipKeeper keeper = keeperOf(1);

        keeper.step();
        register(1, 2, 3);
        agents.silent.addAll(List.of(2, 3));
        keeper.step();
        agents.silent.remove(2);
        agents.withoutQuorum.add(2);
        keeper.step();
        assertThat(agents.asked).isEmpty();

        agents.withoutQuorum.clear();
        keeper.step();
        assertThat(agents.asked).containsExactly("join");
    }

    @Test
    void withoutTheRecordItFoundsOnlyIfAllOthersAreInNoCluster() throws IOException {
        register(1, 2, 3);
        agents.clusters.keySet().retainAll(List.of(3));
        agents.withoutQuorum.add(3);
        MembershipKeeper keeper = keeperOf(1);

        keeper.step();
        agents.clusters.clear();
        agents.silent.add(3);
        keeper.step();
        assertThat(agents.asked).isEmpty();
        assertThat(kubernetes.founder()).isEmpty();

        agents.silent.clear();
        keeper.step();
        assertThat(agents.asked).containsExactly("found");
    }

    @Test
    void aMemberRestoresADeletedRecordWithoutAFounder() throws IOException {
        keeperOf(2).step();

        assertThat(kubernetes.founder()).hasValue("");
    }

    @Test
    void aMachineJoinsOnlyWhileItHasANode() throws IOException {
        register(1);
        agents.clusters.remove(2);

        keeperOf(2).step();
        assertThat(agents.asked).isEmpty();

        register(2);
        keeperOf(2).step();
        assertThat(agents.asked).containsExactly("join");
    }

    @Test
    void aNewMachineRemovesTheDeadMemberThatHasItsName() throws IOException {
        register(1, 2);
        agents.clusters.remove(2);
        MemberStatus dead = Samples.member(9, CONTROL_PLANE, false, false);
        agents.members.put(
                "n2",
                new MemberStatus(
                        9,
                        "n2",
                        dead.address(),
                        dead.role(),
                        dead.labels(),
                        List.of(),
                        false,
                        dead.session(),
                        false,
                        false,
                        null,
                        null));

        keeperOf(2).step();

        assertThat(agents.asked).containsExactly("remove 9", "join");
    }

    @Test
    void removesAMemberOfTheControlPlaneOnceItsNodeHasBeenGoneForAWhile() throws IOException {
        register(1, 2);
        agents.members.put("n4", Samples.member(4, Map.of(), false, false));
        MembershipKeeper keeper = keeperOf(1);

        keeper.step();
        nanos += NodeMembershipPlanner.NODE_GONE.toNanos() - 1;
        keeper.step();
        assertThat(agents.asked).isEmpty();

        nanos++;
        keeper.step();
        assertThat(agents.asked).containsExactly("remove 3");
    }

    @Test
    void removesAWorkerWhoseNodeIsDeletedOnceItsAgentHasStopped() throws IOException {
        register(1, 2, 3, 4);
        Map<String, String> worker = Map.of(NodeMembershipPlanner.NODE_LABEL, "true");
        agents.members.put("n4", Samples.member(4, worker, false, false));
        agents.members.put("n5", Samples.member(5, worker, false, true));
        agents.members.put("n6", Samples.member(6, worker, false, false));
        MembershipKeeper keeper = keeperOf(1);

        keeper.step();
        nanos += NodeMembershipPlanner.NODE_GONE.toNanos();
        keeper.step();

        assertThat(agents.asked).containsExactly("remove 6");
    }

    @Test
    void removesNobodyWhileItsOwnNodeIsGoneToo() throws IOException {
        MembershipKeeper keeper = keeperOf(1);

        keeper.step();
        nanos += Duration.ofDays(1).toNanos();
        keeper.step();

        assertThat(agents.asked).isEmpty();
    }

    private MembershipKeeper keeperOf(int machine) {
        AgentSwitchboard fromThere = new AgentSwitchboard() {
            @Override
            public AgentApi to(AgentPod agent) {
                return agents.to(agent.equals(MembershipKeeper.OWN) ? Samples.agent(machine) : agent);
            }

            @Override
            public void forgetAllBut(Collection<AgentPod> kept) {}
        };
        return new MembershipKeeper(kubernetes, fromThere, run, data, () -> nanos);
    }

    /** Creates Nodes and mirror Pods, as kubelets do. */
    private void register(int... machines) {
        for (int number : machines) {
            client.resource(new NodeBuilder()
                            .withNewMetadata()
                            .withName("n" + number)
                            .endMetadata()
                            .build())
                    .create();
            client.resource("""
                    apiVersion: v1
                    kind: Pod
                    metadata:
                      name: quorum-vip-agent-n%1$d
                      namespace: kube-system
                      labels:
                        app.kubernetes.io/name: quorum-vip
                        app.kubernetes.io/component: agent
                        app.kubernetes.io/instance: control-plane
                    spec: {nodeName: n%1$d}
                    status: {phase: Running, hostIP: 10.0.0.%1$d}
                    """.formatted(number)).create();
        }
    }
}
