package dev.quorumvip.agent.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.agent.linux.host.LocalSubnets;
import dev.quorumvip.agent.linux.host.PeerNames;
import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.Subnets;
import dev.quorumvip.agent.model.definition.VipAddressText;
import dev.quorumvip.agent.storage.definition.DefinitionFiles;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipSpec;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.event.Level;

/** Values as people write them, in definitions and in the agent's configuration. */
class TypedValuesTest {
    private static final PeerNames NAMES = new PeerNames(name -> Map.of(
                    "a.example", List.of("192.0.2.1"),
                    "dual", List.of("192.0.2.2", "2001:db8::2"),
                    "twice", List.of("192.0.2.3", "192.0.2.4"),
                    "debian", List.of("127.0.1.1"))
            .getOrDefault(name, List.of())
            .stream()
            .map(InetAddress::ofLiteral)
            .toList());

    private final Path directory;

    TypedValuesTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            priorities: {n1: 010}                      | /priorities/n1         | 10
            priorities: {n1: 089}                      | /priorities/n1         | 89
            priorities: {n1: " 150 "}                  | /priorities/n1         | 150
            priorities: {n1: 0x10}                     | /priorities/n1         | 16
            priorities: {n1: 1_000}                    | /priorities/n1         | 1000
            nodeSelector: {rack: 010}                  | /nodeSelector/rack     | "010"
            nodeSelector: {v: 1.10}                    | /nodeSelector/v        | "1.10"
            nodeSelector: {country: NO}                | /nodeSelector/country  | "NO"
            nodeSelector: {edge: true}                 | /nodeSelector/edge     | "true"
            ports: [443, "80", 53/udp, 022 / TCP]      | /ports                 | ["22/TCP","53/UDP","80/TCP","443/TCP"]
            lockDelay: 1m30s                           | /lockDelay             | "90s"
            lockDelay: 500 ms                          | /lockDelay             | "500ms"
            lockDelay: 1500ns                          | /lockDelay             | "0.001ms"
            lockDelay: 0                               | /lockDelay             | "0s"
            paused: yes                                | /paused                | true
            paused: "True"                             | /paused                | true
            paused: OFF                                | /paused                | false
            preemption: {mode: " Always"}              | /preemption/mode       | "always"
            interface: " eth0 "                        | /interface             | "eth0"
            gateway: "[2001:DB8::1]"                   | /gateway               | "2001:db8::1"
            healthChecks: [{name: 1, tcp: {port: "080"}}]                | /healthChecks/0/tcp/port     | 80
            healthChecks: [{name: a, http: {port: 80, method: head}}]    | /healthChecks/0/http/method  | "HEAD"
            healthChecks: [{name: a, exec: {command: [/c, 007, 1, no]}}] | /healthChecks/0/exec/command | ["/c","007","1","no"]
            """)
    void aDefinitionIsStoredInCanonicalForm(String line, String field, String value) throws IOException {
        assertThat(complete("address: 192.0.2.5/24\n" + line).at(field)).hasToString(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            lockDelay: 5               | write 5ms or 5s
            lockDelay: 1.5             | write 1.5ms or 1.5s
            priorities: {n1: 1:30}     | must be a whole number
            paused: maybe              | true or false
            """)
    void anAmbiguousValueGetsTheRightForm(String line, String message) {
        assertThatThrownBy(() -> complete("address: 192.0.2.5/24\n" + line)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.5, 192.0.2.5/25",
        "198.51.100.5, 198.51.100.5/32",
        "[2001:db8::5], 2001:db8::5/128",
        "192.0.2.5/255.255.255.0, 192.0.2.5/24",
        "192.0.2.5/255.255.255.255, 192.0.2.5/32",
        "' 192.0.2.5 / 24 ', 192.0.2.5/24",
        "[2001:DB8::5]/64, 2001:db8::5/64"
    })
    void readsAddresses(String text, String canonical) throws Exception {
        Subnets subnets =
                (ip, where) -> ip.getHostAddress().startsWith("192.") ? OptionalInt.of(25) : OptionalInt.empty();
        assertThat(VipAddressText.parse(text, new InterfaceChoice.NodeDefault(), subnets))
                .hasToString(canonical);
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.5/255.0.255.0, not a netmask",
        "192.0.2.5/0.0.0.255, not a netmask",
        "192.0.2.5/255.255.256.0, not a netmask",
        "192.0.2.05, leading zeros"
    })
    void refusesAddresses(String text, String message) {
        assertThatThrownBy(() -> VipAddressText.parse(text, new InterfaceChoice.NodeDefault(), Subnets.NONE))
                .hasMessageContaining("'" + text + "'")
                .hasMessageContaining(message);
    }

    @Test
    void findsTheSubnetOnTheNamedInterfaceOnly() {
        InetAddress ip = InetAddress.ofLiteral("127.1.2.3");
        assertThat(new LocalSubnets().prefixLength(ip, new InterfaceChoice.Named("lo")))
                .hasValue(8);
        assertThat(new LocalSubnets().prefixLength(ip, new InterfaceChoice.Named("other0")))
                .isEmpty();
    }

    @Test
    void leavesThePrefixToTheAgent() {
        VipSpec bare = DefinitionFiles.complete(Map.of("addresses", List.of("192.0.2.5", "192.0.2.6/255.255.0.0")));
        assertThat(bare.addresses()).containsExactly("192.0.2.5", "192.0.2.6/16");
        VipSpec stored = DefinitionFiles.complete(Map.of("addresses", List.of("192.0.2.5/24", "192.0.2.6/16")));
        assertThat(DefinitionFiles.differences(stored, bare)).isEmpty();
    }

    @Test
    void readsSeveralDocumentsAndManifests() throws IOException {
        Map<String, Object> all = DefinitionFiles.read(file("""
                ---
                vips: {web: {address: 192.0.2.5/24}}
                ---
                # nothing
                ---
                apiVersion: quorumvip.io/v1alpha1
                kind: VirtualIP
                metadata: {name: db}
                spec:
                  addresses: [192.0.2.6/24]
                  preferredNodes: [a, b]
                  preemption: {policy: Delayed, delay: 30s}
                  failover: {profile: Fast}
                  ifNoneHealthy: Stay
                  healthChecks:
                  - {name: up, http: {port: 80, scheme: HTTPS}, failureThreshold: 5}
                ---
                """));
        assertThat(all).containsOnlyKeys("web", "db");
        JsonNode db = Json.tree(DefinitionFiles.complete(all.getOrDefault("db", "")));
        assertThat(List.of(
                        "/priorities/a",
                        "/priorities/b",
                        "/preemption/delay",
                        "/failoverProfile",
                        "/ifNoneHealthy",
                        "/healthChecks/0/failures"))
                .map(field -> db.at(field).asText())
                .containsExactly("102", "101", "30s", "fast", "stay", "5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            vips: {Web: {address: 192.0.2.5}}                  | line 1: 'Web': the name must be
            address: 192.0.2.5;---;address: 192.0.2.6          | line 3: the definition has no name
            vips: {a: {}};---;vips: {a: {}}                    | line 3: 'a' is defined twice
            {kind: Service, metadata: {name: a}, spec: {}}     | only a VirtualIP
            {kind: VirtualIP, spec: {nodeExpressions: [{}]}}   | needs the operator
            ---;---                                            | is empty
            """)
    void refusesFiles(String lines, String message) {
        assertThatThrownBy(() -> DefinitionFiles.read(file(lines.replace(';', '\n'))))
                .hasMessageContaining(message);
    }

    @Test
    void readsTheAgentsFile() throws Exception {
        AgentConfig config = load("""
                bind-cluster: 192.0.2.1:7000
                join: [192.0.2.2, " 192.0.2.3:8800"]
                bind-http: 127.0.0.1
                allow-exec-checks: yes
                await-founding: False
                log-level: DEBUG
                max-voters: "03"
                downgrade-window: 1m30s
                labels: {zone: a, rack: 010}
                ---
                lease-duration: 500 ms
                ---
                """);
        assertThat(config.join()).map(ClusterAddress::toString).containsExactly("192.0.2.2:7000", "192.0.2.3:8800");
        assertThat(config.bindHttp()).hasToString("127.0.0.1:9900");
        assertThat(config.allowedCommands().any()).isTrue();
        assertThat(config.awaitFounding()).isFalse();
        assertThat(config.logLevel()).isEqualTo(Level.DEBUG);
        assertThat(config.maxVoters()).isEqualTo(3);
        assertThat(config.downgradeWindow()).isEqualTo(Duration.ofSeconds(90));
        assertThat(config.timing().leaseDuration()).isEqualTo(Duration.ofMillis(500));
        assertThat(config.labels()).isEqualTo(Map.of("zone", "a", "rack", "010"));
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, 192.0.2.1:8800",
        "2001:db8::1, [2001:db8::1]:8800",
        "[2001:db8::1], [2001:db8::1]:8800",
        "a.example, 192.0.2.1:8800",
        "a.example:7000, 192.0.2.1:7000"
    })
    void readsPeers(String text, String address) {
        assertThat(NAMES.parse(text)).isEqualTo(ClusterAddress.parse(address));
    }

    @ParameterizedTest
    @CsvSource({
        "twice, ambiguous",
        "dual, ambiguous",
        "debian, cannot reach",
        "nobody, unknown",
        "2001:db8::1:8800, brackets",
        "192.0.2, not an IP address"
    })
    void refusesPeers(String text, String message) {
        assertThatThrownBy(() -> NAMES.parse(text)).hasMessageContaining(message);
    }

    @Test
    void takesTheAddressOfTheAgentsOwnFamily() {
        assertThat(NAMES.parse("dual", 8800, Optional.of(InetAddress.ofLiteral("192.0.2.1"))))
                .hasToString("192.0.2.2:8800");
    }

    @Test
    void allowsExactlyTheListedCommands() throws Exception {
        AllowedCommands allowed = load("""
                bind-cluster: 192.0.2.1
                allowed-check-commands:
                - [/bin/sh, -c, "exit 0"]
                - /bin/sleep  010
                """).allowedCommands();
        assertThat(allowed.allows(List.of("/bin/sh", "-c", "exit 0"))).isTrue();
        assertThat(allowed.allows(List.of("/bin/sleep", "010"))).isTrue();
        assertThat(allowed.allows(List.of("/bin/sh", "-c", "exit 1"))).isFalse();
        assertThat(allowed.allows(List.of("/bin/sleep", "010", "1"))).isFalse();
        assertThat(allowed.allows(List.of("/bin/sleep"))).isFalse();
        assertThat(load("bind-cluster: 192.0.2.1\n" + AllowedCommands.line(allowed.commands()))
                        .allowedCommands())
                .isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            /bin/true                  | must be a list of commands
            [/usr/bin/pgrep, -x, a]    | '-x' is not the absolute path
            ["/bin/sh -c 'exit 0'"]    | write it as a list
            [[]]                       | name the program
            """)
    void refusesWhatIsNoListOfCommands(String value, String message) {
        assertThat(ConfigDraft.problemsOf("a.yaml", "allowed-check-commands: " + value))
                .first()
                .asString()
                .contains(message);
    }

    private AgentConfig load(String text) throws Exception {
        Path file = file("data-dir: " + directory.resolve("data") + "\niface: eth0\n" + text);
        return new AgentConfigLoader(Map.of(), () -> "n1")
                .load(new ConfigFlags(Map.of(), Optional.of(file.toString())))
                .config();
    }

    private JsonNode complete(String text) throws IOException {
        return Json.tree(DefinitionFiles.complete(DefinitionFiles.readOne(file(text))));
    }

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("web.yaml"), text);
    }
}
