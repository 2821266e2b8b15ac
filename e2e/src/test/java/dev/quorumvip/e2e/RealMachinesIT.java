package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.AgentProcess;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.app.HttpApplication;
import dev.quorumvip.e2e.app.HttpApplication.Manner;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Machines as they are in use: made from a template in which an agent had run, copied while they run, put back from a backup; and
 * an application that listens on the VIP alone, and is checked there.
 */
@Tag("thorough")
class RealMachinesIT extends ClusterFixture {
    private static final int PORT = 80;
    private static final int NOT_THIS_NODE = 78;

    private final Map<Node, HttpApplication> applications = new HashMap<>();
    private Instant copied = Instant.EPOCH;

    @Override
    int nodeCount() {
        return 4;
    }

    private List<Node> members() {
        return nodes().subList(0, 3);
    }

    /** The one that copies are tried on. */
    private Node spare() {
        return node(4);
    }

    @Override
    void form() throws Exception {
        Node template = spare();
        cluster.start(template, cluster.optionsAlone(template).foundedBy(List.of(template, node(1), node(2))));
        awaitTrue("it is up", () -> rest(template).tryGet("/livez").isPresent());
        cluster.agent(template).kill();
        for (Node node : members()) {
            copy(cluster.dataDir(template), cluster.dataDir(node));
            node.namespace().sysctl("net.ipv4.ip_nonlocal_bind=1");
            applications.put(node, HttpApplication.start(node.namespace(), VIP, PORT));
        }
        cluster.wipe(template);
        cluster.found(members());
        awaitReady(members());
        assertThat(cluster.awaitVoters(3, node(1), PATIENCE)).isTrue();
        serveChecked();
    }

    private void serveChecked() {
        serveWith(",\"healthChecks\":[{\"name\":\"web\",\"http\":{\"host\":\"" + VIP + "\",\"port\":" + PORT
                + "},\"interval\":\"500ms\",\"timeout\":\"450ms\"}]");
    }

    /** Returns when the VIP is held, and all members have the definition. */
    private void serveWith(String more) {
        cluster.awaitAccepted(() -> define("{\"address\":\"" + CIDR + "\"" + more + "}"));
        awaitTrue(
                "all members show the VIP as defined and held",
                () -> members().stream()
                        .map(node -> rest(node).get("/v1/vips/default").json())
                        .allMatch(vip -> vip.path("state").asText().equals("HELD")
                                && vip.at("/spec/healthChecks").isEmpty() == more.isEmpty()));
        awaitServed(Instant.now());
    }

    @Override
    boolean whole() {
        return members().stream()
                        .allMatch(node -> cluster.runs(node) && rest(node).ready())
                && probe.answering(Duration.ofSeconds(1)).isPresent();
    }

    @Override
    void unform() throws IOException {
        for (HttpApplication application : applications.values()) {
            application.close();
        }
        applications.clear();
    }

    @AfterEach
    void emptyTheSpare() {
        if (cluster.runs(spare())) {
            cluster.agent(spare()).kill();
        }
        cluster.wipe(spare());
    }

    @Test
    void theVipComesBackAfterTheWholeNetworkWasAway() throws Exception {
        serveChecked();
        members().forEach(network::unplug);
        awaitTrue("nobody has it", () -> members().stream().noneMatch(this::hasAddress));
        // Longer than every node's check takes to fail, without the VIP.
        Thread.sleep(1_500);
        members().forEach(network::replug);
        awaitServed(Instant.now());
    }

    @Test
    void oneNodeAtATimeTriesUntilTheApplicationAnswers() throws Exception {
        serveChecked();
        Node first = holder();
        application(first).answers(Manner.status(500));
        Node next = awaitMovedFrom(first);
        awaitTrue(
                "it was handed on",
                () -> shown().at("/lastTransition/reason").asText().equals("UNHEALTHY"));
        Thread.sleep(1_500);
        assertThat(holder()).as("where it answers it stays").isEqualTo(next);

        applications.values().forEach(application -> application.answers(Manner.status(500)));
        awaitTrue(
                "it rests between the tries",
                () -> probe.answering(Duration.ofMillis(500)).isEmpty());
        application(first).answers(Manner.well());
        awaitTrue(
                "it is where the application answers",
                () -> served(first) && shown().path("unable").isEmpty());
        applications.values().forEach(application -> application.answers(Manner.well()));
    }

    /** With its configuration, or with that of another machine. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyOfTheHolderLeavesItAloneAndSaysWhatToDo(boolean sameAddress) throws Exception {
        Node original = copiedHolder();
        long before = transitions();
        StartOptions options = cluster.optionsAlone(spare()).joining(members());
        if (sameAddress) {
            spare().namespace().ip("address", "add", original.address() + "/24", "dev", Node.INTERFACE);
            options = options.at(StartOptions.clusterAddress(original));
        }
        assertEndsForGood(cluster.start(spare(), options));
        if (sameAddress) {
            spare().namespace().ip("address", "delete", original.address() + "/24", "dev", Node.INTERFACE);
        }
        assertUndisturbed(original, before);
    }

    /** Such as one of an earlier release, which does not look at where it is: the cluster tells the two apart. */
    @Test
    void aCopyThatDoesNotKnowThatItIsOneDisturbsNobody() throws Exception {
        Node original = copiedHolder();
        long before = transitions();
        Files.delete(cluster.dataDir(spare()).resolve("incarnation"));
        Files.delete(cluster.dataDir(spare()).resolve("machine"));
        cluster.start(spare(), cluster.optionsAlone(spare()).joining(members()));
        awaitTrue("it is up", () -> rest(spare()).tryGet("/livez").isPresent());
        assertUndisturbed(original, before);
    }

    /** The VIP has no check from now on: its short timeout may expire while the copy's agent starts. */
    private Node copiedHolder() {
        serveWith("");
        Node holder = holder();
        copy(cluster.dataDir(holder), cluster.dataDir(spare()));
        copied = Instant.now();
        return holder;
    }

    private void assertUndisturbed(Node holder, long transitions) throws InterruptedException {
        Thread.sleep(2_000);
        assertThat(holder()).isEqualTo(holder);
        assertThat(transitions()).isEqualTo(transitions);
        assertUninterrupted(holder, copied);
    }

    @Test
    void aCopyBecomesANewMemberWhenItIsReset() throws Exception {
        Node original = copiedHolder();
        long id = rest(original).id();
        Programs.Outcome reset = cluster.cli(
                spare(), "reset", "--data-dir", cluster.dataDir(spare()).toString());
        assertThat(reset.exitCode()).as(reset.output()).isZero();
        cluster.start(spare(), cluster.optionsAlone(spare()).joining(members()));
        awaitReady(List.of(spare()));
        assertThat(rest(spare()).id()).isNotEqualTo(id);
        assertThat(rest(original).id()).isEqualTo(id);
        assertThat(holder()).isEqualTo(original);
        assertThat(rest(original).members())
                .as("the original does not leave for it")
                .anyMatch(member -> member.path("id").asLong() == id
                        && member.path("role").asText().equals("voter"));
    }

    /** It would act as the node of then, which has promised things since. */
    @Test
    void aNodeThatIsPutBackFromABackupDoesNotGoOnAsItself() throws Exception {
        Node node = members().stream()
                .filter(each -> !each.equals(holder()))
                .findFirst()
                .orElseThrow();
        Path backup = cluster.directory().resolve("backup");
        copy(cluster.dataDir(node), backup);
        cluster.agent(node).kill();
        cluster.start(node);
        awaitReady(List.of(node));
        long id = rest(node).id();
        cluster.agent(node).kill();
        cluster.wipe(node);
        Files.move(backup, cluster.dataDir(node));

        AgentProcess restored = cluster.start(node);

        awaitTrue("it notices the rollback", () -> restored.output().contains("continuing as a new node"));
        awaitReady(List.of(node));
        assertThat(rest(node).id()).isNotEqualTo(id);
        awaitTrue(
                "the former node is gone",
                () -> rest(holder())
                        .members()
                        .noneMatch(member -> member.path("id").asLong() == id));
        assertThat(cluster.awaitVoters(3, holder(), PATIENCE)).isTrue();
    }

    private static void assertEndsForGood(AgentProcess agent) {
        OptionalInt status = agent.awaitEnd(PATIENCE);
        assertThat(status).as(agent::output).hasValue(NOT_THIS_NODE);
        assertThat(agent.output()).contains("quorumvip reset --data-dir");
    }

    /** Also of an agent that runs: its files may go while they are copied. */
    private void copy(Path from, Path to) {
        awaitTrue(from + " is copied", () -> {
            Programs.run("rm", "-rf", to.toString());
            return Programs.attempt(List.of("cp", "-a", from.toString(), to.toString()), PATIENCE)
                    .succeeded();
        });
    }

    private long transitions() {
        return shown().path("transitions").asLong();
    }

    private HttpApplication application(Node node) {
        return requireNonNull(applications.get(node));
    }

    private boolean served(Node node) {
        return probe.answering(Duration.ofMillis(300))
                .filter(node.mac()::equals)
                .isPresent();
    }
}
