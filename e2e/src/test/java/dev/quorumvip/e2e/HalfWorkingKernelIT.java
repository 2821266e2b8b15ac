package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.WireProbe;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Settings that disable one address family, or keep commands from reaching the fence. There is an IPv4 and an IPv6 VIP. */
@SuppressWarnings("NullAway.Init") // the field is set before each test
class HalfWorkingKernelIT extends ClusterFixture {
    private static final String VIP6 = "fd00:77::50";

    private WireProbe probe6;

    @Override
    void serve() throws Exception {
        super.serve();
        probe6 = WireProbe.start(network, VIP6);
        awaitAccepted(node(1), "PUT", "/v1/vips/six", "{\"address\":\"" + VIP6 + "/64\"}");
        awaitAtRest("six");
    }

    @Override
    void unform() {
        probe6.close();
    }

    @AfterEach
    void neverTwoForIpv6() {
        assertThat(new RecordingVerdict(probe6.recording(testStart, Instant.now())).doubleAnswers())
                .isEmpty();
    }

    @Test
    void aHolderWithoutIpv6KeepsTheIpv4VipAndGivesUpTheOther() {
        Node holder = holder();
        serveIpv6On(holder);
        Instant since = Instant.now();

        holder.namespace().sysctl("net.ipv6.conf.all.disable_ipv6=1");

        awaitTrue("the IPv6 VIP has moved", probe6.answersFromNowOn(mac -> !mac.equals(holder.mac())));
        awaitTrue("status knows why", () -> unable("six").equals(List.of(holder + " FENCE_FAILING")));
        assertThat(unable("default")).isEmpty();
        awaitTrue("status names the setting", () -> findings().contains("net.ipv6.conf.all.disable_ipv6"));
        assertUninterrupted(holder, since);

        holder.namespace().sysctl("net.ipv6.conf.all.disable_ipv6=0");
        serveIpv6On(holder);
        assertUninterrupted(holder, since);
    }

    @Test
    void aStandbyWhoseInterfaceHasNoIpv6IsKnownBeforeAFailover() {
        Node standby = node(3);
        serveIpv6On(node(1));

        standby.namespace().sysctl("net.ipv6.conf.eth0.disable_ipv6=1");
        awaitTrue("status knows", () -> unable("six").equals(List.of(standby + " CANNOT_BIND")));

        standby.namespace().sysctl("net.ipv6.conf.eth0.disable_ipv6=0");
        awaitTrue("it is a standby again", () -> unable("six").isEmpty());
    }

    @Test
    void aMachineWithoutIpv6OnLoopbackServesBothFamiliesWithTheFence() {
        Node node = allBut(holder()).getFirst();
        Fault.TERMINATE.inject(cluster, node);
        node.namespace().sysctl("net.ipv6.conf.lo.disable_ipv6=1");
        Fault.TERMINATE.mend(cluster, node);
        awaitAllReady();

        assertThat(rest(node).metric("quorumvip_fence_layer_armed", "layer=\"nftables\""))
                .isOne();
        move("default", node);
        awaitTrue("the IPv4 VIP answers there", probe.answersFromNowOn(node.mac()::equals));
        serveIpv6On(node);

        Fault.PAUSE.inject(cluster, node);
        awaitMovedFrom(node);
        awaitTrue("the IPv6 VIP has moved", probe6.answersFromNowOn(mac -> !mac.equals(node.mac())));
        Fault.PAUSE.mend(cluster, node);
        node.namespace().sysctl("net.ipv6.conf.lo.disable_ipv6=0");
        awaitAllReady();
    }

    @Test
    void machinesWithoutArpOnLoopbackServeAndFailOver() {
        Node holder = holder();
        Instant since = Instant.now();

        nodes().forEach(node -> node.namespace().ip("link", "set", "lo", "arp", "off"));

        awaitAsserted(
                () -> assertThat(findings()).contains("FENCE_USES_TRANSACTIONS", "NOARP", "ip link set lo arp on"));
        assertUninterrupted(holder, since);
        Fault.PAUSE.inject(cluster, holder);
        awaitMovedFrom(holder);
        Fault.PAUSE.mend(cluster, holder);
        awaitAllReady();
        assertThat(unable("default")).isEmpty();

        nodes().forEach(node -> node.namespace().ip("link", "set", "lo", "arp", "on"));
        awaitAsserted(() -> assertThat(findings()).doesNotContain("FENCE_USES_TRANSACTIONS"));
    }

    private void serveIpv6On(Node node) {
        move("six", node);
        awaitTrue("the IPv6 VIP answers on " + node, probe6.answersFromNowOn(node.mac()::equals));
    }

    private List<String> unable(String vip) {
        JsonNode unable = rest(node(1)).get("/v1/vips/" + vip).json().path("unable");
        return unable.valueStream()
                .map(each ->
                        each.path("node").asText() + " " + each.path("reason").asText())
                .sorted()
                .toList();
    }

    private String findings() {
        return rest(node(1)).status().path("findings").toString();
    }
}
