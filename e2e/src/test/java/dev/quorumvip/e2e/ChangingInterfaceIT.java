package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.probe.Echo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The holder's interface becomes another under it, and clients notice next to nothing. */
@Tag("thorough")
class ChangingInterfaceIT extends ClusterFixture {
    private static final Duration UNNOTICED = Duration.ofSeconds(1);
    private static final Duration SOON = Duration.ofSeconds(20);

    /** Each address is asked for each 5 s, and again if the agent was held up while it waited for answers. */
    private static final Duration WITNESSED = Duration.ofSeconds(30);

    @Override
    void startAgents() {
        nodes().forEach(node -> cluster.start(
                node, cluster.optionsAlone(node).foundedBy(nodes()).on("auto")));
    }

    @Test
    void aNewHardwareAddressIsAnnouncedAtOnce() {
        Node holder = holder();
        String mac = "02:4d:00:00:01:99";
        Instant changed = Instant.now();
        run(holder, "ip link set eth0 address " + mac);
        assertReachable(changed);
        for (Node node : nodes()) {
            awaitTrue(
                    "status of " + node,
                    SOON,
                    () -> shownBy(node).at("/holder/mac").asText().equals(mac));
        }
        run(holder, "ip link set eth0 address " + holder.mac());
        assertReachable(changed);
        assertThat(holder()).isEqualTo(holder);
    }

    /** With arp_ignore, as {@code doctor} recommends it, nobody answers at the bridge for an address of its port. */
    @Test
    void theVipFollowsIntoABridgeAndBack() {
        Node holder = holder();
        String address = holder.address() + "/24";
        holder.namespace().sysctl("net.ipv4.conf.all.arp_ignore=1");
        Instant bridged = Instant.now();
        run(
                holder,
                "ip link add br0 type bridge forward_delay 0",
                "ip link set br0 up",
                "ip link set eth0 master br0",
                "ip address del " + address + " dev eth0",
                "ip address add " + address + " dev br0");
        assertReachable(bridged);
        // Pings are answered at once: the client knows the MAC address, which is the bridge's as well.
        awaitTrue(
                "the VIP is on the bridge",
                SOON,
                () -> holder.namespace().ip("address", "show", "dev", "br0").contains(VIP + "/32"));
        assertThat(holder()).isEqualTo(holder);

        // A bridge has the lowest address of its ports.
        Instant joined = Instant.now();
        run(
                holder,
                "ip link add low0 type veth peer name low1",
                "ip link set low0 address 02:00:00:00:00:01 master br0 up");
        assertReachable(joined);
        Instant left = Instant.now();
        run(holder, "ip link delete low0");
        assertReachable(left);

        Instant unbridged = Instant.now();
        run(
                holder,
                "ip link set eth0 nomaster",
                "ip address del " + address + " dev br0",
                "ip address add " + address + " dev eth0",
                "ip link delete br0");
        assertReachable(unbridged);
        holder.namespace().sysctl("net.ipv4.conf.all.arp_ignore=0");
        awaitAllReady();
    }

    @Test
    void aRenamedInterfaceKeepsTheVip() {
        Node holder = holder();
        Instant renamed = Instant.now();
        run(holder, "ip link set eth0 name lan0");
        assertReachable(renamed);
        awaitTrue(
                "the new name is told",
                SOON,
                () -> shown().at("/holder/interface").asText().equals("lan0"));
        run(holder, "ip link set lan0 name eth0");
        assertReachable(renamed);
        assertThat(holder()).isEqualTo(holder);
    }

    @Test
    void theInterfaceOfTheVipIsKnownToAllHoweverManyThereAre() {
        Node crowded = allBut(holder()).getFirst();
        run(
                crowded,
                IntStream.range(0, 40)
                        .mapToObj(number -> "ip link add crowd" + number + " type bridge")
                        .toArray(String[]::new));
        network.removeInterface(crowded);
        awaitTrue(crowded + " misses its interface", SOON, () -> !rest(crowded).ready());
        network.restoreInterface(crowded);
        awaitAllReady();
        move("default", crowded);
        awaitTrue("it is there", READY, () -> holder().equals(crowded));
        Instant there = Instant.now();
        for (Node witness : allBut(crowded)) {
            awaitTrue("seen by " + witness, WITNESSED, () -> {
                JsonNode seen = shownBy(witness).at("/seen/0");
                return seen.path("verdict").asText().equals("HOLDER")
                        && Instant.parse(seen.path("asked").asText()).isAfter(there);
            });
        }
        assertThat(shown().path("addressConflict").isNull()).isTrue();
        run(
                crowded,
                IntStream.range(0, 40)
                        .mapToObj(number -> "ip link delete crowd" + number)
                        .toArray(String[]::new));
    }

    private JsonNode shownBy(Node node) {
        return rest(node).get("/v1/vips/default").json();
    }

    /** Waits until the client's pings are answered again, and fails if they were not for long. */
    private void assertReachable(Instant since) {
        Instant done = Instant.now();
        awaitTrue(
                "pings are answered",
                SERVED_AGAIN,
                () -> probe.recording(done, Instant.now()).echoes().stream().anyMatch(Echo::answered));
        assertThat(verdictSince(since).longestSilence().duration())
                .as("for how long no ping was answered")
                .isLessThan(unlessBusy(UNNOTICED));
    }

    private static void run(Node node, String... commands) {
        String script = List.of(commands).stream().collect(Collectors.joining("\n"));
        var outcome = node.namespace().attempt(List.of("sh", "-ec", script), SOON);
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
    }
}
