package dev.quorumvip.agent.linux.netlink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.linux.nftables.MachineNat;
import dev.quorumvip.agent.linux.process.Program;
import dev.quorumvip.agent.testkit.VethPair;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads tables as large as a router's in a JVM whose heap they would not fit into. */
class LargeTablesTest {
    private static final int ENTRIES = 100_000;

    @Test
    void routesNeighboursAndSetsNeedLittleHeap(@TempDir Path directory) throws Exception {
        try (VethPair net = VethPair.create()) {
            net.ipNear("address add 192.0.2.1/24 dev eth0");

            // Permanent entries do not count towards the host's limit for neighbours.
            Path batch = Files.write(
                    directory.resolve("batch"),
                    addresses()
                            .flatMap(ip -> Stream.of(
                                    "route add " + ip + " dev eth0",
                                    "neighbour add " + ip + " lladdr 02:00:5e:10:00:09 dev eth0 nud permanent"))
                            .toList());
            net.ipNear("-batch " + batch);
            Path rules = Files.writeString(
                    directory.resolve("rules"), """
        table ip kube-proxy {
          set service-ips { type ipv4_addr; elements = { %s }; }
        }
        """.formatted(addresses().collect(Collectors.joining(","))));
            net.ipNear("netns exec " + net.near() + " nft -f " + rules);

            Program.Output output = Program.tool(
                    List.of(
                            "ip",
                            "netns",
                            "exec",
                            net.near(),
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx14m",
                            "-Xmn2m",
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "--enable-native-access=ALL-UNNAMED",
                            "-cp",
                            System.getProperty("java.class.path"),
                            SmallHeap.class.getName()),
                    Duration.ofMinutes(3));

            assertThat(output.text()).endsWith("neighbours 8192 1, services 1");
        }
    }

    private static Stream<String> addresses() {
        return IntStream.range(0, ENTRIES).mapToObj(i -> "10." + (i >> 16) + "." + (i >> 8 & 255) + "." + (i & 255));
    }

    static final class SmallHeap {
        private SmallHeap() {}

        public static void main(String[] arguments) throws IOException {
            InetAddress one = InetAddress.ofLiteral("10.1.2.3");
            try (RtnlRouteTable routes = RtnlRouteTable.open();
                    NetlinkChannel unfiltered = NetlinkChannel.open()) {
                routes.removeOurs();
                // As on a kernel that ignores the request's filter.
                var unused = unfiltered.list(
                        RouteMessage.dump(Rtnetlink.RTM_GETROUTE, Rtnetlink.AF_INET, 0),
                        "list routes",
                        any -> true,
                        20_000);
            }
            try (RtnlLinkTable links = RtnlLinkTable.open();
                    MachineNat nat = MachineNat.open()) {
                NeighborTable.forget(Set.of(one));
                System.out.printf(
                        "neighbours %d %d, services %d%n",
                        links.neighbours(links.byName("eth0").orElseThrow().index())
                                .size(),
                        NeighborTable.resolved(each -> each.ip().equals(one), ENTRIES)
                                .size(),
                        nat.kubeProxyAddresses(one::equals).size());
            }
        }
    }
}
