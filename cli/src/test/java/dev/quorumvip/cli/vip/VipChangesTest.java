package dev.quorumvip.cli.vip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.net.rest.FakeControlPlane.Mood;
import dev.quorumvip.agent.net.rest.RunningServer;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.cli.Execution;
import dev.quorumvip.cli.QuorumVip;
import dev.quorumvip.cli.terminal.Editor;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.Endpoint;
import dev.quorumvip.client.VipClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** One thing of a virtual IP is changed, or many virtual IPs are. */
@Timeout(180)
class VipChangesTest {
    private final RunningServer server = new RunningServer();

    private final Path directory;

    VipChangesTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void applyRefusesToLeaveAServedVipWithoutANode() throws IOException {
        somebodySets("web", "10.0.0.5/24");
        Path file = directory.resolve("web.yaml");
        for (String selection : List.of("nodes: [node-01]", "nodeSelector: {zone: typo}")) {
            Files.writeString(file, "address: 10.0.0.5/24\n" + selection);
            Execution refused = on("apply", "-f", file.toString());
            assertThat(refused.code()).isEqualTo(1);
            assertThat(refused.err()).contains("nothing was changed", "web.node", "leaves no node", "--force");
        }
        on("apply", "-f", file.toString(), "--force").succeeded();
        assertThat(spec("web").nodeSelector()).containsKey("zone");

        Files.writeString(file, "address: 10.0.0.5/24\nnodes: [node-2]");
        on("apply", "-f", file.toString()).succeeded();
    }

    @Test
    void setPatchAndEditRefuseToLeaveAServedVipWithoutANode() {
        somebodySets("web", "10.0.0.5/24");
        for (Execution refused : List.of(
                on("vip", "set", "web", "10.0.0.5/24", "--node", "node-01"),
                on("vip", "patch", "web", "--node", "node-01"),
                edit(file -> Files.writeString(file, "address: 10.0.0.5/24\nnodes: [node-01]\n")))) {
            assertThat(refused.code()).isEqualTo(1);
            assertThat(refused.err()).contains("nothing was changed", "leaves no node", "--force");
        }
        assertThat(spec("web").nodes()).isNullOrEmpty();

        on("vip", "patch", "web", "--node", "node-01", "--force").succeeded();
        assertThat(spec("web").nodes()).containsExactly("node-01");
    }

    @Test
    void applyShowsNoCredentialsOfACheck() throws IOException {
        somebodySets("web", "10.0.0.5/24");
        Path file = Files.writeString(directory.resolve("web.yaml"), """
                address: 10.0.0.5/24
                healthChecks:
                  - {name: page, http: {port: 80, path: '/up?key=s3cr3t', headers: {X-Key: s3cr3t}}}
                  - {name: db, exec: {command: ['/usr/bin/mysqladmin -ps3cr3t ping']}}
                """);

        for (String form : List.of("--dry-run", "--output=json")) {
            assertThat(on("apply", "-f", file.toString(), form).out())
                    .contains("X-Key", "mysqladmin")
                    .doesNotContain("s3cr3t");
        }
    }

    @Test
    void validationAcceptsALinkLocalAddressOnTwoInterfaces() throws IOException {
        Path file = Files.writeString(
                directory.resolve("vips.yaml"),
                "vips: {a: {address: 'fe80::1/64', interface: eth1}, b: {address: 'fe80::1/64', interface: eth2}}");

        on("apply", "-f", file.toString(), "--validate").succeeded();
    }

    @Test
    void validationReadsTheDefinitionsOfAFullState() throws IOException {
        String check = "[{name: a, http: {port: 80, path: /" + "a".repeat(1000) + "}}]";
        StringBuilder text = new StringBuilder("vips:\n");
        for (int i = 0; text.length() < 4 << 20; i++) {
            text.append("  v%d: {address: '2001:db8::%x/64', healthChecks: %s}\n".formatted(i, i + 1, check));
        }
        Path file = Files.writeString(directory.resolve("vips.yaml"), text);

        on("apply", "-f", file.toString(), "--validate").succeeded();
    }

    @Test
    void applyShowsOldAndNewValues() throws IOException {
        somebodySets("web", "10.0.0.5/24");
        String file = Files.writeString(directory.resolve("web.yaml"), "address: 10.0.0.6/24")
                .toString();
        assertThat(on("apply", "-f", file, "--dry-run").out().lines())
                .containsExactly(
                        "web changed: addresses (dry run)", "  addresses: [\"10.0.0.5/24\"] -> [\"10.0.0.6/24\"]");
        assertThat(on("apply", "-f", file, "-o", "json").out())
                .contains("\"changed\":true", "\"before\":[\"10.0.0.5/24\"]", "\"after\":[\"10.0.0.6/24\"]");
        assertThat(on("apply", "-f", file, "-o", "json").out()).contains("\"changed\":false");
    }

    @Test
    void applyValidatesWithoutACluster() throws IOException {
        server.plane.mood = Mood.FAULTY;
        Path file = Files.writeString(directory.resolve("all.yaml"), "vips: {a: {address: 10.0.0.5/24}}");
        assertThat(on("apply", "-f", file.toString(), "--validate").out().lines())
                .containsExactly("a valid");

        Files.writeString(file, "vips: {a: {address: 10.0.0.5/24}, b: {address: 10.0.0.5/32}}");
        Execution twice = on("apply", "-f", file.toString(), "--validate");
        assertThat(twice.code()).isEqualTo(2);
        assertThat(twice.err()).contains("10.0.0.5");
    }

    @Test
    void settingAnewWarnsOfWhatIsLostAndPatchingLosesNothing() {
        on("vip", "set", "web", "10.0.0.5/24", "--priority", "a=150", "--preempt", "30s");
        assertThat(on("vip", "patch", "web", "10.0.0.6/24", "--priority", "b=120", "--preempt", "never")
                        .out())
                .contains("virtual IP web is changed: addresses, priorities, preemption");
        assertThat(spec("web").addresses()).containsExactly("10.0.0.6/24");
        assertThat(spec("web").priorities()).isEqualTo(Map.of("a", 150, "b", 120));

        assertThat(on("vip", "set", "web", "10.0.0.7/24").out())
                .contains("reset to the default: priorities. To keep omitted settings, use 'quorumvip vip patch web'");
        assertThat(on("vip", "set", "web", "10.0.0.7/24").out()).doesNotContain("WARNING");
    }

    @Test
    void pauseAndResumeChangeNothingElse() {
        on("vip", "set", "web", "10.0.0.5/24", "--priority", "a=150");
        VipSpec before = spec("web");

        assertThat(on("vip", "pause", "web").out()).contains("web is paused", "quorumvip vip resume web");
        assertThat(spec("web").paused()).isTrue();
        assertThat(on("vip", "pause", "web").out()).contains("already paused");

        assertThat(on("vip", "resume", "web").out()).contains("web is resumed");
        assertThat(spec("web")).isEqualTo(before);
        assertThat(on("vip", "resume", "web").out()).contains("is not paused");
        assertThat(on("vip", "pause", "other").code()).isEqualTo(1);
    }

    private void somebodySets(String name, String address) {
        server.plane.specs.put(name, VipDefinition.of(VipAddress.parse(address)));
    }

    @Test
    void aPatchOrPauseIsAppliedAgainToAChangeThatCameFirst() {
        somebodySets("web", "10.0.0.5/24");

        server.plane.interlopers.add(() -> somebodySets("web", "10.0.0.6/24"));
        assertThat(on("vip", "patch", "web", "--priority", "a=150").out().lines())
                .containsExactly("virtual IP web is changed: priorities");
        assertThat(spec("web").addresses()).containsExactly("10.0.0.6/24");
        assertThat(spec("web").priorities()).isEqualTo(Map.of("a", 150));

        server.plane.interlopers.add(() -> somebodySets("web", "10.0.0.7/24"));
        on("vip", "pause", "web").succeeded();
        assertThat(spec("web").addresses()).containsExactly("10.0.0.7/24");
        assertThat(spec("web").paused()).isTrue();

        server.plane.interlopers.add(server.plane.specs::clear);
        assertThat(on("vip", "patch", "web", "--priority", "a=120").code()).isEqualTo(1);
        assertThat(server.plane.specs).isEmpty();
    }

    @Test
    void anEditDoesNotOverwriteAChangeThatWasMadeMeanwhile() {
        somebodySets("web", "10.0.0.5/24");

        Execution refused = edit(file -> {
            Files.writeString(file, "address: 10.0.0.7/24\n");
            server.plane.interlopers.add(() -> somebodySets("web", "10.0.0.6/24"));
        });

        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("was changed while you edited it", "are saved in");
        assertThat(spec("web").addresses()).containsExactly("10.0.0.6/24");
    }

    @Test
    void applyNamesWhatItReallyReplaces() throws IOException {
        Path file = Files.writeString(directory.resolve("db.yaml"), "address: 10.0.0.7/24\n");
        server.plane.interlopers.add(() -> {});
        server.plane.interlopers.add(() -> somebodySets("db", "10.0.0.6/24"));

        assertThat(on("apply", "-f", file.toString()).out().lines()).containsExactly("db changed: addresses");
    }

    @Test
    void anUnconfirmedCopyIsNotTakenForAFact() throws IOException {
        server.plane.mood = Mood.NO_QUORUM;
        assertThat(on("vip", "list").out()).contains("UNCONFIRMED").doesNotContain("No virtual IP is set");

        somebodySets("db", "10.0.0.7/24");
        Path file = Files.writeString(directory.resolve("db.yaml"), "address: 10.0.0.7/24\n");
        assertThat(on("apply", "-f", file.toString()).code()).isEqualTo(1);
        assertThat(on("vip", "resume", "db").code()).isEqualTo(1);
    }

    @Test
    void theJavaClientUpdatesTheCurrentDefinition() throws Exception {
        somebodySets("web", "10.0.0.5/24");
        server.plane.interlopers.add(() -> somebodySets("web", "10.0.0.6/24"));
        List<VipSpec> seen = new ArrayList<>();

        try (AgentClient client =
                new AgentClient(Endpoint.http(server.hostPort()), Duration.ofMinutes(1), Optional.empty())) {
            new VipClient(client).update("web", now -> {
                seen.add(now);
                return now;
            });
        }

        assertThat(seen).extracting(VipSpec::addresses).containsExactly(List.of("10.0.0.5/24"), List.of("10.0.0.6/24"));
        assertThat(spec("web").addresses()).containsExactly("10.0.0.6/24");
    }

    @Test
    void aPatchFileTakesAFieldAway() throws IOException {
        on("vip", "set", "web", "10.0.0.5/24", "--interface", "eth1", "--paused");
        Path patch = Files.writeString(directory.resolve("patch.yaml"), "interface: null\n");
        on("vip", "patch", "web", "--file", patch.toString()).succeeded();
        assertThat(spec("web").interfaceName()).isNull();
        assertThat(spec("web").paused()).isTrue();
        assertThat(on("vip", "patch", "web").code()).isEqualTo(2);
        assertThat(on("vip", "patch", "none", "--paused").code()).isEqualTo(1);
    }

    @Test
    void whatIsShownCanBeGivenBack() throws IOException {
        on("vip", "set", "web", "10.0.0.5/24", "--check", "alive=http://127.0.0.1:8080/healthz", "--priority", "a=150");
        VipSpec before = spec("web");
        for (String form : new String[] {"yaml", "json"}) {
            Path file = Files.writeString(
                    directory.resolve("web." + form),
                    on("vip", "show", "web", "-o", form).out());
            on("vip", "delete", "web");
            assertThat(on("vip", "set", "web", "--file", file.toString()).err()).isEmpty();
            assertThat(spec("web")).isEqualTo(before);
        }
    }

    @Test
    void filesAreAppliedWhereTheyDiffer() throws IOException {
        on("vip", "set", "web", "10.0.0.5/24");
        on("vip", "set", "old", "10.0.0.9/24");
        Path files = Files.createDirectory(directory.resolve("vips"));
        Files.writeString(
                files.resolve("all.yaml"), "vips:\n  web: {address: 10.0.0.5/24}\n  api: {address: 10.0.0.6/24}\n");
        Files.writeString(files.resolve("db.yaml"), "address: 10.0.0.7/24\n");

        assertThat(on("apply", "-f", files.toString(), "--prune", "--dry-run")
                        .out()
                        .lines())
                .containsExactly(
                        "api created (dry run)", "db created (dry run)", "web unchanged", "old deleted (dry run)");
        assertThat(server.plane.specs).containsOnlyKeys("web", "old");
        assertThat(on("apply", "-f", files.toString()).out()).contains("db created", "web unchanged");
        assertThat(server.plane.specs).containsOnlyKeys("web", "old", "api", "db");
        assertThat(on("apply", "-f", files.toString(), "--prune").out()).contains("old deleted");

        Path all = Files.writeString(
                directory.resolve("listed.yaml"),
                on("vip", "list", "-o", "yaml").out());
        assertThat(on("apply", "-f", all.toString()).out().lines())
                .containsExactly("api unchanged", "db unchanged", "web unchanged");
    }

    @Test
    void nothingIsAppliedOfFilesWithAProblem() throws IOException {
        Path file = Files.writeString(
                directory.resolve("all.yaml"),
                "vips:\n  api: {address: 10.0.0.6/24}\n  web: {address: nowhere, prioritys: {}}\n");
        Execution apply = on("apply", "-f", file.toString());
        assertThat(apply.code()).isEqualTo(2);
        assertThat(apply.err()).contains("web.address: ", "web.prioritys: ");
        assertThat(server.plane.specs).isEmpty();
    }

    @Test
    void anEditorChangesADefinitionAndARefusedTextIsKept() {
        on("vip", "set", "web", "10.0.0.5/24", "--priority", "a=150");
        assertThat(edit(file -> {}).out()).contains("nothing was changed");
        assertThat(edit(file -> Files.writeString(file, Files.readString(file).replace("150", "200")))
                        .out())
                .contains("virtual IP web is changed");
        assertThat(spec("web").priorities()).isEqualTo(Map.of("a", 200));
        Execution refused = edit(file -> Files.writeString(file, "address: nowhere\n"));
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err())
                .contains(
                        "address", "Nothing was changed", "Correct the file, then run 'quorumvip vip set web --file ");
    }

    @Test
    void anEditThatTheClusterDoesNotConfirmIsNotBlamedOnTheFile() {
        on("vip", "set", "web", "10.0.0.5/24");

        Execution failed = edit(file -> {
            Files.writeString(file, "address: 10.0.0.6/24\n");
            server.plane.mood = Mood.NO_QUORUM;
        });

        assertThat(failed.err())
                .contains("The change was not confirmed", "To try again, run 'quorumvip vip set web --file ")
                .doesNotContain("Nothing was changed", "Correct the file");
    }

    private Execution edit(Editor editor) {
        return Execution.run(
                QuorumVip.configured(new CommandLine(
                                CommandLine.Model.CommandSpec.create().name("quorumvip"))
                        .addSubcommand(new CommandLine(new VipCommand(editor))
                                .addSubcommand(new CommandLine(CommandLine.getCommandMethods(VipCommand.class, "edit")
                                        .getFirst())))),
                "vip",
                "edit",
                "web",
                "--http",
                server.hostPort());
    }

    private VipSpec spec(String name) {
        return DefinitionWriter.write(Objects.requireNonNull(server.plane.specs.get(name)));
    }

    private Execution on(String... args) {
        return Execution.of(Stream.concat(Stream.of(args), Stream.of("--http", server.hostPort()))
                .toArray(String[]::new));
    }
}
