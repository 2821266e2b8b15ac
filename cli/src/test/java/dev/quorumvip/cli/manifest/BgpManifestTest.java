package dev.quorumvip.cli.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.cli.Execution;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code RoutedIT} runs the real daemons with these configurations. */
class BgpManifestTest {
    private static final String PLAIN = " --local-as 65001 --peer 192.0.2.1 --peer-as 65000";

    @Test
    void leavesOutWhatWasNotAskedFor() {
        assertThat(printed("bird" + PLAIN))
                .contains("local as 65001;", "neighbor 192.0.2.1 as 65000;", "bgp_med = krt_metric;")
                .doesNotContain("bfd", "password", "multihop", "router id", "${");
        assertThat(printed("frr" + PLAIN))
                .contains("router bgp 65001", "neighbor 192.0.2.1 remote-as 65000")
                .doesNotContain("bfd", "password", "multihop", "router-id", "${");
    }

    @Test
    void eachPeerHasItsAsAndItsFamily() {
        String options = " --local-as 4200000001 --peer 192.0.2.1,2001:DB8::1 --peer-as 65000,4200000001 --multihop"
                + " --router-id 192.0.2.11";
        assertThat(printed("bird" + options))
                .containsSubsequence(
                        "router id 192.0.2.11;",
                        "neighbor 192.0.2.1 as 65000;",
                        "multihop;",
                        "ipv4 {",
                        "neighbor 2001:db8::1 as 4200000001;",
                        "ipv6 {");
        assertThat(printed("frr" + options))
                .contains("neighbor 192.0.2.1 ebgp-multihop", "neighbor 2001:db8::1 remote-as 4200000001")
                .doesNotContain("2001:db8::1 ebgp-multihop");
    }

    @Test
    void hasTheTimersAndPorts() {
        String options = PLAIN + " --hold-time 9s --keepalive-time 3s --peer-port 1790 --local-port 1791";
        assertThat(printed("bird" + options))
                .contains("hold time 9;", "keepalive time 3;", "neighbor port 1790;", "local port 1791;");
        Execution frr = run("frr" + options);
        assertThat(frr.out()).contains("timers bgp 3 9", "neighbor 192.0.2.1 port 1790", "'-p 1791'");
        assertThat(frr.err()).contains("add 1790 to the agent's setting bgp-ports");
    }

    @Test
    void additionsToFrrKeepWhatItRedistributes(@TempDir Path directory) throws Exception {
        String existing = """
                router bgp 65001
                 address-family ipv4 unicast
                  redistribute connected route-map OWN
                  neighbor 192.0.2.1 route-map OUT out
                  neighbor 192.0.2.2 prefix-list FEW out
                 exit-address-family
                 address-family ipv6 unicast
                  redistribute kernel
                 exit-address-family
                router bgp 65002 vrf red
                 address-family ipv4 unicast
                  redistribute kernel route-map RED
                router ospf
                 redistribute connected route-map OSPF
                route-map OUT deny 5
                """;
        Path file = Files.writeString(directory.resolve("frr.conf"), existing);

        Execution run = run("frr --existing " + file);

        assertThat(run.out())
                .contains(
                        "route-map OUT permit 4\n match tag",
                        "route-map QUORUMVIP-ipv4-connected permit 20\n call OWN\n",
                        "route-map QUORUMVIP-ipv4-kernel deny 20\nexit",
                        "route-map QUORUMVIP-ipv6-kernel permit 20\nexit")
                .doesNotContain("RED", "OSPF", "65002", "neighbor", "\nno ");
        assertThat(run.err()).contains("'neighbor 192.0.2.2 prefix-list FEW out' must permit the virtual IPs");

        Files.writeString(file, existing + run.out());
        assertThat(printed("frr --existing " + file)).as("a second time").isEmpty();

        Files.writeString(file, existing.replace("deny 5", "deny 1").replace("route-map OWN", "metric 7"));
        assertThat(run("frr --existing " + file).err())
                .contains("has no room before its entry 1", "overwrites the metric");
    }

    @Test
    void aFileWithAPasswordIsNotForAllUsers(@TempDir Path directory) throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "s3cret\n");
        Path config = directory.resolve("bird.conf");
        String command = "bird" + PLAIN + " --password-file " + password + " --output " + config;

        assertThat(printed(command)).isEmpty();
        assertThat(config).content().contains("password \"s3cret\";");
        assertThat(Files.getPosixFilePermissions(config)).doesNotContain(PosixFilePermission.OTHERS_READ);

        Files.writeString(password, "two \"words");
        assertThat(run(command).err()).contains("--password-file: ").doesNotContain("words");
        assertThat(config).content().contains("s3cret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --peer 192.0.2.1 --peer-as 1                               | --local-as: is required
            --local-as 1 --peer-as 1                                   | --peer: is required
            --local-as 1 --peer 192.0.2.1                              | --peer-as: is required
            --local-as 0 --peer 192.0.2.1 --peer-as 1                  | --local-as: '0' is not an AS number
            --local-as 1 --peer 192.0.2.1 --peer-as 4294967295         | --peer-as: '4294967295' is not an AS number
            --local-as 1 --peer 192.0.2.1 --peer-as 1,2                | --peer-as: has 2 numbers
            --local-as 1 --peer router --peer-as 1                     | --peer: 'router' is not an IP address
            --local-as 1 --peer 192.0.2.1,192.0.2.1 --peer-as 1        | --peer: 192.0.2.1 is given twice
            --local-as 1 --peer fe80::1 --peer-as 1                    | --peer: fe80::1 is link-local
            --local-as 1 --peer 0.0.0.0 --peer-as 1                    | --peer: 0.0.0.0 is not the address
            --local-as 1 --peer 192.0.2.1 --peer-as 1 --router-id ::1  | --router-id: must be an IPv4 address
            --local-as 1 --peer 192.0.2.1 --peer-as 1 --bfd --multihop | --bfd: cannot be combined with --multihop
            --local-as 1 --peer 192.0.2.1%eth1 --peer-as 1             | --peer: '192.0.2.1%eth1' names an interface
            --local-as 1 --peer fe80::1% --peer-as 1                   | --peer: 'fe80::1%' has an invalid interface name
            --local-as 1 --peer fe80::1%a,fe80::1%b --peer-as 1        | --peer: FRR cannot have one address on two
            --local-as 1 --peer fe80::%eth1 --peer-as 1 --multihop     | --multihop: cannot be combined with the link-local
            --local-as 1 --peer 192.0.2.1 --peer-as 1 --hold-time 2s   | --hold-time: '2s' is not a whole number of seconds
            --local-as 1 --peer 192.0.2.1 --peer-as 1 --keepalive-time 31s | --keepalive-time: must be at most a third
            --local-as 1 --peer 192.0.2.1 --peer-as 1 --peer-port 0    | --peer-port: port 0 is not from 1 to 65535
            --existing /nowhere/frr.conf                               | --existing: /nowhere/frr.conf cannot be read
            --existing /dev/null                                       | --existing: has no 'router bgp'
            --existing /dev/null --bfd                                 | --bfd: applies only to a complete configuration
            """)
    void namesTheOptionThatIsWrong(String options, String problem) {
        Execution run = run("frr " + options);
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains(problem);
        assertThat(run.out()).isEmpty();
    }

    @Test
    void theControlPlanesVipCanBeRouted() {
        String options = " --interface eth0 --peers 192.0.2.11 --vip 203.0.113.5 --advertise ";
        for (String kind : new String[] {"daemonset", "static-pod --node-ip 192.0.2.11"}) {
            assertThat(printed(kind + options + "route --bgp-peers 192.0.2.1 --bgp-ports 1790"))
                    .containsPattern("advertise: \"?route")
                    .contains("bgp-peers:", "bgp-ports:");
        }
        assertThat(run("daemonset" + options + "bgp --bgp-peers router").err())
                .contains("--advertise: 'bgp' is neither", "--bgp-peers: 'router' is not an IP address");
        assertThat(run("daemonset --interface eth0 --peers 192.0.2.11 --vip fe80::5/64 --advertise route")
                        .err())
                .contains("--advertise: a link-local address cannot be routed");
    }

    private static String printed(String command) {
        Execution run = run(command);
        run.succeeded();
        return run.out();
    }

    private static Execution run(String command) {
        return Execution.of(("manifest " + command).split(" +"));
    }
}
