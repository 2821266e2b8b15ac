package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Two machines serve a VIP, and something goes wrong while the third one joins them. */
class ThirdMachineIT extends ClusterFixture {

    /** The long lease keeps the cluster at two voters for long enough. */
    private StartOptions options(Node node) {
        StartOptions alone = cluster.optionsAlone(node);
        return node.equals(node(1)) ? alone : alone.joining(List.of(node(1)));
    }

    /** The founder gets the VIP, and so keeps the only vote. */
    @Override
    void form() {
        cluster.start(node(1), options(node(1)));
        awaitReady(List.of(node(1)));
        awaitVipSet(node(1), CIDR);
        awaitServed(Instant.now());
        cluster.start(node(2), options(node(2)));
        awaitReady(allBut(node(3)));
    }

    @Override
    boolean whole() {
        return false;
    }

    @Test
    void theFounderIsLostWhileTwoVote() {
        cluster.start(node(3), options(node(3)));
        awaitTrue("two vote", () -> rest(node(1)).voters().size() >= 2);
        network.sever(node(1));

        awaitMovedFrom(node(1));
        awaitReady(allBut(node(1)));
    }

    @Test
    void aFirewallOnTheJoinerIsNamedWithMachineAndPort() {
        firewall("input", "tcp, udp");
        cluster.start(node(3), options(node(3)));
        String joiner = StartOptions.clusterAddress(node(3));
        awaitBlocked(Set.of("n1 -> " + joiner + " TCP", "n1 -> " + joiner + " UDP"));

        List<String> warnings = List.of(
                "n1 cannot reach n3 at " + joiner + " over TCP: open TCP port 8800",
                "n1 cannot reach n3 at " + joiner + " over UDP: open UDP port 8800");
        // A port counts as blocked only while its agent is heard, so a pause withdraws the finding for some seconds.
        awaitAsserted(() -> assertThat(cluster.cli(node(2), "status").output().replaceAll("\n +→ ", ": "))
                .contains(warnings)
                .contains("survives 0 failures"));
        List<String> doctor = new ArrayList<>(options(node(3)).arguments());
        doctor.remove("start");
        doctor.addFirst("doctor");
        awaitAsserted(() -> {
            Programs.Outcome findings = cluster.cli(node(3), doctor.toArray(String[]::new));
            assertThat(findings.output()).contains(warnings);
            assertThat(findings.exitCode()).isEqualTo(1);
        });

        nft(node(3), "delete table inet firewall");
        awaitBlocked(Set.of());
        awaitTrue(
                "three vote without a restart",
                () -> rest(node(1)).status().at("/failureTolerance/failures").asInt() == 1);

        // A voter's own firewall, on the way out. The next test of an open port is due within 15 s.
        firewall("output", "tcp");
        awaitBlocked(Set.of(
                "n3 -> " + StartOptions.clusterAddress(node(1)) + " TCP",
                "n3 -> " + StartOptions.clusterAddress(node(2)) + " TCP"));
    }

    /** Waits until the founder and the joiner report exactly these ports. */
    private void awaitBlocked(Set<String> expected) {
        awaitTrue(
                "blocked are " + expected,
                () -> allBut(node(2)).stream().allMatch(node -> {
                    JsonNode ports = rest(node).status().path("blockedPorts");
                    return ports.isArray()
                            && ports.valueStream()
                                    .map(port -> "%s -> %s %s"
                                            .formatted(
                                                    port.path("from").asText(),
                                                    port.path("address").asText(),
                                                    port.path("protocol").asText()))
                                    .collect(Collectors.toSet())
                                    .equals(expected);
                }));
    }

    /** A stateful firewall on the third machine, which admits nothing new to the cluster port. */
    private void firewall(String hook, String protocols) {
        Programs.Outcome outcome = nft(node(3), """
                table inet firewall {
                    chain cluster {
                        type filter hook %s priority 0
                        ct state established,related accept
                        meta l4proto { %s } th dport %d drop
                    }
                }
                """.formatted(hook, protocols, StartOptions.CLUSTER_PORT));
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
    }
}
