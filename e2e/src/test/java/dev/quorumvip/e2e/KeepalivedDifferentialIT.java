package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Real keepalived and the import of its configuration agree on who holds each address, before and after the tracked things
 * fail. Both run on the same three machines, with all cases of {@code keepalived-cases.txt} side by side. Their
 * configurations differ only in the network of the addresses.
 */
@Tag("thorough")
class KeepalivedDifferentialIT extends ClusterFixture {
    private static final String THEIRS = "10.78";
    private static final String OURS = "10.79";

    /** Longer than a backup of keepalived waits, so that a holder that should not be one would show. */
    private static final Duration STEADY = Duration.ofSeconds(4);

    private static final String COMMON = """
            # F\u00fcr alle F\u00e4lle: this line is in Latin-1.
            global_defs {
                max_auto_priority -1
            }
            vrrp_script app {
                script "/usr/bin/test -e /sys/class/net/app0"
                timeout 10
            }
            vrrp_script db {
                script "/usr/bin/test -e /sys/class/net/db0"
                timeout 10
            }
            $BEGIN= \\
                interface eth0 \\
                virtual_router_id ${CASE} \\
                virtual_ipaddress { \\
                    ${NET}.${CASE}.1 \\
                }
            $SECOND= \\
                interface eth0 \\
                virtual_router_id 1${CASE} \\
                virtual_ipaddress { \\
                    ${NET}.${CASE}.2 \\
                }
            @n1 $RANKED=priority 150
            @n2 $RANKED=priority 140
            @n3 $RANKED=priority 130
            @n1 $RISING=priority 130
            @n2 $RISING=priority 140
            @n3 $RISING=priority 150
            """;

    /** @param holders at each step, the number of a machine or "-" */
    private record Case(int number, String name, List<String> holders, String text) {}

    private final List<Case> cases = cases();

    @Override
    void startAgents() {
        Path imported = cluster.directory().resolve("imported");
        List<String> command = new ArrayList<>(List.of("import", "--output-dir", imported.toString()));
        for (Node node : nodes()) {
            node.namespace().ip("link", "add", "db0", "type", "bridge");
            node.namespace().ip("link", "add", "link0", "up", "type", "veth", "peer", "name", "link0-peer");
            setA(node, true);
            command.add(node + "=" + configuration(OURS));
        }
        run(command.toArray(String[]::new));
        for (Node node : nodes()) {
            cluster.start(
                    node,
                    cluster.optionsAlone(node)
                            .foundedBy(nodes())
                            .with("--config", imported.resolve(node + ".yaml").toString()));
        }
    }

    @Test
    void bothHaveTheSameHolders() throws Exception {
        configuration(THEIRS);
        List<Process> keepalived = new ArrayList<>();
        try {
            // With nopreempt the first holder stays, so both begin with n1.
            keepalived.add(startKeepalived(node(1)));
            String vips = cluster.directory().resolve("imported/vips.yaml").toString();
            run("apply", "-f", vips);
            awaitTrue(
                    "keepalived begins with n1",
                    () -> "1".equals(holders(addresses(THEIRS)).get("nopreempt")));
            awaitTrue("the import begins with n1", this::beginsWithFirst);
            for (Node node : allBut(node(1))) {
                keepalived.add(startKeepalived(node));
            }
            agree(0, "all is well");
            setA(node(1), false);
            agree(1, "A has failed on n1");
            setA(node(2), false);
            agree(2, "A has failed on n1 and n2");
            setA(node(1), true);
            setA(node(2), true);
            agree(3, "A is back");
            node(1).namespace().ip("link", "delete", "db0");
            agree(4, "B has failed on n1");
        } finally {
            keepalived.forEach(Process::destroy);
            keepalived.forEach(process -> Programs.awaitEnd(process, PATIENCE));
        }
    }

    private boolean beginsWithFirst() {
        String holder = holders(addresses(OURS)).get("nopreempt");
        if ("2".equals(holder)) {
            rest(node(1)).request("POST", "/v1/vips/staying/move", "{\"to\":\"n1\"}");
        }
        return "1".equals(holder);
    }

    private void agree(int step, String what) {
        Map<String, String> expected = new LinkedHashMap<>();
        cases.forEach(each -> expected.put(each.name(), each.holders().get(step)));
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        long since = System.nanoTime();
        while (true) {
            List<List<String>> theirAddresses = addresses(THEIRS);
            List<List<String>> ourAddresses = addresses(OURS);
            Map<String, String> theirs = holders(theirAddresses);
            Map<String, String> ours = holders(ourAddresses);
            if (System.nanoTime() - deadline > 0) {
                assertThat(cases)
                        .filteredOn(each -> !each.holders().get(step).equals(theirs.get(each.name()))
                                || !each.holders().get(step).equals(ours.get(each.name())))
                        .map(each ->
                                each.name() + ": expected " + each.holders().get(step) + ", keepalived "
                                        + theirs.get(each.name()) + ", imported " + ours.get(each.name()))
                        .as(what)
                        .isEmpty();
                assertThat(ourAddresses).as(what).isEqualTo(theirAddresses);
            }
            if (!theirs.equals(expected) || !ours.equals(expected) || !ourAddresses.equals(theirAddresses)) {
                since = System.nanoTime();
            } else if (System.nanoTime() - since >= STEADY.toNanos()) {
                return;
            }
            LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
        }
    }

    /** By case, the numbers of all machines that have one of its addresses. */
    private Map<String, String> holders(List<List<String>> addresses) {
        Map<String, String> holders = new LinkedHashMap<>();
        for (Case each : cases) {
            String numbers = nodes().stream()
                    .filter(node -> addresses.get(node.number() - 1).stream()
                            .anyMatch(address -> address.startsWith(each.number() + ".")))
                    .map(node -> Integer.toString(node.number()))
                    .collect(Collectors.joining("+"));
            holders.put(each.name(), numbers.isEmpty() ? "-" : numbers);
        }
        return holders;
    }

    /** For each machine, the last two octets of its addresses in a network. */
    private List<List<String>> addresses(String network) {
        Pattern address = Pattern.compile("inet " + Pattern.quote(network) + "\\.([0-9.]+)");
        return nodes().stream()
                .map(node -> address.matcher(node.namespace().ip("-4", "-o", "address"))
                        .results()
                        .map(found -> found.group(1))
                        .distinct()
                        .sorted()
                        .toList())
                .toList();
    }

    private void setA(Node node, boolean works) {
        node.namespace().ip("link", works ? "add" : "delete", "app0", "type", "bridge");
        node.namespace().ip("link", "set", "link0-peer", works ? "up" : "down");
        write(node + ".down", works ? "0\n" : "1\n");
    }

    private Process startKeepalived(Node node) throws IOException {
        Path files = cluster.directory().resolve("keepalived-" + node);
        List<String> command = List.of(
                "keepalived",
                "--vrrp",
                "--dont-fork",
                "--log-console",
                "--no-syslog",
                "--config-id=" + node,
                "--use-file=" + cluster.directory().resolve(THEIRS + ".conf"),
                "--pid=" + files + ".pid",
                "--vrrp_pid=" + files + ".vrrp.pid");
        return node.namespace().start(command, Path.of(files + ".log"));
    }

    private Path configuration(String network) {
        StringBuilder text =
                new StringBuilder("$NET=" + network + "\n$DIRECTORY=" + cluster.directory() + "\n" + COMMON);
        cases.forEach(
                each -> text.append("$CASE=").append(each.number()).append('\n').append(each.text()));
        return write(network + ".conf", text.toString());
    }

    private Path write(String name, String text) {
        try {
            return Files.writeString(cluster.directory().resolve(name), text, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void run(String... arguments) {
        Programs.Outcome outcome = cluster.cli(node(1), arguments);
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
    }

    private static List<Case> cases() {
        try (InputStream in =
                Objects.requireNonNull(KeepalivedDifferentialIT.class.getResourceAsStream("keepalived-cases.txt"))) {
            String[] parts = new String(in.readAllBytes(), StandardCharsets.UTF_8).split("(?m)^== ", -1);
            List<Case> cases = new ArrayList<>();
            for (int i = 1; i < parts.length; i++) {
                String[] fields = parts[i].split(" \\| |\n", 3);
                cases.add(new Case(10 + i, fields[0], List.of(fields[1].split(" ", -1)), fields[2]));
            }
            return cases;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
