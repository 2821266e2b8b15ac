package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The configuration of three machines with keepalived, imported: the virtual IPs go where keepalived would have them, and
 * its scripts are told the same.
 */
class KeepalivedIT extends ClusterFixture {
    private static final String SECOND = "10.77.0.51";

    /** An application runs where an interface of that name is: each node has its own, and files they share. */
    private static final String APPLICATION = "app0";

    private static final String CACHE = "cache0";

    @Override
    void startAgents() {
        List<String> machines = new ArrayList<>();
        begin(node(1), APPLICATION);
        for (Node node : nodes()) {
            begin(node, CACHE);
            machines.add(node + "=" + write(node));
        }
        Path imported = cluster.directory().resolve("imported");
        List<String> command = new ArrayList<>(List.of("import", "--output-dir", imported.toString()));
        command.addAll(machines);
        run(command.toArray(String[]::new));
        for (Node node : nodes()) {
            cluster.start(
                    node,
                    cluster.optionsAlone(node)
                            .foundedBy(nodes())
                            .with("--config", imported.resolve(node + ".yaml").toString())
                            .with(node.equals(node(3)) ? new String[] {"--allow-exec-checks"} : new String[0]));
        }
    }

    /** With {@code nopreempt} the first machine whose script succeeds has it for good: that is machine 1. */
    @Override
    void serve() {
        run("apply", "-f", cluster.directory().resolve("imported/vips.yaml").toString());
        awaitTrue(
                "both are held",
                () -> holder("vi-1").equals("n1") && holder("vi-2").equals("n3") && unable("vi-1") == 2);
        allBut(node(1)).forEach(node -> begin(node, APPLICATION));
        awaitTrue("each machine can have both", () -> unable("vi-1") == 0);
    }

    /** Machine 1 is the first choice for one address, machine 3 for the other. */
    private Path write(Node node) {
        Path notify = cluster.directory().resolve(node + ".notify");
        Path config = cluster.directory().resolve(node + ".conf");
        try {
            Files.writeString(notify, "#!/bin/sh\necho \"$*\" >> " + said(node) + "\n");
            assertThat(notify.toFile().setExecutable(true)).isTrue();
            Files.writeString(config, """
                    ! Configuration File for keepalived
                    global_defs {
                        router_id %1$s            # of this machine
                        enable_script_security
                    }
                    vrrp_script chk_app {
                        script "/usr/bin/test -e /sys/class/net/app0"
                        interval 0.5
                        timeout 10
                        fall 2
                        rise 2
                    }
                    vrrp_script chk_cache {
                        script "test -e /sys/class/net/cache0"
                        interval 0.5
                        timeout 10
                        weight -50
                    }
                    vrrp_instance VI_1 {
                        state BACKUP
                        nopreempt
                        interface eth0
                        virtual_router_id 51
                        priority %2$d
                        advert_int 1
                        authentication { auth_type PASS; auth_pass 1111; }
                        virtual_ipaddress { 10.77.0.50/24 dev eth0 label eth0:1 }
                        track_script {
                            chk_app
                        }
                        notify_master "%3$s master"
                        notify "%3$s"
                    }
                    vrrp_instance VI_2 {
                        interface eth0
                        virtual_router_id 52
                        priority %4$d
                        virtual_ipaddress
                        {
                            10.77.0.51/24
                        }
                        track_script { chk_cache }
                    }
                    """.formatted(node, 160 - 10 * node.number(), notify, 100 + 10 * node.number()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return config;
    }

    /** {@code nopreempt}: whoever has it keeps it. */
    @Test
    void leavesAMachineWhoseScriptFailsAndDoesNotComeBack() throws Exception {
        Node first = node(1);
        awaitTrue("n1 was told", () -> last(first).equals("INSTANCE vi-1 MASTER 150"));
        assertThat(said(first)).content().contains("INSTANCE vi-1 BACKUP", "master\nINSTANCE vi-1 MASTER 150\n");
        end(first, APPLICATION);
        assertThat(awaitMovedFrom(first)).isEqualTo(node(2));
        awaitTrue("n1 was told that it left", () -> last(first).equals("INSTANCE vi-1 FAULT 150"));
        awaitTrue("n2 was told", () -> last(node(2)).equals("INSTANCE vi-1 MASTER 140"));

        begin(first, APPLICATION);
        awaitTrue("n1 was told again", () -> last(first).equals("INSTANCE vi-1 BACKUP 150"));
        Thread.sleep(2_000);
        assertThat(holder()).isEqualTo(node(2));
        move("vi-1", first);
        awaitMovedFrom(node(2));
    }

    /** Machine 3 has 130 points, machine 2 has 120. */
    @Test
    void leavesAMachineWhoseWeightedScriptFailsAndComesBack() {
        end(node(3), CACHE);
        awaitTrue("n2 has it", () -> holder("vi-2").equals("n2"));
        assertThat(hasAddress(node(2), SECOND)).isTrue();
        begin(node(3), CACHE);
        awaitTrue("n3 has it again", () -> holder("vi-2").equals("n3"));
    }

    /** Machines 1 and 2 have what the import wrote; machine 3 was also started with {@code --allow-exec-checks}. */
    @Test
    void runsOnlyTheCommandsThatAMachinesOwnFileLists() throws IOException {
        Path ran = Files.createDirectories(cluster.directory().resolve("ran"));
        String command = "touch " + ran + "/$(cat /sys/class/net/eth0/address)";
        assertThat(rest(node(1))
                        .request("PUT", "/v1/vips/other", """
                        {"address": "10.77.0.52/24", "healthChecks": [
                          {"name": "unlisted", "exec": {"command": ["/bin/sh", "-c", "%s"]}, "timeout": "10s"}]}
                        """.formatted(command))
                        .status())
                .isEqualTo(202);
        try {
            awaitTrue("a machine has it", () -> !holder("other").isEmpty());
            for (Node node : allBut(node(3))) {
                awaitTrue(
                        node + " refuses the command",
                        () -> rest(node).get("/v1/health").json().toString().contains("FAILING")
                                && rest(node)
                                        .get("/v1/health")
                                        .json()
                                        .toString()
                                        .contains("to allowed-check-commands"));
            }
            assertThat(holder("other")).isEqualTo("n3");
            assertThat(ran.toFile().list()).containsExactly(node(3).mac().toString());

            assertThat(cluster.cli(node(3), "status").output())
                    .contains(
                            "allow-exec-checks lets anyone",
                            "allowed-check-commands: [",
                            "[\"/usr/bin/test\", \"\u2039hidden\u203a\"]");
            assertThat(rest(node(1)).status().path("warnings").toString()).doesNotContain("allow-exec-checks");
            assertThat(cluster.cli(node(3), "doctor", "--allow-exec-checks").output())
                    .containsPattern("WARN +configuration +allow-exec-checks .* allowed-check-commands: ");
        } finally {
            rest(node(1)).request("DELETE", "/v1/vips/other", "");
        }
    }

    private void run(String... arguments) {
        Programs.Outcome outcome = cluster.cli(node(1), arguments);
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
    }

    private static void begin(Node node, String application) {
        node.namespace().ip("link", "add", application, "type", "bridge");
    }

    private static void end(Node node, String application) {
        node.namespace().ip("link", "delete", application);
    }

    private String holder(String vip) {
        JsonNode shown = rest(node(1)).get("/v1/vips/" + vip).json();
        return shown.path("state").asText().equals("HELD")
                ? shown.at("/holder/name").asText()
                : "";
    }

    /** How many machines say that they cannot have it. */
    private int unable(String vip) {
        return rest(node(1)).get("/v1/vips/" + vip).json().path("unable").size();
    }

    private Path said(Node node) {
        return cluster.directory().resolve(node + ".said");
    }

    private String last(Node node) {
        try {
            return Files.readAllLines(said(node)).getLast();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
