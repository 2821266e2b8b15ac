package dev.quorumvip.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.net.rest.RunningServer;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.raft.transport.JoinToken;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.MachineMarks;
import dev.quorumvip.agent.storage.StoredSecrets;
import dev.quorumvip.agent.testkit.Ports;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.cli.Execution;
import dev.quorumvip.cli.QuorumVip;
import dev.quorumvip.cli.members.MembersCommand;
import dev.quorumvip.cli.service.AgentService;
import dev.quorumvip.cli.terminal.Confirmation;
import dev.quorumvip.client.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code quorumvip init} and {@code join}, before an agent that answers as one that has just been started. */
@Timeout(180)
class SetupCommandsTest {
    private static final byte[] OWN = "one-of-the-administrators-own".getBytes(StandardCharsets.US_ASCII);

    private final PretendedMachine machine = new PretendedMachine();
    private final RunningServer agent = new RunningServer();
    private final List<String> started = new ArrayList<>();

    private final Path directory;

    SetupCommandsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void close() {
        agent.close();
    }

    @Test
    void firstMachineFoundsTheClusterSetsTheVipAndSaysHowOthersJoin() throws IOException {
        Execution init = init("192.0.2.5/24", "--name", "web", "--bind-cluster", "192.0.2.11:8800");
        assertThat(init.err()).isEmpty();
        String secret = Files.readString(file("cluster.secret")).strip();
        assertThat(init.out())
                .contains("Virtual IP 192.0.2.5/24 is on this machine", "quorumvip join 192.0.2.11 --token ")
                .doesNotContain(secret);
        assertThat(tokenIn(init).isFor(secret.getBytes(StandardCharsets.US_ASCII)))
                .isTrue();
        assertThat(secret).hasSizeGreaterThanOrEqualTo(32);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file("cluster.secret"))))
                .isEqualTo("rw-------");
        assertThat(started)
                .singleElement()
                .asString()
                .contains("bind-cluster: 192.0.2.11:8800", "iface: auto", "await-founding: true");
        assertThat(agent.plane.asked).contains("found with [192.0.2.11:8800]");
        assertThat(agent.plane.specs).containsOnlyKeys("web");
    }

    /** Every 64th would begin so; {@code -h…} then asks for help. */
    @Test
    void aSecretDoesNotLookLikeAnOption() {
        assertThat(Stream.generate(ClusterSecret::generate).limit(1_000)).allMatch(secret -> secret.bytes()[0] != '-');
    }

    @Test
    void membersAddMakesATokenFromTheSecretThatTheAgentKeeps() {
        Path data = directory.resolve("elsewhere");
        try (DataDirectory open = DataDirectory.open(data, new Random(1), InstantSource.system())) {
            open.secrets().write(new StoredSecrets(List.of(Base64.getEncoder().encodeToString(OWN))));
        }
        assertThat(membersAdd().err()).contains("there is no cluster secret");
        agent.plane.dataDirectory = data.toString();

        Instant before = Instant.now();
        JoinToken usual = tokenIn(membersAdd());
        JoinToken longer = tokenIn(membersAdd("--ttl", "2d"));
        Instant after = Instant.now().plusSeconds(1);

        assertThat(usual.isFor(OWN)).isTrue();
        assertThat(usual.expires().minus(Duration.ofHours(1))).isBetween(before, after);
        assertThat(longer.expires().minus(Duration.ofDays(2))).isBetween(before, after);
        assertThat(List.of("0", "-1h", "5", "soon")).allSatisfy(ttl -> {
            Execution refused = membersAdd("--ttl=" + ttl);
            assertThat(refused.code()).isEqualTo(2);
            assertThat(refused.err()).contains("--ttl: ");
        });
    }

    @Test
    void aTokenThatDoesNotWorkChangesNothing() {
        machine.secret = OWN;
        String valid = JoinToken.of(OWN, new JoinToken.Terms(Integer.MAX_VALUE * 4L, false))
                .text();

        assertThat(joinWith(
                                "--token",
                                JoinToken.of(OWN, new JoinToken.Terms(1, false)).text())
                        .err())
                .contains("the token expired at 1970", "quorumvip members add");
        assertThat(joinWith("--token", valid.replace(".8", ".9")).err()).contains("wrong token: it was not made from");
        assertThat(joinWith("--token", valid.substring(0, 30)).err()).contains("incomplete or damaged");
        assertThat(joinWith("--token-file", file("none").toString()).err())
                .contains("--token-file: ", "does not exist");
        assertThat(directory.resolve("etc")).doesNotExist();
    }

    @Test
    void takesTheSecretFromAFileAndReplacesAConfiguredToken() throws IOException {
        configure("token: abcdefghijklmnop\n");

        joinWith("--token-file", Files.write(directory.resolve("token"), OWN).toString())
                .succeeded();

        assertThat(ClusterSecret.read(file("cluster.secret")).bytes()).isEqualTo(OWN);
        assertThat(started).singleElement().asString().doesNotContain("token");
    }

    private Execution membersAdd(String... options) {
        return run(
                new MembersCommand(Confirmation.onTerminal(), service()),
                Stream.concat(Stream.of("add", "--http", agent.hostPort()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private Execution joinWith(String option, String value) {
        return join("192.0.2.11", option, value, "--bind-cluster", "192.0.2.12:8800");
    }

    private static JoinToken tokenIn(Execution printed) {
        return JoinToken.parse(printed.out().replaceFirst("(?s).*--token (\\S+).*", "$1"))
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\u00ff\u00fe\0binary-binary-binary\u001f",
                "two words and $HOME; more",
                "-h-begins-like-an-option",
                "@begins-like-a-file-of-options"
            })
    void membersAddPrintsACommandThatCarriesAnySecret(String secret) throws IOException {
        configure("");
        Files.writeString(file("cluster.secret"), secret, StandardCharsets.ISO_8859_1);

        Execution add =
                run(new MembersCommand(Confirmation.onTerminal(), service()), "add", "--http", agent.hostPort());

        add.succeeded();
        assertThat(add.out().strip()).matches("quorumvip join \\S+ --token qvt1[-\\w.]+");

        Files.delete(file("cluster.secret"));
        machine.secret = secret.getBytes(StandardCharsets.ISO_8859_1);
        joinWith("--token", tokenIn(add).text()).succeeded();
        assertThat(ClusterSecret.read(file("cluster.secret")).bytes()).isEqualTo(machine.secret);

        Files.delete(file("cluster.secret"));
        joinWith("--token-base64", Base64.getEncoder().encodeToString(machine.secret))
                .succeeded();
        assertThat(ClusterSecret.read(file("cluster.secret")).bytes())
                .isEqualTo(secret.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void keepsASecretThatIsThereAndAConfigurationThatSomebodyWrote() throws IOException {
        Files.createDirectories(directory.resolve("etc"));
        Files.writeString(file("cluster.secret"), "one-of-the-administrators-own\n");
        Files.writeString(file("quorumvip.yaml"), "log-level: debug\n");
        Execution init = init("--bind-cluster", "192.0.2.11:8801");
        assertThat(init.out()).contains("quorumvip join 192.0.2.11:8801 --token ");
        assertThat(tokenIn(init).isFor(OWN)).isTrue();
        assertThat(file("quorumvip.yaml.old")).hasContent("log-level: debug\n");
    }

    @Test
    void keepsTheSettingsCommentsAndModeOfAnExistingFile() throws IOException {
        String own = """
                # rack 7
                labels: {zone: a}   # for the selector
                iface: bond0
                bind-cluster: 192.0.2.11:8801
                hooks:
                  web:
                    master: [/bin/true]
                """;
        configure("initial-peers:\n- 192.0.2.1\n# the second\n- 192.0.2.2\n" + own);
        Files.setPosixFilePermissions(file("quorumvip.yaml"), PosixFilePermissions.fromString("rw-r-----"));

        assertThat(init().out()).contains("quorumvip join 192.0.2.11:8801 ");

        assertThat(started)
                .singleElement()
                .asString()
                .startsWith(own)
                .contains("await-founding: true")
                .doesNotContain("initial-peers", "192.0.2.2", "iface: auto");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file("quorumvip.yaml"))))
                .isEqualTo("rw-r-----");
    }

    @Test
    void keepsTheSettingsOfAFileInJson() throws IOException {
        configure("{\"labels\": {\"zone\": \"a\"}, \"await-founding\": true}");

        joinAsSecond().succeeded();

        assertThat(started)
                .singleElement()
                .asString()
                .contains("zone: a", "join:")
                .doesNotContain("await-founding");
    }

    @Test
    void usesTheRestAddressAndTheSecretThatTheFileNames() throws IOException {
        Path secret = Files.writeString(directory.resolve("own.secret"), "one-of-the-administrators-own");
        configure("bind-http: " + agent.hostPort() + "\ncluster-secret-file: " + secret + "\n");

        Execution init = run(
                new InitCommand(service(), Endpoint.http("127.0.0.1:" + Ports.free()), new PretendedMachine()),
                "--bind-cluster",
                "192.0.2.11:8800");

        assertThat(tokenIn(init).isFor(OWN)).isTrue();
        assertThat(file("cluster.secret")).doesNotExist();
    }

    @Test
    void leavesAFileAloneThatItCannotUse() {
        Map.of("labels: [", "line 1", "lables: a=b", "lables", "tls-cert-file: /a.pem", "do not support certificates")
                .forEach((text, reason) -> {
                    configure(text);
                    Execution init = init("--bind-cluster", "192.0.2.11:8800");
                    assertThat(init.code()).as(text).isEqualTo(2);
                    assertThat(init.err()).contains("quorumvip.yaml", reason);
                    assertThat(file("quorumvip.yaml")).hasContent(text);
                });
        assertThat(started).isEmpty();
    }

    @Test
    void aSecondInitNamesCommandsThatWork() {
        live(ClusterAddress.parse("192.0.2.11:8800"));
        Execution amongOthers = init("192.0.2.5/24");
        assertThat(amongOthers.code()).isEqualTo(1);
        assertThat(amongOthers.err())
                .contains("already belongs to a cluster", "quorumvip vip set", "quorumvip members remove node-1");

        agent.plane.members.removeIf(member -> !member.self());
        assertThat(init().err())
                .contains("systemctl stop quorumvip", "quorumvip reset --data-dir " + directory.resolve("data"))
                .doesNotContain("members remove");
        assertThat(started).isEmpty();
    }

    @Test
    void initContinuesInAClusterWithoutVirtualIps() {
        live(ClusterAddress.parse("192.0.2.11:8800"));
        configure("bind-cluster: 192.0.2.11:8800");
        agent.plane.members.removeIf(member -> !member.self());

        assertThat(init("192.0.2.6/24").out()).contains("Virtual IP 192.0.2.6/24 is on this machine");
        assertThat(started).isEmpty();
    }

    @Test
    void joinNamesAClosedPortBeforeItWritesAnything() {
        Execution join = run(
                new JoinCommand(service(), Endpoint.http(agent.hostPort()), new PretendedMachine()),
                "127.0.0.1:" + Ports.free(),
                "--token",
                "abcdefghijklmnop",
                "--bind-cluster",
                "127.0.0.2:8800");

        assertThat(join.code()).isEqualTo(1);
        assertThat(join.err()).contains("cannot connect to 127.0.0.1:", "Connection refused", "Nothing was changed");
        assertThat(directory.resolve("etc")).doesNotExist();
    }

    private Execution joinAsSecond() {
        return join("192.0.2.11", "--token", "abcdefghijklmnop", "--bind-cluster", "192.0.2.12:8800");
    }

    private void configure(String text) {
        try {
            Files.createDirectories(directory.resolve("etc"));
            Files.writeString(file("quorumvip.yaml"), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void anotherMachineJoinsWithTheSecretAndItsOwnAddress() throws IOException {
        Execution join = join("192.0.2.11", "--token", "abcdefghijklmnop", "--bind-cluster", "192.0.2.12:8800");
        assertThat(join.err()).isEmpty();
        assertThat(join.out()).contains("This machine is in the cluster", "node-1");
        assertThat(file("cluster.secret")).hasContent("abcdefghijklmnop\n");
        assertThat(started).singleElement().asString().contains("iface: auto", "join:", "- 192.0.2.11:8800");
    }

    @Test
    void aWitnessHasNoInterface() {
        join(
                "[2001:db8::11]:8801",
                "--token",
                "abcdefghijklmnop",
                "--witness",
                "--bind-cluster",
                "[2001:db8::12]:8801");
        assertThat(started).singleElement().asString().contains("iface: none", "[2001:db8:0:0:0:0:0:11]:8801");
    }

    @Test
    void refusesWhatCannotBeBeforeAnythingIsWritten() {
        assertThat(init("192.0.2").err()).contains("'192.0.2': expected ADDRESS/PREFIX");
        assertThat(init("198.51.100.5/24").err())
                .contains("no interface of this machine has an address in the subnet of 198.51.100.5/24");
        assertThat(join("no.such.host.invalid", "--token", "abcdefghijklmnop").code())
                .isEqualTo(2);
        assertThat(join("127.0.0.1", "--token", "abcdefghijklmnop").err()).contains("is this machine itself");
        assertThat(join("192.0.2.11", "--bind-cluster", "192.0.2.12:8800", "--token", "short")
                        .err())
                .contains("--token", "16");
        assertThat(directory.resolve("etc")).doesNotExist();
        assertThat(started).isEmpty();
    }

    /** The user {@code sync} has no group of its name. */
    @Test
    void aMissingGroupIsNamedBeforeAnythingIsWritten() {
        AgentService service = new AgentService(directory.resolve("etc"), directory.resolve("data"), "sync", () -> {});
        Execution run = run(
                new InitCommand(service, Endpoint.http(agent.hostPort()), new PretendedMachine()),
                "--bind-cluster",
                "192.0.2.11:8800");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("the group 'sync' does not exist");
        assertThat(directory.resolve("etc")).doesNotExist();
    }

    @Test
    void saysWhatTheServiceManagerSaid() {
        AgentService service = new AgentService(directory.resolve("etc"), directory.resolve("data"), user(), () -> {
            throw new IOException("the service does not start:\ncannot listen");
        });
        Execution run = run(
                new InitCommand(service, Endpoint.http(agent.hostPort()), new PretendedMachine()),
                "--bind-cluster",
                "192.0.2.11:8800");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("error: the service does not start:\ncannot listen");
    }

    @Test
    void aMachineWithAnotherAddressIsANewMemberInThePlaceOfItsFormerSelf() throws IOException {
        Files.createDirectories(directory.resolve("etc"));
        Files.writeString(
                file("quorumvip.yaml"),
                "bind-cluster: 192.0.2.11:8800\nawait-founding: true\nlog-level: debug\ndata-dir: "
                        + directory.resolve("data") + "\niface: auto\n");
        try (ServerSocket one = voter();
                ServerSocket two = voter()) {
            live(ClusterAddress.parse("192.0.2.11:8800"), address(one), address(two));
            // The agent that answers here is node-1, and still at the former address.
            agent.plane.members.replaceAll(
                    member -> votingAt(member.id() == 11 ? "192.0.2.31:8800" : member.address(), member));

            Execution moved = readdress("192.0.2.31");

            assertThat(moved.err()).isEmpty();
            assertThat(moved.out()).contains("This machine is in the cluster at 192.0.2.31:8800", "node-1");
            assertThat(started)
                    .singleElement()
                    .asString()
                    .contains(
                            "bind-cluster: 192.0.2.31:8800",
                            "log-level: debug",
                            "- " + address(one),
                            "- " + address(two))
                    .doesNotContain("await-founding", "192.0.2.11");
            assertThat(DataDirectory.hasMember(directory.resolve("data"))).isFalse();
        }
    }

    @Test
    void aMachineThatNobodyCouldLetInAgainStaysWhatItIs() throws IOException {
        assertThat(readdress("192.0.2.31").err()).contains("this machine belongs to no cluster");
        ClusterAddress gone = new ClusterAddress(InetAddress.getLoopbackAddress(), Ports.free());
        try (ServerSocket one = voter()) {
            live(ClusterAddress.parse("192.0.2.11:8800"), address(one), gone);
            assertThat(readdress("192.0.2.31").err())
                    .contains("nothing was changed: only 1 of the other voters", "rejoining the cluster requires 2.");
        }
        assertThat(started).isEmpty();
        assertThat(DataDirectory.hasMember(directory.resolve("data"))).isTrue();
    }

    /** What listens at a voter's cluster port. */
    private static ServerSocket voter() throws IOException {
        return new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    }

    private static ClusterAddress address(ServerSocket voter) {
        return new ClusterAddress(voter.getInetAddress(), voter.getLocalPort());
    }

    private static MemberStatus votingAt(String address, MemberStatus member) {
        return new MemberStatus(
                member.id(),
                member.name(),
                address,
                Role.VOTER,
                member.labels(),
                member.macs(),
                member.drained(),
                member.session(),
                member.live(),
                member.self(),
                null,
                null);
    }

    /** The first of three voters, at an address that this machine had. */
    private void live(ClusterAddress own, ClusterAddress... others) {
        try (DataDirectory data =
                DataDirectory.open(directory.resolve("data"), new Random(1), InstantSource.system())) {
            data.settleAt(own);
            data.runsOn(MachineMarks.NONE, own);
            List<String> voters = Stream.concat(Stream.of(own), Stream.of(others))
                    .map(ClusterAddress::toString)
                    .toList();
            data.membership().write(new Membership(new UUID(1, 2), voters, 1, false));
        }
    }

    private Execution readdress(String... arguments) {
        return run(new ReaddressCommand(service(), Endpoint.http(agent.hostPort()), new PretendedMachine()), arguments);
    }

    private Execution init(String... arguments) {
        return run(new InitCommand(service(), Endpoint.http(agent.hostPort()), new PretendedMachine()), arguments);
    }

    private Execution join(String... arguments) {
        machine.answering.addAll(
                List.of(ClusterAddress.parse("192.0.2.11:8800"), ClusterAddress.parse("[2001:db8::11]:8801")));
        return run(new JoinCommand(service(), Endpoint.http(agent.hostPort()), machine), arguments);
    }

    private static Execution run(Object command, String... arguments) {
        return Execution.run(QuorumVip.configured(new CommandLine(command)), arguments);
    }

    private AgentService service() {
        return new AgentService(
                directory.resolve("etc"),
                directory.resolve("data"),
                user(),
                () -> started.add(Files.readString(file("quorumvip.yaml"))));
    }

    private static String user() {
        return System.getProperty("user.name");
    }

    private Path file(String name) {
        return directory.resolve("etc").resolve(name);
    }
}
