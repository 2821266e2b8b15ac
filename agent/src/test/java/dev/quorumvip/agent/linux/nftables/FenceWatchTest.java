package dev.quorumvip.agent.linux.nftables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.FenceRecord;
import dev.quorumvip.agent.model.finding.FenceFault;
import dev.quorumvip.agent.serving.fence.FenceMemory;
import dev.quorumvip.agent.serving.fence.KernelFence.Coverage;
import dev.quorumvip.agent.testkit.VethPair;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    void fencesAnAssignedAddressUntilItIsKnownToBelongToAService() throws Exception {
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
    void keepsTheFormerRunsBlocksUntilTheNodeHasCaughtUp() throws Exception {
        fence.close();
        InetAddress own = InetAddress.ofLiteral("192.0.2.1");
        FenceRecord before = new FenceRecord(Set.of(WEB, own), Set.of(WEB, own)).unblocking(own);
        BlockingQueue<FenceRecord> records = new LinkedBlockingQueue<>();
        FenceMemory memory = new FenceMemory(before, records::add);
        fence = net.inNear(
                () -> NftFence.watched(TABLE, Optional.empty(), OwnerSocket.NONE, memory, PATIENCE, System::nanoTime));
        Callable<Set<InetAddress>> nextBlocks =
                () -> Objects.requireNonNull(records.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                        .blocked();

        fence.block(Set.of(DB));
        assertThat(nextBlocks.call()).containsExactlyInAnyOrder(WEB, DB);

        fence.cover(new Coverage(Set.of(DB), Set.of()));
        fence.coverageIsCurrent();
        await(() -> nextBlocks.call().equals(Set.of(DB)));
    }

    @Test
    void keepsADeletedVipsTranslatedConnectionsForTwoRoundsAndDeletesThemBeforeTheFence() throws Exception {
        fence.close();
        net.ipNear("address add 192.0.2.1/24 dev eth0");
        net.ipNear("address add 192.0.2.10/32 dev eth0");
        net.ipFar("address add 192.0.2.2/24 dev eth0");
        net.ipNear("netns exec " + net.near()
                + " nft add table ip t; add chain ip t c { type nat hook prerouting priority 0; };"
                + " add rule ip t c tcp dport 80 dnat to 192.0.2.1:8080");
        fence = net.inNear(() -> NftFence.open(TABLE, PATIENCE, System::nanoTime));
        ScheduledThreadPoolExecutor worker = new ScheduledThreadPoolExecutor(1);
        assertThat(net.inNear(worker::prestartCoreThread)).isTrue();
        Callable<Integer> connections =
                () -> TrackedConnections.translated(Set.of(WEB), 10).size();
        try (ServerSocket listener = net.inNear(() -> new ServerSocket(8080));
                Socket _ = net.inFar(() -> new Socket(WEB, 80));
                Socket _ = listener.accept();
                NftChannel kernel = net.inNear(() -> NftChannel.open(TABLE));
                FenceWatch watch =
                        net.inNear(() -> new FenceWatch(fence, kernel, new Ruleset(), FenceMemory.NONE, worker))) {
            Callable<Set<InetAddress>> round = () -> {
                watch.round();
                return tables.fencedVips();
            };
            watch.cover(new Coverage(Set.of(WEB), Set.of()));
            assertThat(worker.submit(round).get()).containsExactly(WEB);

            net.ipNear("address delete 192.0.2.10/32 dev eth0");
            watch.moved(List.of(WEB));
            watch.cover(new Coverage(Set.of(), Set.of()));
            for (int i = 0; i < 2; i++) {
                assertThat(worker.submit(round).get()).containsExactly(WEB);
                assertThat(net.inNear(connections)).isOne();
            }
            assertThat(worker.submit(round).get()).isEmpty();
            assertThat(net.inNear(connections)).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"kube-proxy, tcp dport 80, 5m", "kube-proxy, ip daddr 192.0.2.10, 7d", "other, tcp dport 80, 7d"})
    void aCleanStopMakesWayForKubeProxyUnlessARuleNamesAVip(String table, String match, String lasts) throws Exception {
        String nft = "netns exec " + net.near() + " nft ";
        net.ipNear(nft + "add table ip t; add chain ip t c { type nat hook prerouting priority 0; };"
                + " add rule ip t c " + match + " dnat to 10.244.0.2");
        net.ipNear(nft + "add table ip " + table + " { chain api { }; map service-ips {"
                + " type ipv4_addr . inet_proto . inet_service : verdict;"
                + " elements = { 10.96.0.1 . tcp . 443 : goto api }; }; }");
        fence.cover(new Coverage(Set.of(WEB), Set.of()));
        awaitFenced(Set.of(WEB));

        fence.close();

        assertThat(tables.fencedVips()).containsExactly(WEB);
        assertThat(net.ipNear(nft + "list set ip " + TABLE + " " + FenceTable.FENCING))
                .contains("timeout " + lasts);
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
    void restoresTheCommandChainWithoutClosingAGate() throws Exception {
        assertThat(fence.guard(List.of(WEB)) && fence.begin(inALease()) && fence.grant(List.of(WEB)))
                .isTrue();
        try (Ruleset ruleset = net.inNear(Ruleset::new);
                NftChannel other = net.inNear(() -> NftChannel.open(TABLE))) {
            other.commit(List.of(new NftChange.FlushChain(PacketFamily.ARP.number(), "commands")));
            fence.repair(other, ruleset);
            assertThat(fence.extend(inALease())).isTrue();
            assertThat(ruleset.addresses(TABLE, FenceTable.GRANTED)).containsExactly(WEB);
        }
    }

    @Test
    void usesTransactionsOnlyWhilePacketsDoNotArrive() throws Exception {
        net.ipNear("link set lo down");
        assertThat(fence.guard(List.of(WEB))).isTrue();
        assertThat(fence.whyTransactions()).contains(FenceFault.LOOPBACK_DOWN);
        net.ipNear("link set lo up");
        await(() -> fence.whyTransactions().isEmpty());
        assertThat(fence.guard(List.of(WEB))).isTrue();
    }

    private static long inALease() {
        return System.nanoTime() + PATIENCE.toNanos();
    }

    private NftFence start() throws Exception {
        return net.inNear(() -> NftFence.watched(
                TABLE, Optional.empty(), OwnerSocket.NONE, FenceMemory.NONE, PATIENCE, System::nanoTime));
    }

    private void awaitFenced(Set<InetAddress> expected) throws Exception {
        await(() -> tables.fencedVips().equals(expected));
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.call()) {
            assertThat(System.nanoTime() - deadline).as("still waiting").isNegative();
            Thread.sleep(50);
        }
    }
}
