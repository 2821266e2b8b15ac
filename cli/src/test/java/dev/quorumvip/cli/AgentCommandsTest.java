package dev.quorumvip.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.Owner;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.net.rest.FakeControlPlane;
import dev.quorumvip.agent.net.rest.FakeControlPlane.Mood;
import dev.quorumvip.agent.net.rest.RunningServer;
import dev.quorumvip.agent.testkit.Ports;
import dev.quorumvip.api.AnnouncementSpec;
import dev.quorumvip.api.PreemptionSpec;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.connection.ApiPaths;
import dev.quorumvip.cli.connection.ConnectionOptions;
import dev.quorumvip.cli.members.MembersCommand;
import dev.quorumvip.cli.status.StatusCommand;
import dev.quorumvip.cli.terminal.Confirmation;
import dev.quorumvip.cli.terminal.Screen;
import dev.quorumvip.client.AgentClient;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Timeout(180)
class AgentCommandsTest {
    private final RunningServer server = new RunningServer();

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void setsListsAndDeletesVips() {
        assertThat(on("vip", "list").out()).contains("No virtual IP is set");

        Execution set = on("vip", "set", "web", "10.0.0.5/24", "--interface", "eth1");
        set.succeeded();
        assertThat(set.out()).contains("virtual IP web is set to 10.0.0.5/24");
        assertThat(server.plane.specs)
                .containsEntry(
                        "web", VipDefinition.of(VipAddress.parse("10.0.0.5/24")).on(new InterfaceChoice.Named("eth1")));

        assertThat(on("vip", "list").out().lines().map(String::strip).limit(2))
                .satisfiesExactly(
                        head -> assertThat(head).isEqualTo("VIP  ADDRESS      STATE  HOLDER  INTERFACE  OUTAGE  SINCE"),
                        web -> assertThat(web)
                                .startsWith(
                                        "web  10.0.0.5/24  HELD   node-2  eth0       31 ms   2026-01-01T10:00:00Z"));
        assertThat(on("vip", "list", "-o", "json").out()).startsWith("{\"vips\":[{\"name\":\"web\"");

        on("vip", "delete", "web").succeeded();
        assertThat(server.plane.specs).isEmpty();
    }

    /** The JVM delays its exit for the thread of an open client. */
    @Test
    void aCommandClosesItsClientsEvenIfItFails() {
        CommandLine program = QuorumVip.configured(new CommandLine(new Failing()));
        program.setErr(new PrintWriter(Writer.nullWriter()));

        assertThat(program.execute()).isEqualTo(1);

        AgentClient client = program.<Failing>getCommand().made.getFirst();
        assertThatThrownBy(() -> client.get(ApiPaths.STATUS)).hasMessageContaining("this client was closed");
    }

    @Command
    private static final class Failing implements Runnable {
        private final List<AgentClient> made = new ArrayList<>();

        @Mixin
        private ConnectionOptions connection = new ConnectionOptions();

        @Override
        public void run() {
            made.add(connection.client());
            throw new CommandFailedException("it failed");
        }
    }

    @Test
    void aVipIsDeletedOnceItsHolderHasLetGoOfIt() {
        on("vip", "set", "web", "10.0.0.5/24");
        server.plane.releasing.put("web", 2);
        Execution deleted = on("vip", "delete", "web");
        deleted.succeeded();
        assertThat(deleted.out()).contains("virtual IP web is deleted");
        assertThat(server.plane.releasing).isEmpty();

        on("vip", "set", "web", "10.0.0.5/24");
        server.plane.releasing.put("web", Integer.MAX_VALUE);
        failed(
                on("vip", "delete", "web", "--timeout", "3s"),
                "error: virtual IP web is being deleted, but its holder has not released it within 3000 ms");
    }

    @Test
    void whatAnOwnerHasIsShownAndChangedOnlyByTakingOver() {
        server.plane.specs.put(
                "web", VipDefinition.of(VipAddress.parse("10.0.0.5/24")).ownedBy(new Owner("uid-1", 3)));
        assertThat(on("vip", "list").out().lines().map(String::strip))
                .contains("OWNED  OWNER  GENERATION", "web    uid-1  3");
        failed(
                on("vip", "set", "web", "10.0.0.6/24"),
                "error: it belongs to somebody: use takeOver=true (--take-over)");
        failed(on("vip", "delete", "web"), "error: it belongs to somebody: use takeOver=true (--take-over)");
        on("vip", "set", "web", "10.0.0.6/24", "--take-over").succeeded();
        assertThat(spec("web").owner()).isEmpty();
        assertThat(on("vip", "list").out()).doesNotContain("OWNED");
        on("vip", "delete", "web", "--take-over").succeeded();
        assertThat(server.plane.specs).isEmpty();
    }

    @Test
    void setsAllThatADefinitionHas() {
        Execution set = on(
                "vip",
                "set",
                "web",
                "10.0.0.5/24",
                "10.0.0.6/24",
                "--interface-by-subnet",
                "--select",
                "zone=a",
                "--priority",
                "n1=150",
                "--priority",
                "n2=120",
                "--preempt",
                "30s",
                "--announcements",
                "3",
                "--announcement-interval",
                "50ms",
                "--announcement-refresh",
                "5s",
                "--on-conflict",
                "report",
                "--failover-profile",
                "balanced",
                "--on-quorum-loss",
                "keep",
                "--paused",
                "--lock-delay",
                "3s");
        assertThat(set.err()).isEmpty();
        VipSpec spec = DefinitionWriter.write(spec("web"));
        assertThat(spec)
                .isEqualTo(new VipSpec(
                        null,
                        List.of("10.0.0.5/24", "10.0.0.6/24"),
                        null,
                        true,
                        null,
                        Map.of("zone", "a"),
                        Map.of("n1", 150, "n2", 120),
                        new PreemptionSpec("delayed", "30s"),
                        List.of(),
                        "release",
                        new AnnouncementSpec(3, "50ms", "5s"),
                        "report",
                        "balanced",
                        "keep",
                        true,
                        "3s",
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null));
    }

    @Test
    void namesEveryProblemOfADefinition() {
        Execution set = on("vip", "set", "Web", "10.0.0.0/24", "--preempt", "soon", "--lock-delay", "2h");
        assertThat(set.code()).isEqualTo(1);
        assertThat(set.err().lines())
                .satisfiesExactly(
                        head -> assertThat(head).isEqualTo("error: 4 problems"),
                        name -> assertThat(name).startsWith("  name: the name must be"),
                        address ->
                                assertThat(address).startsWith("  address: '10.0.0.0/24': it is the network address"),
                        delay -> assertThat(delay).startsWith("  preemption.delay: 'soon' is not a duration"),
                        lock -> assertThat(lock).isEqualTo("  lockDelay: 'lockDelay' is 2h, but must be 0s to 1h"));
        assertThat(server.plane.specs).isEmpty();
    }

    @Test
    void movesDrainsAndSpreads() {
        on("vip", "set", "web", "10.0.0.5/24");
        assertThat(on("vip", "move", "web", "--to", "node-2").out()).contains("is moving to node-2");
        assertThat(on("node", "drain", "node-1").out()).contains("node-1 is being drained");
        on("node", "undrain", "11").succeeded();
        on("rebalance").succeeded();
        on("rebalance", "--together", "5").succeeded();
        on("rebalance", "--policy", "always", "--together", "2").succeeded();
        on("rebalance", "--policy", "never").succeeded();
        on("finish-upgrade").succeeded();
        assertThat(server.plane.asked)
                .containsExactly(
                        "move web to node-2",
                        "drain node-1",
                        "undrain node-1",
                        "rebalance ONCE 1",
                        "rebalance ONCE 5",
                        "rebalance ALWAYS 2",
                        "rebalance NEVER 1",
                        "finish upgrade");

        failed(on("vip", "move", "db", "--to", "node-2"), "error: there is no virtual IP named 'db'");
        failed(on("vip", "move", "web", "--to", "node-9"), "error: there is no member named 'node-9'");
        failed(on("node", "drain", "node-9"), "error: there is no member named 'node-9'");
        failed(on("rebalance", "--together", "101"), "error: 'together' is 101, but must be 1 to 100");
    }

    @Test
    void showsWhatTheHealthChecksHaveComeTo() {
        assertThat(on("health")
                        .out()
                        .lines()
                        .map(line -> line.replaceAll(" \\(.* ago\\)", "").strip()))
                .containsExactly(
                        "VIP  HEALTH   CHECK    KIND  STATE    PASSED  FAILED  LAST      SINCE",
                        "web  FAILING  primary  http  FAILING  7       3       HTTP 503  2026-01-01T10:00:00Z",
                        "web  FAILING  db       tcp   UNKNOWN  0       0       -         2026-01-01T10:00:00Z");
        assertThat(on("health", "-o", "json").out()).startsWith("{\"vips\":[{\"vip\":\"web\"");
    }

    @Test
    void takesADefinitionFromAFileAndChecksInShort(@TempDir Path temp) throws Exception {
        Path file = Files.writeString(temp.resolve("web.yaml"), """
                addresses: [10.0.0.5/24, 10.0.0.6/24]
                preemption: {mode: always}
                """);
        assertThat(on("vip", "set", "web", "--file", file.toString()).out()).contains("is set as in " + file);
        assertThat(spec("web").addresses()).hasSize(2);
        assertThat(on(
                                "vip",
                                "set",
                                "db",
                                "10.0.0.7/24",
                                "--check",
                                "primary=http://127.0.0.1:8008/primary",
                                "--check",
                                "db=tcp://[::1]:5432",
                                "--if-none-healthy",
                                "stay")
                        .err())
                .isEmpty();
        assertThat(spec("db").healthChecks())
                .extracting(check -> check.name() + " " + check.kind())
                .containsExactly("primary HTTP", "db TCP");

        assertThat(on("vip", "set", "web").err()).contains("give addresses, or a file with --file");
        assertThat(on("vip", "set", "web", "10.0.0.5/24", "--file", file.toString())
                        .err())
                .contains("not both");
        for (String check : List.of("primary", "primary=dns://10.0.0.1:53", "primary=http://10.0.0.1")) {
            assertThat(on("vip", "set", "web", "10.0.0.5/24", "--check", check).err())
                    .contains("is not a valid health check. A URL must include a port number");
        }
        failed(on("vip", "set", "web", "--file", "/none.yaml"), "error: /none.yaml is not a file");
        Path broken = Files.writeString(temp.resolve("broken.yaml"), "a: [1\nb: 2\n");
        failed(on("vip", "set", "web", "--file", broken.toString()), "broken.yaml line 2: is not valid YAML");
    }

    @Test
    void listsAndRemovesMembers() {
        assertThat(on("members", "list").out()).isEqualTo("""
                        MEMBER    ID  ADDRESS          ROLE   SESSION  LIVE
                        node-1 *  11  192.0.2.11:8800  voter  OPEN     yes
                        node-2    12  192.0.2.12:8800  voter  OPEN     yes
                        node-3    13  192.0.2.13:8800  spare  UNKNOWN  unknown
                        """);
        assertThat(on("members", "list", "-o", "JSON").out()).startsWith("{\"members\":[{\"id\":11");

        on("members", "remove", "node-3").succeeded();
        assertThat(server.plane.members).hasSize(2);
    }

    @Test
    void asksAPersonBeforeALiveMemberIsRemoved() {
        List<String> questions = new ArrayList<>();
        Answering no = new Answering(false, questions);
        failed(removing(no, "node-2"), "error: nothing was changed");
        assertThat(questions)
                .singleElement()
                .asString()
                .contains("member node-2 is alive", "Remove the member permanently?");
        removing(no, "node-2", "--yes").succeeded();
        assertThat(removing(no, "node-3").code())
                .as("of one that nobody hears there is nothing to ask")
                .isZero();
        assertThat(questions).hasSize(1);
        assertThat(server.plane.members).hasSize(1);

        failed(removing(new Answering(true, questions), "11"), "error: the last live voter cannot go");
        assertThat(questions).hasSize(2);
    }

    /** Somebody at a terminal, who always says the same. */
    private record Answering(boolean agrees, List<String> questions) implements Confirmation {
        @Override
        public boolean canAsk() {
            return true;
        }

        @Override
        public boolean agrees(String question) {
            questions.add(question);
            return agrees;
        }
    }

    private Execution removing(Confirmation person, String... member) {
        return Execution.run(
                QuorumVip.configured(new CommandLine(new MembersCommand(person))),
                Stream.of(Stream.of("remove"), Stream.of(member), Stream.of("--http", server.hostPort()))
                        .flatMap(words -> words)
                        .toArray(String[]::new));
    }

    @Test
    void theAgentWaitsLongerWithALongerTimeout() {
        try (RunningServer busy = new RunningServer(Duration.ZERO, Duration.ofMinutes(1))) {
            busy.plane.mood = Mood.HANGS;

            Execution status = Execution.of("status", "--http", busy.hostPort(), "--timeout", "6s");

            failed(status, "no result within 1000 ms; the agent is busy");
        }
    }

    @Test
    void saysWhyTheAgentRefused() {
        failed(on("vip", "set", "web", "10.0.0.0/24"), "error: address: '10.0.0.0/24': it is the network address");
        failed(on("vip", "set", "Web", "10.0.0.5/24"), "error: name: the name must be");
        failed(on("vip", "delete", "a/b c"), "error: there is no virtual IP named 'a/b c'");
        failed(on("members", "remove", "11"), "error: the last live voter cannot go");

        server.plane.mood = Mood.NO_QUORUM;
        failed(on("vip", "delete", "web"), "error: 1 of 3 voters answers; a majority is 2");

        server.plane.mood = Mood.FAULTY;
        failed(on("status"), "error: the agent failed to answer; see the agent's log");
    }

    @Test
    void showsStatusAsATable() {
        on("vip", "set", "web", "10.0.0.5/24");

        Execution status = Execution.run(statusOnly(new Rounds(1)), "--verbose", "--http", server.hostPort());

        status.succeeded();
        assertThat(status.out()).isEqualTo("""
                        CRITICAL: virtual IP web has an address conflict (and 2 more)
                        1 virtual IP held. 2 of 3 machines answer. The cluster survives 1 failure.

                        VIP  ADDRESS      STATE  HOLDER  INTERFACE  OUTAGE  SINCE
                        web  10.0.0.5/24  HELD   node-2  eth0       31 ms   2026-01-01T10:00:00Z (3m 12s ago)

                        CRITICAL  web     virtual IP web has an address conflict: node node-3 noticed that 192.0.2.5 is also in use by node-3 on eth0 (02:00:00:00:00:03)
                                          → on node node-3, run 'ip address del 192.0.2.5/24 dev eth0'
                        WARNING   web     virtual IP web cannot fail over to node node-3: the node fails a health check
                                          → run 'quorumvip health' on node node-3, and fix what it reports
                        WARNING   node-1  no cluster secret is set; give --cluster-secret-file

                        ADDRESSCONFLICT  ADDRESS    ALSO AT                             OCCASION         NOTICED BY  SINCE
                        web              192.0.2.5  node-3 on eth0 (02:00:00:00:00:03)  SEEN_BY_WITNESS  node-3      2026-01-01T10:00:00Z (3m 12s ago)

                        SEEN FROM HERE  ADDRESS    ANSWERED BY                           WHO      SINCE
                        web             192.0.2.5  02:00:00:00:00:0c, 02:00:00:00:00:99  SEVERAL  2026-01-01T10:00:00Z (3m 12s ago)

                        MEMBER    ID  ADDRESS          ROLE   SESSION  LIVE
                        node-1 *  11  192.0.2.11:8800  voter  OPEN     yes
                        node-2    12  192.0.2.12:8800  voter  OPEN     yes
                        node-3    13  192.0.2.13:8800  spare  UNKNOWN  unknown

                        Node     node-1 (11) at 192.0.2.11:8800
                        Version  1.2.3
                        Cluster  c1
                        State    MEMBER, voter
                        Quorum   CONFIRMED (last confirmed 12 ms ago), survives 1 failure
                        Leader   node-2 (term 4)
                        Lease    session 5 OPEN, 420 ms left of 500 ms, renewed every 100 ms (balanced)
                        Fence    timer armed; nftables NOT armed: no nf_tables in this kernel
                        Balance  always, at most 2 at once
                        Level    1, kept from 2 by node-3 (does not answer)
                        """);
    }

    @Test
    void rehearsalChangesNothingThatItIsNotToldTo() {
        on("vip", "set", "one", "10.0.0.5/24");
        String before = on("vip", "list", "-o", "yaml").out();

        assertThat(on("rehearse").code()).isEqualTo(2);

        assertThat(on("vip", "list", "-o", "yaml").out()).isEqualTo(before);
    }

    @Test
    void showsAllThatIsWantedOfAVip() {
        assertThat(on("vip", "set", "web", "10.0.0.5/24", "--on-quorum-loss", "keep", "--lock-delay", "3s")
                        .out()
                        .lines())
                .satisfiesExactly(
                        done -> assertThat(done).startsWith("virtual IP web is set"),
                        warning -> assertThat(warning).startsWith("WARNING: with onQuorumLoss: keep"));
        assertThat(on("vip", "show", "web").out())
                .contains("web  10.0.0.5/24  HELD   node-2")
                .contains("addresses       [\"10.0.0.5/24\"]")
                .contains("onQuorumLoss    keep")
                .contains("announcement    {\"count\":5,\"interval\":\"100ms\",\"refresh\":\"10s\"}")
                .contains("lockDelay       3s");
        assertThat(on("vip", "show", "web", "-o", "json").out()).startsWith("{\"name\":\"web\"");
        failed(on("vip", "show", "db"), "error: there is no virtual IP named 'db'");
        Execution often = on("rebalance", "--policy", "often");
        assertThat(often.code()).isEqualTo(2);
        assertThat(often.err()).contains("error: --policy: 'often' is unknown. Use once, always or never");
    }

    @Test
    void showsNoOldHolderWithoutAQuorum() {
        on("vip", "set", "web", "10.0.0.5/24");
        server.plane.mood = Mood.NO_QUORUM;

        assertThat(on("status", "--verbose").out())
                .startsWith("CRITICAL: node-1 has no quorum")
                .contains("Quorum   LOST (last confirmed 60000 ms ago)", "Leader   unknown", "Lease    no session;")
                .containsPattern("web  10.0.0.5/24  UNKNOWN  unknown  -          -       -\n");
    }

    @Test
    void showsStatusAsTheAgentSentIt() {
        Execution status = on("status", "-o", "json");

        status.succeeded();
        assertThat(status.out())
                .startsWith("{\"node\":{\"id\":11,\"name\":\"node-1\"")
                .endsWith("}\n");
    }

    @Test
    void watchesThroughAnAgentsAbsence() {
        Rounds rounds = new Rounds(3) {
            @Override
            void before(int round) {
                server.plane.mood = round == 1 ? Mood.FAULTY : Mood.WELL;
            }
        };

        Execution watch = Execution.run(statusOnly(rounds), "--watch", "--http", server.hostPort());

        watch.succeeded();
        assertThat(Stream.of(watch.out().split("<clear>")).skip(1))
                .satisfiesExactly(
                        first -> assertThat(first).contains("node-1 (11) at"),
                        second -> assertThat(second)
                                .isEqualTo("error: the agent failed to answer; see the agent's log\n"),
                        third -> assertThat(third).contains("node-1 (11) at"));
    }

    @Test
    void watchesJsonALineARound() {
        Execution watch = Execution.run(statusOnly(new Rounds(2)), "-w", "-o", "json", "--http", server.hostPort());

        assertThat(watch.out().lines())
                .hasSize(2)
                .allSatisfy(line -> assertThat(line).startsWith("{\"node\":"));
    }

    @Test
    void watchesAsOftenAsAskedFor() {
        Rounds each = new Rounds(2);
        assertThat(Execution.run(statusOnly(each), "-w", "250ms", "--http", server.hostPort())
                        .code())
                .isZero();
        assertThat(each.intervals).containsExactly(Duration.ofMillis(250), Duration.ofMillis(250));

        Rounds unsaid = new Rounds(1);
        Execution.run(statusOnly(unsaid), "--http", server.hostPort(), "--watch");
        assertThat(unsaid.intervals).containsExactly(Duration.ofSeconds(1));
    }

    @Test
    void separatesTheRoundsWhereNobodyCanClearTheScreen() {
        assertThat(Screen.terminal().clear()).as("a test has no terminal").isEqualTo("---\n");
    }

    @Test
    void saysWhatToDoWhenNobodyListens() {
        String target = "127.0.0.1:" + Ports.free();

        failed(
                Execution.of("status", "--http", target),
                "error: cannot reach the agent at " + target
                        + ": connection refused; is it running? (--http, QUORUMVIP_HTTP)");
    }

    @Test
    void saysThatAHostDoesNotExist() {
        failed(Execution.of("status", "--http", "nowhere.invalid:9900"), "nowhere.invalid:9900: no such host");
    }

    @Test
    void givesUpOnAnAgentThatSaysNothing() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            failed(
                    Execution.of("status", "--timeout", "200ms", "--http", "127.0.0.1:" + silent.getLocalPort()),
                    "no answer within 200 ms");
        }
    }

    @Test
    void givesUpOnABodyThatNeverEnds() throws Exception {
        failed(answeredWith("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n{", "300ms"), "no answer within 300 ms");
    }

    @Test
    void recognisesWhatIsNoAgent() throws Exception {
        failed(
                answeredWith("HTTP/1.1 404 Not Found\r\nContent-Length: 2\r\n\r\nno", "60s"),
                "returned HTTP 404: is it a quorum-vip agent?");
        failed(
                answeredWith("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nno", "60s"),
                "is not a quorum-vip agent, or runs another version");
        failed(
                answeredWith("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}", "60s"),
                "is not a quorum-vip agent, or runs another version");
    }

    private VipDefinition spec(String vip) {
        return Objects.requireNonNull(server.plane.specs.get(vip));
    }

    private Execution on(String... args) {
        return Execution.of(Stream.concat(Stream.of(args), Stream.of("--http", server.hostPort()))
                .toArray(String[]::new));
    }

    private static CommandLine statusOnly(Screen screen) {
        InstantSource clock = InstantSource.fixed(FakeControlPlane.START.plusSeconds(192));
        return QuorumVip.configured(new CommandLine(new StatusCommand(screen, clock)));
    }

    /** Asks for the status of something that sends these bytes and then nothing more. */
    private static Execution answeredWith(String bytes, String timeout) throws Exception {
        try (ServerSocket listening = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread answering = Thread.startVirtualThread(() -> {
                try (var socket = listening.accept()) {
                    socket.getOutputStream().write(bytes.getBytes(StandardCharsets.US_ASCII));
                    socket.getInputStream().transferTo(OutputStream.nullOutputStream());
                } catch (IOException e) {
                    // The client hung up, which ends this connection's part.
                }
            });
            Execution execution =
                    Execution.of("status", "--timeout", timeout, "--http", "127.0.0.1:" + listening.getLocalPort());
            answering.interrupt();
            return execution;
        }
    }

    private static void failed(Execution execution, String message) {
        assertThat(execution.err()).contains(message).hasLineCount(1);
        assertThat(execution.code()).isEqualTo(1);
        assertThat(execution.out()).isEmpty();
    }

    /** Draws so many rounds and shows where the screen was cleared. */
    private static class Rounds implements Screen {
        final List<Duration> intervals = new ArrayList<>();
        private final int rounds;
        private int round;

        Rounds(int rounds) {
            this.rounds = rounds;
        }

        @SuppressWarnings("UnusedVariable") // for those who override it
        void before(int next) {}

        @Override
        public String clear() {
            return "<clear>";
        }

        @Override
        public boolean nextRound(Duration interval) {
            intervals.add(interval);
            round++;
            before(round);
            return round < rounds;
        }
    }
}
