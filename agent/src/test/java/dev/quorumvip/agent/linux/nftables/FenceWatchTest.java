package dev.quorumvip.agent.linux.nftables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.serving.fence.KernelFence.Coverage;
import dev.quorumvip.agent.testkit.VethPair;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which addresses the kernel fences. What that does to packets is tested end to end. */
class FenceWatchTest {
    private static final String TABLE = "quorumvip_8800";
    private static final InetAddress WEB = InetAddress.ofLiteral("192.0.2.10");
    private static final InetAddress DB = InetAddress.ofLiteral("2001:db8::11");
    private static final InetAddress LINK_LOCAL = InetAddress.ofLiteral("fe80::1");
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private VethPair net;
    private AgentTables tables;
    private NftFence fence;

    @BeforeEach
    void open() throws Exception {
        net = VethPair.create();
        tables = net.inNear(AgentTables::open);
        fence = start();
    }

    @AfterEach
    void close() {
        if (net != null) {
            fence.close();
            tables.close();
            net.close();
        }
    }

    @Test
    void followsTheDefinitionsAndLeavesNothingWithoutVips() throws Exception {
        fence.cover(new Coverage(Set.of(WEB, DB, LINK_LOCAL), Set.of()));
        awaitFenced(Set.of(WEB, DB));
        fence.cover(new Coverage(Set.of(), Set.of()));
        fence.close();
        assertThat(tables.names()).isEmpty();
    }

    @Test
    void fencesAnAssignedAddressAtOnceUntilItIsKnownToBeAServices() throws Exception {
        fence.guard(List.of(WEB));
        assertThat(tables.fencedVips()).containsExactly(WEB);
        fence.cover(new Coverage(Set.of(), Set.of(WEB)));
        awaitFenced(Set.of());
        fence.guard(List.of(WEB));
        assertThat(tables.fencedVips()).isEmpty();
    }

    @Test
    void keepsTheFormerRunsAddressesUntilTheNodeHasCaughtUp() throws Exception {
        fence.cover(new Coverage(Set.of(WEB), Set.of()));
        fence.close();
        assertThat(tables.isAbandoned(TABLE)).isTrue();
        fence = start();
        assertThat(tables.fencedVips()).containsExactly(WEB);
        fence.cover(new Coverage(Set.of(DB), Set.of()));
        fence.close();
        assertThat(tables.fencedVips()).containsExactlyInAnyOrder(WEB, DB);
        fence = start();
        fence.cover(new Coverage(Set.of(DB), Set.of()));
        fence.coverageIsCurrent();
        awaitFenced(Set.of(DB));
    }

    @Test
    void restoresManyAddressesOnANodeThatHoldsNothing() throws Exception {
        Set<InetAddress> many = IntStream.range(0, 2_500)
                .mapToObj(i -> InetAddress.ofLiteral("2001:db8:1::" + Integer.toHexString(i)))
                .collect(Collectors.toSet());
        fence.cover(new Coverage(many, Set.of()));
        awaitFenced(many);
        try (NftChannel other = net.inNear(() -> NftChannel.open(TABLE))) {
            other.commit(FenceTable.gone(PacketFamily.ALL));
        }
        awaitFenced(many);
    }

    @Test
    void noticesAMissingSerialNumberOnANodeThatHoldsNothing() throws Exception {
        try (Ruleset ruleset = net.inNear(Ruleset::new);
                NftChannel other = net.inNear(() -> NftChannel.open(TABLE))) {
            assertThat(fence.isIntact(ruleset)).isTrue();
            other.commit(List.of(new NftChange.FlushSet(FenceTable.COMMON, FenceTable.SERIAL)));
            fence.repair(ruleset);
            assertThat(ruleset.keys(new Ruleset.Table(FenceTable.COMMON, TABLE), FenceTable.SERIAL))
                    .hasSize(1);
        }
    }

    private NftFence start() throws Exception {
        return net.inNear(() -> NftFence.watched(TABLE, Optional.empty(), System::nanoTime));
    }

    private void awaitFenced(Set<InetAddress> expected) throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!tables.fencedVips().equals(expected) && System.nanoTime() - deadline < 0) {
            Thread.sleep(50);
        }
        assertThat(tables.fencedVips()).isEqualTo(expected);
    }
}
