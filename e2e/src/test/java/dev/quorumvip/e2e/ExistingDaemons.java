package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.bgp.Daemon;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Daemons as machines run them without VIPs, changed by the steps that the manual prints. Each announces addresses of its own, imports
 * the routes of an iBGP reflector, and sends a keepalive only every minute.
 */
final class ExistingDaemons {
    private static final Path MANUAL = Path.of("../docs/machines/ROUTED-NETWORKS.md");
    private static final Pattern TABLE_CELL = Pattern.compile("(?m)\\| `([^`]+)`[^|]*\\|$");

    private static final String BIRD = """
            AT_THE_TOP
            log stderr all;
            protocol device {}
            protocol direct { ipv4; ipv6; }
            protocol kernel { IN_KERNEL ipv4 { import filter { IN_IMPORT reject; }; export where source = RTS_BGP; }; }
            protocol kernel { IN_KERNEL ipv6 { import filter { IN_IMPORT accept; }; export where source = RTS_BGP; }; }
            filter own4 { IN_EXPORT if source = RTS_DEVICE && net ~ [ 198.19.0.0/16+ ] then accept; reject; }
            filter own6 { IN_EXPORT if source = RTS_DEVICE && net ~ [ 2001:db8:19::/48+ ] then accept; reject; }
            template bgp reflector { local as 65001; direct; connect delay time 1; error wait time 1, 2; }
            protocol bgp from reflector { neighbor %1$s as 65001; ipv4 { import all; export filter own4; next hop self; }; }
            protocol bgp from reflector { neighbor %2$s as 65001; ipv6 { import all; export filter own6; next hop self; }; }
            """;

    private static final String FRR = """
            ip prefix-list OWN seq 5 permit 198.19.0.0/16 le 32
            ipv6 prefix-list OWN seq 5 permit 2001:db8:19::/48 le 128
            route-map OWN4 permit 10
             match ip address prefix-list OWN
            route-map OWN6 permit 10
             match ipv6 address prefix-list OWN
            router bgp 65001
             no bgp default ipv4-unicast
             neighbor %1$s remote-as 65001
             neighbor %2$s remote-as 65001
             address-family ipv4 unicast
              redistribute connected route-map OWN4
              neighbor %1$s activate
             exit-address-family
             address-family ipv6 unicast
              redistribute connected
              neighbor %2$s activate
              neighbor %2$s route-map OWN6 out
             exit-address-family
            exit
            """;

    private ExistingDaemons() {}

    static List<String> ownAddresses(Node node) {
        return List.of("198.19.0." + node.number(), "2001:db8:19::" + node.number());
    }

    /** Gives the node its own addresses, and returns its daemon's configuration after the manual's steps. */
    static String configure(Cluster cluster, Node node, Daemon daemon) throws IOException {
        ownAddresses(node).forEach(address -> node.namespace().ip("address", "add", address, "dev", "lo"));
        String etc = "/etc/" + daemon.key();
        Path directory = Files.createDirectories(cluster.directory().resolve(node + "-etc"));
        String steps = Files.readString(MANUAL)
                .replaceFirst("(?s).*\n### If a daemon runs already\n(.*?)\n### .*", "$1")
                .replace(etc, directory.toString());
        String before = (daemon == Daemon.BIRD ? BIRD : FRR).formatted(node.gateway(), node.gateway6());
        Files.writeString(directory.resolve(daemon.key() + ".conf"), before);

        String command = steps.lines()
                .filter(line -> line.startsWith("    quorumvip manifest " + daemon.key()))
                .findFirst()
                .orElseThrow();
        Programs.Outcome printed =
                cluster.cli(node, command.replace("    quorumvip ", "").split(" "));
        assertThat(printed.succeeded()).as(printed.output()).isTrue();

        if (daemon == Daemon.FRR) {
            // vtysh needs an installed package, so bgpd reads the commands at its start.
            return before + Files.readString(directory.resolve("quorumvip.conf"));
        }
        List<String> lines =
                TABLE_CELL.matcher(steps).results().map(cell -> cell.group(1)).toList();
        assertThat(lines).hasSize(4);
        return before.replace("AT_THE_TOP", lines.get(0))
                .replace("IN_KERNEL", lines.get(1))
                .replace("IN_IMPORT", lines.get(2))
                .replace("IN_EXPORT", lines.get(3));
    }
}
