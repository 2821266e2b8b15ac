package dev.quorumvip.cli.keepalived;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.storage.definition.DefinitionFiles;
import dev.quorumvip.api.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ImportCommandTest {
    private final Path directory;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    ImportCommandTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void failsIfItConvertsNothing() throws IOException {
        assertThat(run("a=" + file("a.conf", "global_defs {\n}\n"))).isEqualTo(1);
        assertThat(err.toString()).contains("error: there is no vrrp_instance with an address");
    }

    @Test
    void saysWhatTwoMachinesSay() throws IOException {
        String text = """
                ! Configuration File for keepalived
                @a $PRIORITY=101
                @b $PRIORITY=100
                vrrp_script chk_haproxy {
                    script "killall -0 haproxy"     # cheaper than pidof
                    interval 2
                    weight 2
                }
                vrrp_instance VI_1 {
                    state BACKUP
                    nopreempt
                    interface eth0
                    virtual_ipaddress { 192.0.2.5/24 dev eth0 label eth0:1 preferred_lft 0 }
                    track_script {
                        chk_haproxy
                    }
                    priority $PRIORITY
                    notify_master "/etc/keepalived/notify.sh master"
                    notify /etc/keepalived/all.sh
                }
                """;
        assertThat(run("a=" + file("a.conf", text), "b=" + file("b.conf", text)))
                .as(err.toString())
                .isZero();
        assertThat(out.toString().replaceAll("(?m)^#.*\\n", "")).isEqualTo("""
                vips:
                  vi-1:
                    addresses:
                    - 192.0.2.5/24
                    interface: eth0
                    nodes:
                    - a
                    - b
                    priorities:
                      a: 103
                      b: 102
                    preemption:
                      mode: never
                    healthChecks:
                    - name: chk-haproxy
                      exec:
                        command:
                        - /usr/bin/pgrep
                        - -x
                        - haproxy
                      interval: 2s
                      timeout: 2s
                      failures: 1
                      successes: 1
                      weight: -2
                ---
                allowed-check-commands:
                - - /usr/bin/pgrep
                  - -x
                  - haproxy
                hooks:
                  vi-1:
                    master:
                    - /etc/keepalived/notify.sh
                    - master
                    notify:
                    - /etc/keepalived/all.sh
                ---
                allowed-check-commands:
                - - /usr/bin/pgrep
                  - -x
                  - haproxy
                hooks:
                  vi-1:
                    master:
                    - /etc/keepalived/notify.sh
                    - master
                    notify:
                    - /etc/keepalived/all.sh
                """);
    }

    /** Whatever it says about a file, agents and 'quorumvip apply' take it. */
    @Test
    void writesFilesThatAreAccepted() throws Exception {
        Path included = Files.createDirectories(directory.resolve("conf.d"));
        Files.writeString(included.resolve("1.conf"), """
                vrrp_instance WAN
                {
                    interface eth0
                    virtual_ipaddress {
                        198.51.100.5/24
                    }
                    virtual_routes {
                        default via 198.51.100.1
                    }
                }
                """);
        Path config = file("router.conf", """
                include conf.d/*.conf
                vrrp_sync_group ROUTER {
                    group { WAN LAN }
                    sync_group_tracking_weight
                    notify_backup "/bin/sh -c 'ip route del default'" root
                }
                vrrp_instance LAN {
                    state MASTER
                    preempt_delay 30
                    priority 100
                    interface eth1
                    track_interface { eth1 eth2 weight -20 }
                    virtual_ipaddress {
                        192.0.2.5
                        2001:db8::5/64
                    }
                }
                """);
        Path made = directory.resolve("made");
        assertThat(run("r1=" + config, "--output-dir", made.toString()))
                .as(err.toString())
                .isZero();
        Map<String, Object> vips = Map.copyOf(DefinitionFiles.read(made.resolve("vips.yaml")));
        assertThat(vips).containsOnlyKeys("router");
        assertThat(DefinitionFiles.complete(Objects.requireNonNull(vips.get("router"))))
                .satisfies(router -> {
                    assertThat(router.addresses()).containsExactly("198.51.100.5/24", "192.0.2.5/32", "2001:db8::5/64");
                    assertThat(router.addressInterfaces())
                            .isEqualTo(Map.of("198.51.100.5", "eth0", "192.0.2.5", "eth1", "2001:db8::5", "eth1"));
                    assertThat(router.gateway()).isEqualTo("198.51.100.1");
                    assertThat(router.healthChecks())
                            .hasSize(1)
                            .first()
                            .asString()
                            .contains("interface-eth2", "-20");
                });
        assertThat(new AgentConfigLoader(Map.of(), () -> "r1")
                        .inspect(new ConfigFlags(
                                Map.of(), Optional.of(made.resolve("r1.yaml").toString())))
                        .problems())
                .isEmpty();
    }

    @Test
    void namesWithItsLineWhatHasNoCounterpart() throws IOException {
        Path config = file("k.conf", """
                global_defs { router_id a; smtp_server 127.0.0.1 }
                vrrp_instance web {
                    state MASTER
                    nopreempt
                    interface eth0
                    virtual_router_id 51
                    priorty 120
                    unicast_peer { 192.0.2.12 }
                    virtual_ipaddress { 192.0.2.5/24 }
                    track_script { chk }
                    virtual_routes { 10.0.0.0/8 via 192.0.2.1 }
                }
                virtual_server 192.0.2.5 80 {
                    real_server 192.0.2.21 80 {
                    }
                }
                """);
        assertThat(run("a=" + config)).isZero();
        assertThat(out.toString()
                        .lines()
                        .filter(line -> line.startsWith("# "))
                        .map(line -> line.replace(config.toString(), "k")))
                .anySatisfy(line -> assertThat(line).startsWith("# a cluster needs three machines"))
                .anySatisfy(
                        line -> assertThat(line).startsWith("# k line 4: nopreempt: keepalived ignores this setting"))
                .anySatisfy(line -> assertThat(line).startsWith("# k line 7: priorty: this keyword is unknown"))
                .anySatisfy(line -> assertThat(line).startsWith("# k line 10: chk: there is no vrrp_script 'chk'"))
                .anySatisfy(line -> assertThat(line).startsWith("# k line 11: 10.0.0.0/8: not imported"))
                .anySatisfy(line ->
                        assertThat(line).startsWith("# k line 13: virtual_server: quorum-vip does no load balancing"))
                .contains(
                        "#     left out: priorty 120",
                        "#   k line 1: router_id a",
                        "#   k line 6: virtual_router_id 51",
                        "#   k line 8: unicast_peer { 192.0.2.12 }");
    }

    @Test
    void refusesWhatIsNoConfiguration() throws IOException {
        assertThat(run("a=" + file("open.conf", "vrrp_instance a {\n"))).isEqualTo(1);
        assertThat(err.toString()).contains("open.conf line 1: the block of 'vrrp_instance' has no '}'");
        assertThat(run("a=" + file("closed.conf", "}\n"))).isEqualTo(1);
        assertThat(err.toString()).contains("closed.conf line 1: there is an unmatched '}'");
        assertThat(run("a=" + directory.resolve("none.conf"))).isEqualTo(1);
        assertThat(run("a=x.conf", "a=y.conf")).isEqualTo(2);
        assertThat(err.toString()).contains("two files are given for node 'a'. Write each file as NAME=FILE");
    }

    @Test
    void describesDifferencesBetweenMachinesInWords() throws IOException {
        Path a = instance("a.conf", "", "priority 150;preempt_delay 30;virtual_routes {;default via 192.0.2.1;}");
        Path b = instance(
                "b.conf", "", "nopreempt;virtual_routes {;default via 192.0.2.2;};virtual_ipaddress {;192.0.2.6/24;}");
        assertThat(run("a=" + a, "b=" + b)).as(err.toString()).isZero();
        assertThat(out.toString())
                .contains("instance 'web' has preemption mode 'never', but virtual IP 'web' is imported with "
                        + "preemption mode 'delayed' and delay '30s' for all nodes")
                .contains("has gateway '192.0.2.2', but virtual IP 'web' is imported with gateway '192.0.2.1'")
                .contains("Node 'b' has 192.0.2.5/24 and 192.0.2.6/24, but the import uses 192.0.2.5/24 for all nodes")
                .contains("not converted to a health check (on node 'a')");
    }

    @Test
    void saysWhyAnAddressOrATrackedFileIsNotImported() throws IOException {
        Path config = file("a.conf", """
                track_file heavy { file /run/heavy }
                track_file empty { weight 0 }
                vrrp_instance web {
                    interface eth0
                    virtual_ipaddress { 192.0.2.5/24 192.0.2.0/24 }
                    track_file {
                        heavy
                        empty
                    }
                }
                """);
        assertThat(run("a=" + config)).as(err.toString()).isZero();
        assertThat(out.toString())
                .contains("track_file 'heavy' is not imported, because its weight is not 0")
                .contains("track_file 'empty' is not imported, because it names no file");
        assertThat(err.toString()).contains("address '192.0.2.0/24' is not imported: it is the network address");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '→',
            quoteCharacter = '^',
            value = {
                "/etc/check.sh --fast        → /etc/check.sh,--fast",
                "/etc/check.sh 'a b' \"c d\" → /etc/check.sh,a b,c d",
                "pidof haproxy               → /usr/bin/env,pidof,haproxy",
                "killall -0 haproxy          → /usr/bin/pgrep,-x,haproxy",
                "/usr/bin/killall -0 long-process-name → /usr/bin/pgrep,-x,long-process-na",
                "/bin/curl http://a/b?c&d    → /bin/curl,http://a/b?c&d",
                "/bin/test ! -f /etc/down    → /bin/test,!,-f,/etc/down",
                "/bin/sh -c 'a | b'          → /bin/sh,-c,a | b",
                "/bin/a >/dev/null 2>&1      → /bin/sh,-c,/bin/a >/dev/null 2>&1",
                "[ ! -f /etc/down ]          → /bin/sh,-c,[ ! -f /etc/down ]",
                "[[ -f /etc/down ]] && exit 1 || exit 0 → /bin/bash,-c,[[ -f /etc/down ]] && exit 1 || exit 0",
                "</dev/tcp/127.0.0.1/80      → /bin/bash,-c,</dev/tcp/127.0.0.1/80",
            })
    void splitsCommandsAsKeepalivedOrAShellWould(String text, String words) {
        assertThat(CommandText.split(text)).isEqualTo(List.of(words.split(",", -1)));
    }

    /** The fields of the script, then those of the instance; a semicolon stands for a line end. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            interval 1;timeout 10    | track_script {;chk;}                   | /healthChecks/0/timeout        | "10s"
            interval 1;timeout 10    | track_script {;chk;}                   | /healthChecks/0/interval       | "1s"
            interval 2;interval 010  | track_script {;chk;}                   | /healthChecks/0/timeout        | "10s"
            weight 0 reverse;fall 3  | track_script {;chk;}                   | /healthChecks/0/successes      | 3
            timeout 1                | track_script {;chk weight 0 reverse;}  | /healthChecks/0/exec/command   | ["/bin/sh","-c","! \\"$@\\"","not","/usr/bin/timeout","-k","1","1","/bin/chk"]
            weight 5 reverse         | track_script {;chk weight 5 noreverse;}| /healthChecks/0/exec/command   | ["/bin/chk"]
            weight -20 reverse       | track_script {;chk;}                   | /priorities/a                  | 120
            weight 20 reverse        | track_script {;chk;}                   | /priorities/a                  | 100
            weight 2                 | priority 255;track_script {;chk;}      | /priorities/a                  | 255
            weight 2                 | priority 255;track_script {;chk;}      | /healthChecks                  | []
            rise 1                   | state MASTER                           | /priorities/a                  | 255
            rise 1                   | priority 50;priority 010               | /priorities/a                  | 10
            rise 1                   | nopreempt;preempt                      | /preemption/mode               | "always"
            rise 1                   | state MASTER;priority 9;strict_mode;nopreempt | /preemption/mode        | "never"
            rise 1                   | garp_master_refresh 60                 | /announcement/refresh          | "1m"
            rise 1                   | virtual_ipaddress {;192.0.2.6/255.255.255.0;} | /addresses              | ["192.0.2.5/24","192.0.2.6/24"]
            rise 1                   | virtual_ipaddress {;~SEQ(N, 11, 35) 192.0.2.$N;} | /addresses/25        | "192.0.2.35/32"
            rise 1                   | virtual_routes {;default via 192.0.2.1;::/0 via fe80::1;} | /gateway    | "192.0.2.1,fe80::1"
            rise 1                   | @b priority 7;  @a priority 8          | /priorities/a                  | 8
            """)
    void keepsTheMeaning(String script, String instance, String field, String value) throws IOException {
        assertThat(imported("a=" + instance("a.conf", script, instance)).at(field))
                .hasToString(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            process haproxy                               | /process      | {"name":"haproxy"}
            process haproxy                               | /interval     | "100ms"
            process haproxy                               | /failures     | 1
            process haproxy;weight -20                    | /weight       | -20
            process haproxy;terminate_delay 0.5           | /failures     | 6
            process haproxy;terminate_delay 5;delay 1     | /failures     | 11
            process haproxy;fork_delay 2                  | /successes    | 21
            process haproxy;delay 99                      | /interval     | "1s"
            process haproxy;weight 0 reverse              | /exec/command | ["/bin/sh","-c","! \\"$@\\"","not","/usr/bin/pgrep","-x","haproxy"]
            """)
    void translatesTrackProcess(String process, String field, String value) throws IOException {
        String text =
                "vrrp_track_process p {;%s;};vrrp_instance web {;interface eth0;virtual_ipaddress {;192.0.2.5/24;};track_process {;p;};};";
        JsonNode check = imported("a=" + file("a.conf", text.formatted(process).replace(';', '\n')))
                .at("/healthChecks/0");
        assertThat(check.at(field)).hasToString(value);
        assertThat(Files.exists(directory.resolve("made/a.yaml")))
                .as("a command to allow")
                .isEqualTo(check.has("exec"));
    }

    @Test
    void limitsAVirtualIpAndItsChecksToTheMachinesThatHadThem() throws IOException {
        JsonNode vip = imported(
                "a=" + instance("a.conf", "weight 20", "priority 255;track_script {;chk;}"),
                "B=" + instance("b.conf", "weight 20", "priority 250;track_script {;chk;}"),
                "c=" + file("c.conf", "global_defs {\n}\n"));
        assertThat(vip.path("nodes")).hasToString("[\"a\",\"b\"]");
        assertThat(vip.path("priorities")).hasToString("{\"a\":271,\"b\":270}");
        assertThat(vip.at("/healthChecks/0/nodes")).hasToString("[\"b\"]");
        assertThat(directory.resolve("made/a.yaml")).doesNotExist();
        assertThat(directory.resolve("made/b.yaml"))
                .content()
                .contains("allowed-check-commands")
                .doesNotContain("allow-exec");
    }

    @Test
    void namesWhatItLeavesOutAndWarnsOfHiddenScripts() throws IOException {
        Path config = Files.writeString(directory.resolve("a.conf"), """
                # J\u00fcrgen's
                include conf.d/*.conf
                vrrp_script chk {
                    script "/root/check.sh"
                }
                vrrp_instance web {
                    interface eth0
                    authentication {
                        auth_pass s3cret
                    }
                    virtual_ipaddress {
                        192.0.2.5/24 brd 192.0.2.255 dev eth0 scope link label eth0:1
                    }
                    track_script {
                        chk
                    }
                }
                """, StandardCharsets.ISO_8859_1);
        assertThat(run("a=" + config)).as(err.toString()).isZero();
        assertThat(out.toString())
                .contains("line 2: include: no file on this machine matches conf.d/*.conf")
                .contains("left out: brd 192.0.2.255 scope link label eth0:1")
                .doesNotContain("s3cret");
        assertThat(err.toString()).startsWith("warning: ").contains("line 4: script: /root/check.sh is hidden");
    }

    @Test
    void takesOneLinkLocalAddressOnTwoInterfaces() throws IOException {
        Path config =
                file("a.conf", "~SEQ(N, 2) vrrp_instance v$N { interface eth$N ; virtual_ipaddress { fe80::1/64 } }\n");
        assertThat(run("a=" + config)).as(err.toString()).isZero();
        assertThat(out.toString()).containsSubsequence("v1:", "fe80::1/64", "eth1", "v2:", "fe80::1/64", "eth2");
    }

    @Test
    void failsIfApplyWouldRefuseTheResult() throws IOException {
        assertThat(run("a=" + instance("a.conf", "", "virtual_ipaddress {;~SEQ(N, 11, 74) 192.0.2.$N;}")))
                .isEqualTo(1);
        assertThat(err.toString())
                .contains("error: vips.yaml: vips.web.addresses: 'addresses' has 65 entries; the maximum is 64");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '→',
            value = {
                "pkill -0 haproxy                  → /usr/bin/pgrep,haproxy",
                "/usr/bin/pkill -x --signal 0 nginx → /usr/bin/pgrep,-x,nginx",
                "pkill -0 -f bin/haproxy           → /usr/bin/pgrep,-f,bin/haproxy",
                "killall --signal 0 -q haproxy     → /usr/bin/pgrep,-x,haproxy",
                "/bin/kill -0 1234                 → /usr/bin/test,-d,/proc/1234"
            })
    void convertsTestsWithSignalZero(String script, String command) throws IOException {
        assertThat(CommandText.split(script)).containsExactly(command.split(",", -1));
        assertThat(warningsOf(script)).doesNotContain("root");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/bin/sh -c 'kill -0 `cat /run/haproxy.pid`'",
                "kill -0 $(cat /run/haproxy.pid)",
                "killall -0 haproxy || exit 1",
                "/usr/bin/timeout 2 /usr/bin/pkill -0 -u www nginx",
                "sudo -u postgres psql -c select",
                "/bin/systemctl --quiet restart haproxy",
                "/etc/init.d/haproxy reload",
                "service nginx start",
                "docker inspect web",
                "ss -l -tnp | grep haproxy",
                "/usr/sbin/nginx -t"
            })
    void saysOnTheTerminalThatALineNeedsRoot(String script) throws IOException {
        assertThat(warningsOf(script)).containsPattern("warning: .*line 2: script: .*which needs root");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "systemctl is-active --quiet docker",
                "pgrep -x docker",
                "ss -ltn",
                "/usr/bin/curl -sf http://localhost/kill",
                "/opt/docker/check-mount.sh",
                "ip link show eth0"
            })
    void doesNotWarnOfCommandsThatWorkWithoutRoot(String script) throws IOException {
        assertThat(warningsOf(script)).doesNotContain("needs root");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            /usr/bin/systemctl start dnsmasq                   | systemctl stop dnsmasq.service | dnsmasq.service
            /etc/init.d/dnsmasq restart                        | service dnsmasq stop           | dnsmasq.service
            /bin/sh -c 'systemctl start a && systemctl start b' | systemctl stop b a             | a.service b.service
            SCRIPT                                             | systemctl stop dnsmasq         | dnsmasq.service
            systemctl restart haproxy                          | /bin/true                      |
            /bin/sh -c 'systemctl start a; touch /run/b'       | systemctl stop a               |
            """)
    void aNotifyMasterThatOnlyStartsUnitsBecomesAService(String master, String backup, @Nullable String units)
            throws IOException {
        Path script = file("start", "#!/bin/sh\n# DHCP\nsystemctl start dnsmasq\nexit 0\n");
        Path config = file("a.conf", """
                vrrp_instance VI_1 {
                    interface eth0
                    virtual_ipaddress { 192.0.2.5/24 }
                    notify_master "%s"
                    notify_backup "%s"
                }
                """.formatted(master.replace("SCRIPT", script.toString()), backup));

        assertThat(run("a=" + config)).as(err.toString()).isZero();

        if (units == null) {
            assertThat(out.toString()).contains("\nhooks:").doesNotContain("\nservices:");
        } else {
            assertThat(out.toString())
                    .contains("services:\n  vi-1:\n    units:\n    - " + units.replace(" ", "\n    - ") + "\n")
                    .doesNotContain("\nhooks:");
            assertThat(err.toString()).doesNotContain("needs root");
        }
    }

    @Test
    void looksIntoAScriptOnThisMachine() throws IOException {
        Path harmless = file("harmless", "#!/bin/bash\n# killall -0 needs root\npgrep haproxy\n");
        assertThat(warningsOf(harmless.toString())).doesNotContain("needs root");

        Path script = file("check", "#!/bin/bash\nif ! killall -0 haproxy; then\n  exit 1\nfi\n");
        assertThat(warningsOf(script + " now")).contains(script + " runs 'killall', which needs root");
    }

    @Test
    void saysOnTheTerminalThatAPairNeedsAThirdMachine() throws IOException {
        Path config = instance("a.conf", "", "");
        assertThat(run("a=" + config, "b=" + config, "c=" + config)).isZero();
        assertThat(err.toString()).isEmpty();

        assertThat(run("--output-dir=" + directory.resolve("made"), "a=" + config, "b=" + config))
                .isZero();
        assertThat(err.toString()).contains("warning: a cluster needs three machines", "--witness");
    }

    private String warningsOf(String script) throws IOException {
        Path config = file("a.conf", """
                vrrp_script chk {
                    script "%s"
                }
                vrrp_instance web {
                    interface eth0
                    virtual_ipaddress { 192.0.2.5/24 }
                    track_script { chk }
                }
                """.formatted(script));
        assertThat(run("a=" + config)).as(err.toString()).isZero();
        return err.toString();
    }

    private Path instance(String name, String script, String instance) throws IOException {
        String text =
                "vrrp_script chk {;script /bin/chk;%s;};vrrp_instance web {;interface eth0;virtual_ipaddress {;192.0.2.5/24;};%s;};";
        return file(name, text.formatted(script, instance).replace(';', '\n'));
    }

    private JsonNode imported(String... machines) throws IOException {
        Path made = directory.resolve("made");
        assertThat(run(Stream.concat(Stream.of("--output-dir=" + made), Stream.of(machines))
                        .toArray(String[]::new)))
                .as(err.toString())
                .isZero();
        return Json.tree(DefinitionFiles.complete(DefinitionFiles.readOne(made.resolve("vips.yaml"))));
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private int run(String... arguments) {
        return new CommandLine(new ImportCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }
}
