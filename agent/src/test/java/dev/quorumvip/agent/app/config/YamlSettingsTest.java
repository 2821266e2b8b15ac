package dev.quorumvip.agent.app.config;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.serving.hook.Hook;
import dev.quorumvip.agent.serving.hook.HookState;
import dev.quorumvip.agent.serving.provider.Provider;
import dev.quorumvip.agent.serving.unit.UnitGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YamlSettingsTest {
    private final Path file;

    YamlSettingsTest(@TempDir Path temp) {
        file = temp.resolve("quorumvip.yaml");
    }

    @Test
    void allowsEmptyFile() throws IOException {
        write("# nothing yet\n");

        assertThat(ConfigFixture.complete().config(file.toString()).load().nodeName())
                .isEqualTo("node1");
    }

    @Test
    void takesListsInBothStyles() throws IOException {
        write("join: [ '192.0.2.2:8800', 192.0.2.3:8800 ]\n");
        List<ClusterAddress> flow =
                ConfigFixture.complete().config(file.toString()).load().join();

        write("join: 192.0.2.2:8800, 192.0.2.3:8800\n");
        List<ClusterAddress> commas =
                ConfigFixture.complete().config(file.toString()).load().join();

        assertThat(flow).hasSize(2).isEqualTo(commas);
    }

    @Test
    void refusesUnknownKeyEvenWithoutANearOne() throws IOException {
        write("\n\nservers:\n  - a\n  - b\n");

        assertThat(problems()).containsExactly("servers (" + file + " line 3): is not a known key");
    }

    @Test
    void refusesKeyWithoutValue() throws IOException {
        write("node-name:\niface: ~\n");

        assertThat(ConfigFixture.complete()
                        .without(ConfigKey.IFACE)
                        .config(file.toString())
                        .inspect()
                        .problems())
                .extracting(ConfigProblem::toString)
                .containsExactly(
                        "iface (" + file + " line 2): has no value: specify a value, or remove the key",
                        "node-name (" + file + " line 1): has no value: specify a value, or remove the key");
    }

    @Test
    void refusesListForOneValue() throws IOException {
        write("node-name: [a]\n");

        assertThat(problems()).containsExactly("node-name (" + file + " line 1): takes one value, not a list");
    }

    @Test
    void refusesEmptyList() throws IOException {
        write("join: []\n");

        assertThat(problems())
                .containsExactly(
                        "join (" + file + " line 1): is an empty list: list at least one peer, or remove the setting");
    }

    @Test
    void refusesNestedValues() throws IOException {
        write("node-name:\n  first: a\njoin:\n  - [a]\n  - null\n");

        assertThat(problems())
                .containsExactly(
                        "join (" + file + " line 4): must be a plain value or a list of plain values",
                        "join (" + file + " line 5): has no value: specify a value, or remove the key",
                        "node-name (" + file + " line 1): must be a plain value or a list of plain values");
    }

    @Test
    void resolvesAliasesAndMergeKeys() throws IOException {
        write("""
                node-name: &name a
                zone-label: *name
                vips:
                  web: &usual {address: 10.0.0.5/24, paused: true}
                  db:
                    <<: *usual
                    address: 10.0.0.6/24
                """);

        AgentConfig config = ConfigFixture.complete().config(file.toString()).load();
        VipDefinition db = requireNonNull(config.foundingVips().get("db"));
        assertThat(config.zoneLabel()).isEqualTo("a");
        assertThat(db.addresses()).hasToString("[10.0.0.6/24]");
        assertThat(db.paused()).isTrue();
    }

    @Test
    void readsHooks() throws IOException {
        write("""
                hooks:
                  web:
                    master: [/usr/local/sbin/promote, --now]
                    notify: [/etc/keepalived/notify.sh]
                    timeout: 5s
                  db: {backup: [/bin/true]}
                """);

        assertThat(ConfigFixture.complete().config(file.toString()).load().hooks())
                .containsExactly(
                        entry(
                                "db",
                                new Hook(
                                        Map.of(HookState.BACKUP, List.of("/bin/true")),
                                        List.of(),
                                        Hook.DEFAULT_TIMEOUT)),
                        entry(
                                "web",
                                new Hook(
                                        Map.of(HookState.MASTER, List.of("/usr/local/sbin/promote", "--now")),
                                        List.of("/etc/keepalived/notify.sh"),
                                        Duration.ofSeconds(5))));
    }

    @Test
    void saysAllThatIsWrongWithHooks() throws IOException {
        write("""
                hooks:
                  web:
                    master: promote
                    notify: [notify.sh]
                    timeout: 1h
                    bound: [/bin/true]
                  Db: {}
                  mail: /bin/true
                """);

        assertThat(problems())
                .containsExactlyInAnyOrder(
                        "hooks.web.bound (" + file
                                + " line 2): unknown field 'bound'; valid fields are master, backup, fault,"
                                + " stop, notify, timeout",
                        "hooks.web.master (" + file + " line 2): 'master' must be a list of strings",
                        "hooks.web.notify[0] (" + file + " line 2): 'notify.sh' is not the absolute path of a program",
                        "hooks.web.timeout (" + file + " line 2): 'timeout' is 1h, but must be 100ms to 10m",
                        "hooks.Db (" + file
                                + " line 7): the name must be 1 to 63 lower-case letters, digits or hyphens, and must begin and end"
                                + " with a letter or digit",
                        "hooks.mail (" + file + " line 8): must be a mapping with master, backup, fault, stop, notify,"
                                + " timeout");
    }

    @Test
    void readsTheProvider() throws IOException {
        write("provider: {command: [/usr/local/sbin/cloud, --zone, a], check-interval: 1m}\n");

        Duration usual = Duration.ofSeconds(30);
        assertThat(ConfigFixture.complete().config(file.toString()).load().provider())
                .contains(new Provider(
                        List.of("/usr/local/sbin/cloud", "--zone", "a"), usual, Duration.ofMinutes(1), usual));
    }

    @Test
    void saysAllThatIsWrongWithTheProvider() throws IOException {
        String at = " (" + file + " line 1): ";
        write("provider: {program: [/bin/true], give-up-after: 1h}\n");
        assertThat(problems())
                .containsExactlyInAnyOrder(
                        "provider.program" + at
                                + "unknown field 'program'; valid fields are command, timeout, check-interval, give-up-after",
                        "provider.command" + at + "is missing: specify the program, such as [/path/of/program]",
                        "provider.give-up-after" + at + "'give-up-after' is 1h, but must be 100ms to 10m");

        write("provider: {command: [cloud]}\n");
        assertThat(problems())
                .containsExactly("provider.command[0]" + at + "'cloud' is not the absolute path of a program");

        write("provider: /bin/true\n");
        assertThat(problems())
                .containsExactly(
                        "provider" + at + "must be a mapping with command, timeout, check-interval, give-up-after");
    }

    @Test
    void takesKeysInCapitals() throws IOException {
        write("Node-Name: a\n");

        assertThat(ConfigFixture.complete().config(file.toString()).load().nodeName())
                .isEqualTo("a");
    }

    @Test
    void refusesRootThatIsNoMapping() throws IOException {
        write("- iface\n");

        assertThat(problems())
                .containsExactly("config (" + file + " line 1): must be a mapping, with lines such as 'iface: eth0'");
    }

    @Test
    void refusesAKeyThatASecondDocumentRepeats() throws IOException {
        write("node-name: a\n---\nnode-name: b\n");

        assertThat(problems()).containsExactly("node-name (" + file + " line 3): is given twice");
    }

    @Test
    void refusesSameKeyTwice() throws IOException {
        write("node-name: a\nnode-name: b\n");

        assertThat(problems())
                .containsExactly("config (" + file
                        + " line 2): is not valid YAML: while constructing a mapping, found"
                        + " duplicate key node-name");
    }

    @Test
    void namesTheLineOfASyntaxError() throws IOException {
        write("node-name: a\niface: [eth0\nlog-level: info\n");

        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith("config (" + file + " line ")
                .contains("is not valid YAML: ");
    }

    @Test
    void refusesFileThatCannotBeRead() {
        assertThat(problems()).containsExactly("config (" + file + "): cannot be read: no such file or directory");
    }

    @Test
    void refusesEmptyOrImpossiblePath() {
        assertThat(ConfigFixture.complete().config("").problems())
                .containsExactly("config (--config): is empty: specify the path of a YAML file, or remove the setting");
        assertThat(ConfigFixture.complete().env("QUORUMVIP_CONFIG", "a\0b").problems())
                .containsExactly("config (QUORUMVIP_CONFIG): is not a path: Nul character not allowed: a\0b");
    }

    @Test
    void readsTheUnitsOfVips() throws IOException {
        write("""
                services:
                  nfs: {units: ['srv-my\\x2ddata.mount', nfs-server], stop-time: 1m}
                  db: {units: [postgresql@15-main.service]}
                """);

        assertThat(ConfigFixture.complete().config(file.toString()).load().units())
                .isEqualTo(UnitSettings.of(file))
                .isEqualTo(Map.of(
                        "nfs",
                                new UnitGroup(
                                        List.of("srv-my\\x2ddata.mount", "nfs-server.service"), Duration.ofMinutes(1)),
                        "db", new UnitGroup(List.of("postgresql@15-main.service"), Duration.ofSeconds(10))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            services: {a: {}}                            | services.a.units     | is missing
            services: {a: {units: []}}                   | services.a.units     | is missing
            services: {a: {units: [x], stop-time: 1s}}   | services.a.stop-time | 3s
            services: {a: {units: [x]}, b: {units: [x]}} | services.b.units[0]  | listed twice
            services: {a: {units: [reboot.target]}}      | services.a.units[0]  | must be the name
            services: {a: {units: [quorumvip]}}          | services.a.units[0]  | must be the name
            services: {a: {units: [../x]}}               | services.a.units[0]  | must be the name
            services: {a: {units: ['x y']}}              | services.a.units[0]  | must be the name
            services: {a: {units: ['x*']}}               | services.a.units[0]  | must be the name
            services: {a: {units: [x@.service]}}         | services.a.units[0]  | must be the name
            units: [x]                                   | units                | services:
            vips: {a: {address: 192.0.2.5, units: [x]}}  | vips.a.units         | services: {a: {units:
            hooks: {a: {units: [x]}}                     | hooks.a.units        | services: {a: {units:
            hooks: {a: {stop-time: 5s}}                  | hooks.a.stop-time    | services: {a: {units:
            """)
    void refusesWrongUnits(String text, String key, String reason) throws IOException {
        write(text);

        assertThat(problems()).singleElement().asString().startsWith(key + " (").contains(reason);
    }

    private void write(String content) throws IOException {
        Files.writeString(file, content);
    }

    private List<String> problems() {
        return ConfigFixture.complete().config(file.toString()).problems();
    }
}
