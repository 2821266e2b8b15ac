package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** {@code quorumvip apply --prune} makes all changes or none, and its dry run says which. */
class ApplyIT extends SharedClusterFixture {

    @Test
    void neitherAMistakeNorARenameInterruptsTheAddress() throws Exception {
        Node holder = holder();
        awaitTrue(
                "the binding is logged",
                () -> cluster.agent(holder).output().lastIndexOf("VIP bound")
                        > cluster.agent(holder).output().lastIndexOf("VIP removed"));
        long bindings = bindings(holder);
        Instant begun = Instant.now();

        assertRefused(file("vips: {Web: {address: %s}}".formatted(cidr())), "Web");
        assertRefused(Files.createDirectories(cluster.directory().resolve("empty")), "no virtual IP");
        assertRefused(
                file("vips: {a: {address: 10.77.0.60/24}, b: {address: %s/24}}".formatted(node(2).address())),
                "b.address");
        assertRefused(file("vips: {a: {address: 10.77.0.60/24}, b: {address: 10.77.0.60/24}}"), "b.address");
        assertRefused(file("vips: {a: {address: 10.77.0.60/24, failoverProfile: fast}}"), "a.failoverProfile");
        List<String> severalDatagrams =
                IntStream.range(0, 200).mapToObj(i -> "10.88.0." + i).toList();
        Map.of(
                        "address: %s, interface: eht0, egress: {from: " + severalDatagrams + "}",
                        "default.interface",
                        "address: 10.7.0.50/24",
                        "default.addresses",
                        "address: %s, advertise: provider",
                        "default.advertise",
                        "address: %s, healthChecks: [{name: app, tcp: {port: 1}}]",
                        "fails the check 'app'")
                .forEach((fields, naming) ->
                        assertOutage("vips: {default: {" + fields.formatted(cidr()) + "}}", naming));
        assertThat(names()).containsExactly("default");

        Path renamed = file("vips: {front: {address: %s}}".formatted(cidr()));
        assertThat(apply(renamed, true).output()).contains("front created (dry run)", "default deleted (dry run)");
        assertThat(names()).containsExactly("default");
        assertThat(apply(renamed, false).exitCode()).isZero();
        awaitTrue("the new name", () -> names().equals(List.of("front")));

        Programs.Outcome manifest = apply(file("""
                apiVersion: quorumvip.io/v1alpha1
                kind: VirtualIP
                metadata: {name: web}
                spec: {addresses: [%s]}
                """.formatted(cidr())), false);
        assertThat(manifest.output()).contains("web created", "front deleted");
        awaitTrue(
                "it is held under its name",
                () -> rest(node(1))
                        .get("/v1/vips/web")
                        .json()
                        .path("state")
                        .asText()
                        .equals("HELD"));

        assertUninterrupted(holder, begun);
        assertThat(bindings(holder)).as("it was never bound again").isEqualTo(bindings);

        Node other = allBut(holder).getFirst();
        move("web", other);
        assertThat(awaitMovedFrom(holder)).isEqualTo(other);
    }

    private void assertOutage(String text, String naming) {
        Programs.Outcome outcome = apply(assertDoesNotThrow(() -> file(text)), false);
        assertThat(outcome.output()).contains("nothing was changed", "leaves no node", naming, "--force");
        assertThat(outcome.succeeded()).isFalse();
    }

    private void assertRefused(Path path, String naming) {
        for (boolean dryRun : List.of(true, false)) {
            Programs.Outcome outcome = apply(path, dryRun);
            assertThat(outcome.output()).contains("nothing was changed", naming);
            assertThat(outcome.succeeded()).isFalse();
        }
    }

    private Programs.Outcome apply(Path path, boolean dryRun) {
        return cluster.cli(node(1), "apply", "-f", path.toString(), "--prune", "--timeout=20s", "--dry-run=" + dryRun);
    }

    private Path file(String text) throws IOException {
        return Files.writeString(cluster.directory().resolve("vips.yaml"), text);
    }

    private List<String> names() {
        return rest(node(1))
                .get("/v1/vips")
                .json()
                .path("vips")
                .valueStream()
                .map(vip -> vip.path("name").asText())
                .toList();
    }

    private long bindings(Node node) {
        return cluster.agent(node)
                .output()
                .lines()
                .filter(line -> line.contains("VIP bound"))
                .count();
    }
}
