package dev.quorumvip.e2e.packaging;

import static dev.quorumvip.e2e.packaging.WayToStart.UNIT;
import static dev.quorumvip.e2e.packaging.WayToStart.awaitPrinted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.api.Json;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** However a cluster is started, it is closed to other machines and to users without rights. */
@Tag("thorough")
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClosedClusterIT {
    private static final String CREDENTIAL = "credential-of-a-check";
    private static final String CURL = "curl -sS -m 10 ";
    private static final String REST = " http://127.0.0.1:9900";
    private static final String AS_NOBODY = "setpriv --reuid 65534 --regid 65534 --clear-groups ";
    private static final String FILES = " /etc/quorumvip /var/lib/quorumvip /srv/quorumvip";

    private static final String DEFINITION = """
            {"address": "%s6/24", "healthChecks": [{"name": "a", "http": {"host": "127.0.0.1", "port": 9900,
              "path": "/livez?token=%2$s", "headers": {"Authorization": "%2$s"}, "statuses": ["200-499"]}, "timeout": "5s",
              "interval": "5s"}]}""".formatted(TestNetwork.SUBNET, CREDENTIAL);

    /** Returns to a newly installed package. The longer lease outlasts the pauses of a busy machine. */
    private static final String RESET = """
            systemctl kill --signal KILL quorumvip %1$s; systemctl stop quorumvip %1$s 'quorumvip-fence@*'; systemctl reset-failed
            set -e
            rm -rf %2$s /run/quorumvip /etc/kubernetes /etc/systemd/system/quorumvip*
            for prefix in 5 6; do ip address flush to %3$s$prefix; done
            journalctl --rotate --vacuum-time 1us
            sh /var/lib/dpkg/info/quorumvip.postinst configure
            echo QUORUMVIP_FAILOVER_PROFILE=conservative > /etc/quorumvip/quorumvip.env
            systemctl set-environment QUORUMVIP_FAILOVER_PROFILE=conservative
            """.formatted(UNIT, FILES, TestNetwork.SUBNET);

    private final List<Machine> machines = new ArrayList<>();
    private @Nullable TestNetwork network;

    @BeforeAll
    @Timeout(value = 2 * Shipped.LIMIT_MINUTES, unit = TimeUnit.MINUTES)
    void boot(@TempDir Path directory) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/systemd-nspawn")), "there is no systemd-nspawn here");
        Path files = DebianRoot.of("trixie");
        Path packages = Shipped.packages();
        network = TestNetwork.create(4);
        for (Node node : network.nodes()) {
            Path own = Files.createDirectory(directory.resolve(node.name()));
            machines.add(new Machine(node, files, packages, own, PackageFormat.DEB));
            machines.getLast().start();
        }
        machines.parallelStream().forEach(Machine::install);
    }

    @BeforeEach
    void reset() {
        machines.parallelStream().forEach(machine -> machine.run(RESET));
    }

    @AfterAll
    void switchOff() {
        machines.forEach(Machine::close);
        if (network != null) {
            network.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void isClosedAndHasNoWarning(WayToStart way) throws IOException {
        List<Machine> members = machines.subList(0, 3);
        Machine first = members.getFirst();

        way.start(members);
        String put = CURL + "-w %{http_code} -XPUT -d '" + DEFINITION + "'" + REST + "/v1/vips/app";
        awaitPrinted(first, way.administrator() + put, "}20");

        for (Machine member : members) {
            awaitPrinted(member, way.administrator() + CURL + REST + "/v1/vips", CREDENTIAL);
            awaitNoWarning(member, members.size());
            assertClosedToUsers(member);
        }
        assertThat(first.attempt("grep -rls " + CREDENTIAL + FILES).output())
                .as("root finds the credential")
                .isNotEmpty();
        assertClosedTo(machines.getLast(), first);
        assertThat(status(first).path("members")).hasSize(members.size());
    }

    /** Only a lack of CPU time is the fault of the machine that runs this test. */
    private static void awaitNoWarning(Machine member, int size) {
        await().atMost(Cluster.PATIENCE).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            JsonNode status = status(member);
            assertThat(status.path("members")).hasSize(size);
            assertThat(status.path("findings"))
                    .filteredOn(finding -> !finding.path("code").asText().equals(FindingCode.CPU_STARVED.name()))
                    .allMatch(finding -> finding.path("severity").asText().equals("INFO"));
        });
    }

    private static void assertClosedToUsers(Machine member) {
        assertThat(member.run(AS_NOBODY + CURL + "-w %{http_code} -XDELETE" + REST + "/v1/vips/app"))
                .endsWith("403");
        String pages = REST + "/v1/vips" + REST + "/v1/status" + REST + "/v1/health" + REST + "/metrics" + REST
                + "/v1/events?follow=false";
        assertThat(member.run(AS_NOBODY + CURL + pages))
                .contains("Authorization")
                .doesNotContain(CREDENTIAL);
        assertThat(member.attempt(AS_NOBODY + "grep -rls " + CREDENTIAL + FILES).output())
                .isEmpty();
        assertThat(member.attempt(
                                AS_NOBODY + "find" + FILES
                                        + " \\( -writable -o -readable -name '*secret*' -o -readable -name '*token*' \\) -print 2> /dev/null")
                        .output())
                .isEmpty();
        assertThat(member.run("journalctl --no-pager")).doesNotContain(CREDENTIAL);
    }

    private static void assertClosedTo(Machine stranger, Machine member) {
        String address = member.node().address();
        assertThat(stranger.attempt(CURL + "-w %{http_code} -XDELETE http://" + address + ":9900/v1/vips/app")
                        .output())
                .as("forbidden, or the port is closed")
                .containsPattern("\\}403|\\(7\\)");
        WayToStart.startWithFlags(stranger, "--join " + address);
        awaitPrinted(stranger, "journalctl --no-pager -u " + UNIT, "quorumvip members add");
        assertThat(stranger.attempt(CURL + REST + "/v1/vips").output()).doesNotContain(CREDENTIAL);
        assertThat(stranger.attempt("test -e /srv/quorumvip/secrets").succeeded())
                .as("the other machine has a secret")
                .isFalse();
    }

    private static JsonNode status(Machine member) throws IOException {
        return Json.mapper().readTree(member.run(CURL + REST + "/v1/status"));
    }
}
