package dev.quorumvip.agent.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.Port;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.membership.VoterRules;
import dev.quorumvip.agent.testkit.NoLogging;
import dev.quorumvip.api.Json;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No machine serves an address before its port filter is in the kernel. One machine of the cluster is a spare. */
@ExtendWith(NoLogging.class)
class PortFilterSimulationTest {
    private static final int MACHINES = VoterRules.MOST_VOTERS + 1;
    private static final String WEB = "web";
    private static final InetAddress FIRST = InetAddress.ofLiteral("198.51.100.1");
    private static final InetAddress SECOND = InetAddress.ofLiteral("198.51.100.2");
    private static final Port SSH = Port.parse("22/TCP");
    private static final Duration SAMPLE = Duration.ofMillis(5);
    private static final Duration BUSY_FIREWALL = Duration.ofSeconds(3);

    private final CalmCluster cluster = new CalmCluster(MACHINES, FailoverProfile.BALANCED, Optional::of);
    private boolean leaderAnswers = true;
    private boolean leaderHasLevel5;
    private int spare;
    private int voter;

    @BeforeEach
    void form() {
        cluster.world.raft.replicateToGroupOnly(this::answer);
        cluster.form(MACHINES);
        spare = IntStream.range(0, MACHINES)
                .filter(n -> !cluster.voters().contains(n))
                .findFirst()
                .orElseThrow();
        voter = cluster.voters().stream()
                .filter(n -> !leads(cluster.machine(n)))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest(name = "spare: {0}")
    @ValueSource(booleans = {false, true})
    void anAssignmentWaitsForItsFilter(boolean toSpare) {
        int machine = toSpare ? spare : voter;
        filter(machine).delay = BUSY_FIREWALL;

        defineAndAssign(machine);

        assertThat(awaitSafely(FIRST, () -> serves(machine, FIRST))).isGreaterThanOrEqualTo(BUSY_FIREWALL);
    }

    @Test
    void aSpareLearnsTheDefinitionFromALeaderOfLevel5AndThenFromANewOne() {
        leaderHasLevel5 = true;
        defineAndAssign(spare);
        awaitSafely(FIRST, () -> serves(spare, FIRST));

        leaderHasLevel5 = false;
        append(new Command.SetVip(WEB, definition("443", FIRST, SECOND)));
        awaitSafely(SECOND, () -> serves(spare, SECOND));
    }

    @Test
    void aSpareThatCannotLearnTheDefinitionReleasesTheVip() {
        leaderAnswers = false;

        defineAndAssign(spare);

        awaitSafely(FIRST, () -> server(FIRST).isPresent());
        assertThat(server(FIRST)).isNotEqualTo(Optional.of(spare));
    }

    @Test
    void aMachineWhoseFilterFailsReleasesTheVip() {
        filter(voter).error = Optional.of("No buffer space available");

        defineAndAssign(voter);

        awaitSafely(FIRST, () -> server(FIRST).isPresent());
        assertThat(server(FIRST)).isNotEqualTo(Optional.of(voter));
    }

    @Test
    void aHolderThatCannotCloseAPortReleasesTheVip() {
        serve(voter, "22");
        filter(voter).error = Optional.of("No buffer space available");

        append(new Command.SetVip(WEB, definition("443", FIRST)));

        assertThat(cluster.await(() -> server(FIRST).filter(n -> n != voter).isPresent()))
                .isTrue();
        assertFiltered(FIRST);
    }

    @Test
    void anAddedAddressWaitsForItsFilterWhileTheOthersAreServed() {
        serve(voter, "443");
        filter(voter).delay = BUSY_FIREWALL;

        append(new Command.SetVip(WEB, definition("443", FIRST, SECOND)));

        awaitSafely(SECOND, () -> {
            assertThat(serves(voter, FIRST)).isTrue();
            return serves(voter, SECOND);
        });
    }

    @Test
    void aMovePassesOverASpareThatKnowsOnlyTheFormerPorts() {
        serve(voter, "22");
        leaderAnswers = false;
        append(new Command.SetVip(WEB, definition("443", FIRST)));
        cluster.world.time.pass(Duration.ofSeconds(1));

        append(new Command.MoveVip(WEB, cluster.machine(spare).node));
        long end = cluster.world.time.now() + Duration.ofSeconds(2).toNanos();
        awaitSafely(FIRST, () -> cluster.world.time.now() > end);
        leaderAnswers = true;

        awaitSafely(FIRST, () -> serves(spare, FIRST));
    }

    @Test
    void aFailoverWaitsForNeitherTheFirewallNorTheLeadersAnswers() {
        serve(voter, "443");
        IntStream.range(0, MACHINES).forEach(n -> filter(n).delay = Duration.ofDays(1));
        IntStream.range(0, MACHINES).filter(n -> n != spare && n != voter).forEach(cluster::drain);
        leaderAnswers = false;

        cluster.machine(voter).kill();

        assertThat(awaitSafely(FIRST, () -> serves(spare, FIRST))).isLessThan(Duration.ofSeconds(1));
    }

    private void serve(int machine, String port) {
        append(new Command.SetVip(WEB, definition(port, FIRST)), assignment(machine));
        assertThat(cluster.await(() -> serves(machine, FIRST))).isTrue();
        cluster.world.time.pass(Duration.ofSeconds(2));
    }

    /** As a leader of level 5 does, without waiting for the machine's report. */
    private void defineAndAssign(int machine) {
        append(new Command.SetVip(WEB, definition("443", FIRST)), assignment(machine));
    }

    private Command assignment(int machine) {
        SessionId session = cluster.state()
                .member(cluster.machine(machine).node)
                .orElseThrow()
                .session()
                .orElseThrow();
        return new Command.Assign(WEB, session, TransitionReason.FIRST_ASSIGNMENT, 0);
    }

    private void append(Command... commands) {
        cluster.world.raft.append(List.of(commands));
    }

    /** Waits for the condition, checks meanwhile that port 22 is closed at the address, and returns how long it took. */
    private Duration awaitSafely(InetAddress ip, BooleanSupplier condition) {
        long start = cluster.world.time.now();
        BooleanSupplier checked = () -> {
            assertFiltered(ip);
            return condition.getAsBoolean();
        };
        assertThat(cluster.await(checked, SAMPLE)).as(cluster::story).isTrue();
        return Duration.ofNanos(cluster.world.time.now() - start);
    }

    private void assertFiltered(InetAddress ip) {
        server(ip)
                .filter(n -> cluster.machine(n).runs())
                .ifPresent(n -> assertThat(filter(n).allows(ip, SSH))
                        .as("port 22 is open on machine %d", n)
                        .isFalse());
    }

    private Optional<Integer> server(InetAddress ip) {
        return IntStream.range(0, MACHINES).filter(n -> serves(n, ip)).boxed().findAny();
    }

    private boolean serves(int machine, InetAddress ip) {
        return cluster.machine(machine).kernel.serves(ip);
    }

    private SimulatedPortFilter filter(int machine) {
        return Objects.requireNonNull(cluster.machine(machine).life()).ports;
    }

    /** A leader of level 5 answers every query that it does not know with the whole view. */
    private Optional<byte[]> answer(byte[] question) {
        byte[] understood =
                leaderHasLevel5 && !new String(question, US_ASCII).equals("definitions") ? new byte[0] : question;
        return cluster.world.machines().stream()
                .filter(machine -> leaderAnswers && leads(machine))
                .findFirst()
                .map(SimulatedMachine::life)
                .map(leader -> leader.answer(understood));
    }

    private static boolean leads(SimulatedMachine machine) {
        SimulatedLife life = machine.life();
        return life != null && life.replica().leadership().leading();
    }

    private static VipDefinition definition(String port, InetAddress... ips) {
        List<String> addresses =
                Stream.of(ips).map(ip -> ip.getHostAddress() + "/24").toList();
        var json = Json.tree(Map.of("addresses", addresses, "ports", List.of(port + "/TCP")));
        return ((Reading.Read) DefinitionReader.read(json)).definition();
    }
}
