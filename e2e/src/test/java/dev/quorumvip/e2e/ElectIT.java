package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.HttpExchange;
import dev.quorumvip.e2e.agent.HttpReply;
import dev.quorumvip.e2e.app.HttpApplication.Manner;
import dev.quorumvip.e2e.consul.Electors;
import dev.quorumvip.e2e.consul.VipManagerStandIn;
import dev.quorumvip.e2e.consul.VipManagerStandIn.Claim;
import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Electors decide, and what stands in for vip-manager follows: under faults of machines, of the application and of Consul. */
@Tag("long")
@Tag("smoke")
class ElectIT extends ElectFixture {

    /** vip-manager's interval, an answer that it waits for in vain, and a loaded machine. */
    private static final Duration FOLLOWED = Duration.ofSeconds(4);

    private final List<VipManagerStandIn> managers = new ArrayList<>();

    @BeforeEach
    void watch() {
        machines()
                .forEach(node -> managers.add(
                        VipManagerStandIn.start(consul, node, electors.vipManagerFile(node), Electors.hostName(node))));
    }

    /** vip-manager notices by its next read, so two may have the VIP for that long; never for longer. */
    @AfterEach
    void neverTwo() {
        List<Claim> claims =
                managers.stream().flatMap(each -> each.claims().stream()).toList();
        managers.forEach(VipManagerStandIn::close);
        managers.clear();
        for (Claim one : claims) {
            assertThat(claims)
                    .as("claims of two nodes at a time")
                    .noneMatch(another -> !another.node().equals(one.node()) && one.overlaps(another, FOLLOWED));
        }
    }

    @Test
    void aStoppedElectorReleasesTheLockAndLeavesNothingBehind() {
        startBoth();
        awaitFollowed(first());
        awaitTrue("the leader is ready", () -> shown(first(), "/readyz").status() == 200);
        awaitTrue(
                "the metrics tell who leads",
                () -> shown(first(), "/metrics").body().contains("quorumvip_elect_leader 1.0")
                        && shown(other(first()), "/metrics").body().contains("quorumvip_elect_leader 0.0"));
        Instant stopped = Instant.now();
        electors.terminate(first());
        Node next = other(first());
        awaitLeader(next);
        report("SIGTERM", stopped);
        assertThat(electors.awaitEnd(first(), PATIENCE)).isEqualTo(OptionalInt.of(0));
        awaitFollowed(next);

        electors.terminate(next);
        assertThat(electors.awaitEnd(next, PATIENCE)).isEqualTo(OptionalInt.of(0));
        assertThat(value()).as("the last one leaves no name behind").isEmpty();
        assertThat(consul.done(next, "GET", "/v1/session/list", ""))
                .as("nor a session")
                .isEmpty();
        assertThat(consul.done(next, "GET", "/v1/agent/services", "").fieldNames())
                .toIterable()
                .as("nor a check")
                .containsOnly("web");
    }

    @Test
    void aFailingCheckReleasesTheLock() {
        startBoth();
        long led = timesLed();
        Instant failed = Instant.now();
        application(first()).answers(Manner.status(503));
        Node next = other(first());
        awaitLeader(next);
        report("check 503", failed);
        awaitFollowed(next);
        awaitLost();
        awaitLogged(first(), "Health check verification failed");
        assertThat(electors.count(first(), "LOCK ACQUIRED")).isEqualTo(led);

        application(first()).answers(Manner.well());
        awaitTrue("the elector takes part again", () -> electors.count(first(), "another node leads") > 0);
        assertThat(value()).as("and leaves the lock where it is").contains(Electors.hostName(next));
    }

    @Test
    @Tag("thorough")
    void aKilledElectorLosesTheLockWhenItsSessionExpires() {
        // Without the option that is printed: what it is by default.
        startBoth("--liveness-ttl-");
        Instant killed = Instant.now();
        electors.kill(first());
        awaitLeader(other(first()));
        report("kill -9, defaults", killed);
        awaitFollowed(other(first()));
    }

    @Test
    @Tag("thorough")
    void aKilledElectorLosesTheLockWhenItsLivenessCheckFails() {
        startBoth(SHORT_LIVENESS);
        Instant killed = Instant.now();
        electors.kill(first());
        awaitLeader(other(first()));
        report("kill -9, " + SHORT_LIVENESS, killed);
        assertThat(consul.done(first(), "GET", "/v1/agent/checks", "").findValuesAsText("Status"))
                .contains("critical");
    }

    @Test
    @Tag("thorough")
    void aHaltedElectorLosesTheLockAndKnowsItWhenItGoesOn() {
        startBoth(SHORT_LIVENESS);
        Instant halted = Instant.now();
        electors.pause(first());
        Node next = other(first());
        try {
            awaitLeader(next);
            report("SIGSTOP", halted);
        } finally {
            electors.resume(first());
        }
        awaitLost();
        assertThat(value()).contains(Electors.hostName(next));
    }

    @Test
    void aMachineThatIsCutOffLosesTheLockAndKnowsIt() {
        losesTheLockAndKnowsIt(Fault.SEVER);
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"UNPLUG", "LINK_DOWN"})
    @Tag("thorough")
    void aMachineWithoutALinkLosesTheLockAndKnowsIt(Fault fault) {
        losesTheLockAndKnowsIt(fault);
    }

    private void losesTheLockAndKnowsIt(Fault fault) {
        startBoth();
        long led = timesLed();
        Instant cut = Instant.now();
        fault.inject(electors, first());
        Node next = other(first());
        try {
            awaitLost();
            report(fault.words() + ", LOCK LOST on that machine", cut);
            awaitLeader(next);
            report(fault.words(), cut);
            awaitFollowed(next);
            assertThat(electors.count(first(), "LOCK ACQUIRED")).isEqualTo(led);
        } finally {
            fault.mend(electors, first());
        }
        haveConsulFind(first());
        awaitTrue("one leads, and all agree", this::allAgree);
    }

    @Test
    @Tag("thorough")
    void theLeaderStaysWhenConsulsOwnLeaderDies() {
        startBoth();
        Instant killed = Instant.now();
        killConsulsLeader();
        report("Consul's leader killed, another one there", killed);
        awaitFollowed(first());
        awaitTrue("the same node leads", () -> leads(first()));
        assertThat(electors.count(other(first()), "LOCK ACQUIRED")).isZero();
        consul.restore();
    }

    /** Whoever had the VIP gives it up, nobody takes it, and all goes on by itself when Consul is back. */
    @Test
    @Tag("thorough")
    void nobodyLeadsWhileConsulIsGone() {
        startBoth();
        awaitFollowed(first());
        consul.servers().forEach(consul::kill);
        Instant gone = Instant.now();
        awaitLost();
        report("all servers killed, LOCK LOST", gone);
        awaitTrue("no vip-manager has the VIP", this::nobodyHasIt);
        boolean claimed = Cluster.await(
                ElectBindIT.OUTAGE_OF_CONSUL,
                () -> !nobodyHasIt() || machines().stream().anyMatch(this::leads));
        assertThat(claimed).as("somebody claimed to lead").isFalse();
        for (Node node : machines()) {
            assertThat(electors.runs(node)).as(node + " runs").isTrue();
        }

        Instant back = Instant.now();
        consul.servers().forEach(consul::start);
        awaitTrue(
                "one leads again, and its vip-manager follows",
                () -> managers.stream()
                        .filter(VipManagerStandIn::has)
                        .map(VipManagerStandIn::node)
                        .anyMatch(this::leads));
        report("all servers started again, one leads", back);
        consul.restore();
    }

    private boolean nobodyHasIt() {
        return managers.stream().noneMatch(VipManagerStandIn::has);
    }

    @Test
    @Tag("thorough")
    void aLeaderWhoseKeySomebodyWritesLeadsNoMoreAndWritesItAgain() {
        startBoth();
        var written = consul.cli(first(), "kv", "put", Electors.KEY, "somebody");
        assertThat(written.exitCode()).as(written.output()).isZero();
        awaitLogged(first(), "LOCK LOST");
        awaitTrue("the leader writes its name again", () -> leads(first()));
        awaitLeader(first());
    }

    /** How often the first one has begun to lead. It stops for a moment when Consul answers late, as while the other starts. */
    private long timesLed() {
        awaitLeader(first());
        return electors.count(first(), "LOCK ACQUIRED");
    }

    private void awaitLost() {
        awaitTrue(first() + " says last that it has lost the lock", () -> !leads(first()));
    }

    /** What is served where the printed unit says so. */
    private static HttpReply shown(Node node, String path) {
        try {
            return HttpExchange.send(
                    node.namespace(),
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 9911),
                    Optional.empty(),
                    "GET",
                    path,
                    "",
                    PATIENCE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitFollowed(Node leader) {
        awaitTrue(
                "vip-manager on " + leader + " has the VIP, and no other",
                () -> managers.stream()
                        .allMatch(each -> each.has() == each.node().equals(leader)));
    }

    static void report(String what, Instant since) {
        System.out.printf(
                "elect: %s: %d ms%n",
                what, Duration.between(since, Instant.now()).toMillis());
    }
}
