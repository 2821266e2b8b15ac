package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.probe.Echo;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The holder's interface becomes another under it, and clients still reach the VIP. */
@Tag("thorough")
class ChangingInterfaceIT extends ClusterFixture {

    @Override
    void startAgents() {
        nodes().forEach(node -> cluster.start(
                node, cluster.optionsAlone(node).foundedBy(nodes()).on("auto")));
    }

    @Test
    void aNewMacAddressIsAnnounced() {
        Node holder = holder();
        String mac = "02:4d:00:00:01:99";
        Instant changed = Instant.now();
        run(holder, "ip link set eth0 address " + mac);
        awaitAnnounced(mac, changed);
        for (Node node : nodes()) {
            awaitTrue(
                    "status of " + node,
                    () -> shownBy(node).at("/holder/mac").asText().equals(mac));
        }
        Instant restored = Instant.now();
        run(holder, "ip link set eth0 address " + holder.mac());
        awaitAnnounced(holder.mac().toString(), restored);
        assertThat(holder()).isEqualTo(holder);
    }

    /** With arp_ignore, as {@code doctor} recommends it, nobody answers at the bridge for an address of its port. */
    @Test
    void theVipFollowsIntoABridgeAndBack() {
        Node holder = holder();
        String address = holder.address() + "/24";
        holder.namespace().sysctl("net.ipv4.conf.all.arp_ignore=1");
        run(
                holder,
                "ip link add br0 type bridge forward_delay 0",
                "ip link set br0 up",
                "ip link set eth0 master br0",
                "ip address del " + address + " dev eth0",
                "ip address add " + address + " dev br0");
        awaitPingsAnswered();
        // Pings are answered at once: the client knows the MAC address, which is the bridge's as well.
        awaitTrue(
                "the VIP is on the bridge",
                () -> holder.namespace().ip("address", "show", "dev", "br0").contains(VIP + "/32"));
        assertThat(holder()).isEqualTo(holder);

        // A bridge has the lowest address of its ports.
        Instant joined = Instant.now();
        run(
                holder,
                "ip link add low0 type veth peer name low1",
                "ip link set low0 address 02:00:00:00:00:01 master br0 up");
        awaitAnnounced("02:00:00:00:00:01", joined);
        Instant left = Instant.now();
        run(holder, "ip link delete low0");
        awaitAnnounced(holder.mac().toString(), left);

        run(
                holder,
                "ip link set eth0 nomaster",
                "ip address del " + address + " dev br0",
                "ip address add " + address + " dev eth0",
                "ip link delete br0");
        awaitPingsAnswered();
        holder.namespace().sysctl("net.ipv4.conf.all.arp_ignore=0");
        awaitAllReady();
    }

    @Test
    void aRenamedInterfaceKeepsTheVip() {
        Node holder = holder();
        run(holder, "ip link set eth0 name lan0");
        awaitPingsAnswered();
        awaitTrue(
                "the new name is told",
                () -> shown().at("/holder/interface").asText().equals("lan0"));
        run(holder, "ip link set lan0 name eth0");
        awaitPingsAnswered();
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
        awaitTrue(crowded + " misses its interface", () -> !rest(crowded).ready());
        network.restoreInterface(crowded);
        awaitAllReady();
        move("default", crowded);
        awaitTrue("it is there", () -> holder().equals(crowded));
        Instant there = Instant.now();
        for (Node witness : allBut(crowded)) {
            awaitTrue("seen by " + witness, () -> {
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

    private void awaitPingsAnswered() {
        Instant since = Instant.now();
        awaitTrue(
                "pings are answered",
                () -> probe.recording(since, Instant.now()).echoes().stream().anyMatch(Echo::answered));
    }

    /** Waits for more frames than a periodic refresh has, and then until the client has followed. */
    private void awaitAnnounced(String mac, Instant since) {
        awaitTrue(
                "a burst of announcements of " + mac,
                () -> probe.recording(since, Instant.now()).announcements().stream()
                                .filter(seen -> seen.mac().toString().equals(mac))
                                .count()
                        > 4);
        awaitPingsAnswered();
    }

    private static void run(Node node, String... commands) {
        String script = List.of(commands).stream().collect(Collectors.joining("\n"));
        var outcome = node.namespace().attempt(List.of("sh", "-ec", script), PATIENCE);
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
    }
}
