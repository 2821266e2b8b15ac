package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who may use the REST API of an agent without TLS. */
class RestAccessIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int ROOT = 0;
    private static final int NOBODY = 65_534;
    private static final String LOCAL = "http://127.0.0.1:9900";
    private static final String SECRET = "0123456789";
    private static final String OUTPUT = "cannot access";
    private static final String DEFINITION = """
            {"address": "10.77.0.50/24", "healthChecks": [
              {"name": "a", "http": {"port": 1, "path": "/ready?token=%1$s", "headers": {"Authorization": "Bearer %1$s"}}},
              {"name": "b", "exec": {"command": ["/bin/false", "--password=%1$s"]}}]}""".formatted(SECRET);
    private static final String REPEATS_ITS_ARGUMENT = """
            {"address": "10.77.0.51/24", "healthChecks": [{"name": "c", "exec": {"command": ["/bin/ls", "password=%s"]}}]}""".formatted(SECRET);

    @Test
    void onlyAdministratorsChangeTheClusterAndReadCredentials() throws Exception {
        try (TestNetwork network = TestNetwork.create(2);
                Cluster cluster = Cluster.withLongLease(network, "RestAccessIT")) {
            Node guarded = network.nodes().getFirst();
            Node open = network.nodes().getLast();
            Path config = Files.writeString(
                    cluster.directory().resolve("quorumvip.yaml"),
                    "allowed-check-commands: [/bin/ls password=" + SECRET + "]\n");
            cluster.start(
                    guarded,
                    cluster.optionsAlone(guarded)
                            .foundedBy(List.of(guarded))
                            .servingOn(":9900")
                            .with("--config", config.toString()));
            cluster.start(
                    open, cluster.optionsAlone(open).foundedBy(List.of(open)).with("--http-access", "anyone"));
            assertThat(cluster.awaitReady(network.nodes(), LIMIT))
                    .as(cluster::condition)
                    .isTrue();
            NetworkNamespace machine = guarded.namespace();
            String web = LOCAL + "/v1/vips/web";

            assertThat(firstChange(cluster, machine, ROOT, "-XPUT", "-d", DEFINITION, web))
                    .endsWith("202");
            assertThat(curl(machine, NOBODY, "-XDELETE", web))
                    .contains("uid 65534", "sudo")
                    .endsWith("403");
            assertThat(curl(machine, NOBODY, "-XPUT", "-d", "{}", LOCAL + "/vip"))
                    .endsWith("403");
            assertThat(curl(machine, NOBODY, "-XPOST", LOCAL + "/v1/members/" + guarded.name() + "/drain"))
                    .endsWith("403");
            assertThat(curl(network.client(), ROOT, "-XDELETE", "http://" + guarded.address() + ":9900/v1/vips/web"))
                    .as("root of another machine")
                    .contains("another machine", "http-access: anyone")
                    .endsWith("403");
            assertThat(curl(machine, ROOT, "-XDELETE", "-HOrigin: http://foreign.test", "-HHost: foreign.test", web))
                    .endsWith("403");

            for (String path : List.of("/v1/vips/web", "/v1/vips", "/v1/status")) {
                assertThat(Cluster.await(
                                LIMIT, () -> curl(machine, ROOT, LOCAL + path).contains(SECRET)))
                        .as(path)
                        .isTrue();
                assertThat(curl(machine, NOBODY, LOCAL + path))
                        .contains("Authorization", "/ready?", "/bin/false")
                        .doesNotContain(SECRET)
                        .endsWith("200");
            }
            assertThat(curl(machine, ROOT, "-HHost: foreign.test", web)).doesNotContain(SECRET);
            assertThat(curl(machine, ROOT, "-XPUT", "-d", REPEATS_ITS_ARGUMENT, LOCAL + "/v1/vips/app"))
                    .endsWith("202");
            for (String path : List.of("/v1/health", "/v1/status")) {
                cluster.awaitTrue(
                        "root sees the program's output in " + path,
                        () -> curl(machine, ROOT, LOCAL + path).contains(OUTPUT));
                assertThat(curl(machine, NOBODY, LOCAL + path)).doesNotContain(OUTPUT);
            }
            cluster.awaitTrue(
                    "the command is refused",
                    () -> curl(machine, ROOT, LOCAL + "/v1/status").contains("not allowed"));
            assertThat(curl(
                            machine,
                            NOBODY,
                            LOCAL + "/v1/health",
                            LOCAL + "/v1/events?follow=false",
                            LOCAL + "/metrics"))
                    .doesNotContain(SECRET);
            assertThat(cluster.agent(guarded).output()).doesNotContain(SECRET);
            assertThat(curl(
                            machine,
                            ROOT,
                            "-XPUT",
                            "-d",
                            DEFINITION.replace("--password=" + SECRET, "\\u2039hidden\\u203a"),
                            web))
                    .as("a definition that was read without rights")
                    .contains("has hidden arguments")
                    .endsWith("400");

            String asNobody = "setpriv --reuid=65534 --regid=65534 --clear-groups ";
            String put = "unshare --user --map-root-user curl -q -s --noproxy * -XPOST " + LOCAL
                    + "/v1/rebalance -w%{http_code}";
            assertThat(machine.attempt(List.of(put.split(" ")), LIMIT).output())
                    .as("root in a user namespace")
                    .endsWith("202");
            assertThat(machine.attempt(List.of((asNobody + put).split(" ")), LIMIT)
                            .output())
                    .as("another user as root of a user namespace")
                    .contains("uid 65534")
                    .endsWith("403");
            try (Container container = Container.on(guarded, network)) {
                assertThat(curl(
                                container.namespace(),
                                ROOT,
                                "-XDELETE",
                                "http://" + guarded.address() + ":9900/v1/vips/web"))
                        .as("root of a container with its own network")
                        .contains("another machine or container")
                        .endsWith("403");
            }

            for (String nat : List.of("masquerade", "masquerade fully-random")) {
                Programs.run(machine.inside(List.of(
                        "nft",
                        "add table inet gateway; add chain inet gateway out { type nat hook postrouting priority 100; };"
                                + " flush chain inet gateway out; add rule inet gateway out tcp dport 9900 " + nat)));
                for (String url : List.of(web, "http://[::1]:9900/v1/vips/web")) {
                    assertThat(curl(machine, ROOT, "-XPUT", "-d", DEFINITION, url))
                            .as(nat)
                            .matches("(?s).*20[02]");
                    assertThat(curl(machine, NOBODY, "-XDELETE", url))
                            .as(nat)
                            .contains("uid 65534")
                            .endsWith("403");
                }
            }
            assertThat(curl(machine, ROOT, "-XDELETE", "-HHost: proxy.test", web))
                    .as("a proxy")
                    .endsWith("202");
            assertLogged(cluster, guarded, "uid 0");
            assertThat(curl(machine, ROOT, LOCAL + "/v1/status")).doesNotContain("http-access");

            assertThat(firstChange(cluster, open.namespace(), NOBODY, "-XPOST", LOCAL + "/v1/rebalance"))
                    .endsWith("202");
            assertLogged(cluster, open, "uid 65534");
            assertThat(cluster.cli(open, "status").output()).contains("http-access: admins");
        }
    }

    private static void assertLogged(Cluster cluster, Node node, String who) {
        assertThat(Cluster.await(
                        LIMIT,
                        () -> cluster.agent(node)
                                .output()
                                .lines()
                                .anyMatch(line -> line.contains("change requested") && line.contains(who))))
                .as(cluster::condition)
                .isTrue();
    }

    /** A cold agent may take too long and answer 503, which neither admits nor refuses the caller. */
    private static String firstChange(Cluster cluster, NetworkNamespace machine, int uid, String... arguments) {
        List<String> replies = new ArrayList<>();
        cluster.awaitTrue("the agent answers in time", () -> {
            replies.add(curl(machine, uid, arguments));
            return !replies.getLast().endsWith("503");
        });
        return replies.getLast();
    }

    /** The response's body, followed by its status. */
    private static String curl(NetworkNamespace machine, int uid, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "setpriv",
                "--reuid=" + uid,
                "--regid=" + uid,
                "--clear-groups",
                "curl",
                "-q",
                "-s",
                "--noproxy",
                "*",
                "-w",
                "%{http_code}"));
        command.addAll(List.of(arguments));
        return machine.attempt(command, LIMIT).output();
    }
}
