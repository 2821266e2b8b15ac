package dev.quorumvip.agent.app.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.linux.nftables.AgentTables;
import dev.quorumvip.agent.linux.nftables.OwnerSocket;
import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.serving.fence.FenceMemory;
import dev.quorumvip.agent.serving.fence.FencePlan;
import dev.quorumvip.agent.serving.fence.KernelFence.Coverage;
import dev.quorumvip.agent.serving.local.Fence;
import dev.quorumvip.agent.testkit.VethPair;
import dev.quorumvip.api.FenceLayer;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which fence an agent gets on a machine that lacks something. */
class FenceSetupTest {
    @AutoClose
    private final VethPair net = VethPair.create();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path data;

    @ParameterizedTest
    @ValueSource(strings = {"down", "arp off"})
    void fencesDespiteAnUnusableLo(String setting) throws Exception {
        net.ipNear("link set lo " + setting);
        assertFences("192.0.2.10");
    }

    @ParameterizedTest
    @CsvSource({"arp, input", "ip, prerouting"})
    void fencesWhereCommandsAreFiltered(String family, String hook) throws Exception {
        dropAll(family, hook);
        assertFences("192.0.2.10");
    }

    /** The obstacle is a table of the fence's name that a running nft owns. */
    @Test
    @Tag("owned-tables")
    void opensNoGateUntilARetryArmsTheFence() throws Exception {
        List<InetAddress> vip = List.of(InetAddress.ofLiteral("192.0.2.10"));
        String owned = "add table ip quorumvip_8800 { flags owner; }";
        assumeTrue(
                net.inNear(() -> new ProcessBuilder("nft", owned).start().waitFor()) == 0,
                "skipped: this kernel has no owned tables");
        Process nft = net.inNear(() -> new ProcessBuilder("nft", "--interactive")
                .redirectOutput(Redirect.DISCARD)
                .start());
        try (AgentTables tables = net.inNear(AgentTables::open)) {
            nft.outputWriter().append(owned).append('\n').flush();
            await(() -> !tables.names().isEmpty());
            assertThatThrownBy(() -> arm("required"))
                    .isInstanceOf(AgentStartException.class)
                    .hasMessageContaining("EPERM");
            try (Fence fence = arm("auto")) {
                assertThat(fence.plan())
                        .isEqualTo(FencePlan.byKernelFence(config("auto").timing()));
                assertThat(fence.isArmed("nftables")).isFalse();
                assertThat(fence.gates().whyUnavailable()).get().asString().contains("EPERM");
                assertThat(fence.gates().isArmed() || fence.gates().guard(vip)).isFalse();
                fence.gates().cover(new Coverage(Set.copyOf(vip), Set.of()));

                nft.destroy();
                await(fence.gates()::isArmed);

                assertThat(fence.layers()).allMatch(FenceLayer::armed);
                await(() -> tables.fencedVips().containsAll(vip));
            }
        } finally {
            nft.destroy();
        }
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!condition.call()) {
            assertThat(System.nanoTime() - deadline).as("still waiting").isNegative();
            Thread.sleep(50);
        }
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
        return net.inNear(() -> FenceSetup.arm(config, OwnerSocket.NONE, FenceMemory.NONE, System::nanoTime));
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
