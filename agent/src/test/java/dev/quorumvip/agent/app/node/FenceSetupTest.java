package dev.quorumvip.agent.app.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.linux.nftables.AgentTables;
import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.serving.fence.FencePlan;
import dev.quorumvip.agent.serving.local.Fence;
import dev.quorumvip.agent.testkit.VethPair;
import dev.quorumvip.api.FenceLayer;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which fence an agent gets on a machine whose kernel accepts the rules, but does not carry all commands out. */
class FenceSetupTest {
    @AutoClose
    private final VethPair net = VethPair.create();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path data;

    @Test
    void fallsBackWhileLoIsDown() throws Exception {
        net.ipNear("link set lo down");
        assertFallsBack("ip link set lo up");
        net.ipNear("link set lo up");
        assertFences("192.0.2.10");
    }

    @ParameterizedTest
    @CsvSource({"arp, input", "ip, prerouting"})
    void fallsBackWhereCommandsHaveNoEffect(String family, String hook) throws Exception {
        dropAll(family, hook);
        assertFallsBack("packets on the interface lo are dropped");
    }

    @Test
    void fencesBothFamiliesWithoutIpv6OnLo() throws Exception {
        net.inNear(() -> Files.writeString(Path.of("/proc/sys/net/ipv6/conf/lo/disable_ipv6"), "1"));
        net.ipNear("address add 2001:db8::1/64 dev eth0 nodad");
        assertFences("192.0.2.10", "2001:db8::10");
    }

    @Test
    void fencesBothFamiliesWhereIpv6OnLoIsFiltered() throws Exception {
        net.ipNear("address add 2001:db8::1/64 dev eth0 nodad");
        dropAll("ip6", "prerouting");
        assertFences("192.0.2.10", "2001:db8::10");
    }

    private void dropAll(String family, String hook) {
        String filter = "table %s other { chain first { type filter hook %s priority -999; policy drop; }; }";
        net.ipNear("netns exec " + net.near() + " nft -- " + filter.formatted(family, hook));
    }

    private void assertFallsBack(String advice) throws Exception {
        try (Fence fence = arm("auto");
                AgentTables tables = net.inNear(AgentTables::open)) {
            assertThat(fence.plan())
                    .isEqualTo(FencePlan.byAddressLifetime(config("auto").timing()));
            assertThat(fence.layers())
                    .filteredOn(layer -> !layer.armed())
                    .singleElement()
                    .returns("nftables", FenceLayer::layer)
                    .satisfies(layer -> assertThat(layer.detail()).contains(advice));
            assertThat(tables.names()).isEmpty();
        }
        assertThatThrownBy(() -> arm("required"))
                .isInstanceOf(AgentStartException.class)
                .hasMessageContaining(advice);
    }

    private void assertFences(String... addresses) throws Exception {
        try (Fence fence = arm("auto")) {
            assertThat(fence.layers()).allMatch(FenceLayer::armed);
            List<InetAddress> vip =
                    Stream.of(addresses).map(InetAddress::ofLiteral).toList();
            assertThat(fence.gates().guard(vip)).isTrue();
            fence.gates().remove(vip);
        }
    }

    private Fence arm(String mode) throws Exception {
        AgentConfig config = config(mode);
        return net.inNear(() -> FenceSetup.arm(config, System::nanoTime));
    }

    private AgentConfig config(String mode) throws Exception {
        Map<ConfigKey, String> flags = Map.of(
                ConfigKey.DATA_DIR,
                data.toString(),
                ConfigKey.BIND_CLUSTER,
                "127.0.0.1:8800",
                ConfigKey.IFACE,
                VethPair.INTERFACE,
                ConfigKey.KERNEL_FENCE,
                mode);
        return new AgentConfigLoader(Map.of(), () -> "n1")
                .load(new ConfigFlags(flags, Optional.empty()))
                .config();
    }
}
