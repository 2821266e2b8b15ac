package dev.quorumvip.agent.linux.nftables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.model.cluster.FenceRecord;
import dev.quorumvip.agent.model.cluster.Port;
import dev.quorumvip.agent.serving.fence.FenceMemory;
import dev.quorumvip.agent.serving.fence.KernelFence.Coverage;
import dev.quorumvip.agent.testkit.VethPair;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What passes when another program flushes, saves or loads the ruleset, or adds an address. The near machine has the fence. */
class FlushKernelTest {
    private static final String TABLE = "quorumvip_8800";
    private static final InetAddress VIP = InetAddress.ofLiteral("192.0.2.10");
    private static final InetAddress SIX = InetAddress.ofLiteral("2001:db8::10");
    private static final int OPEN = 5353;
    private static final int OTHER = 5354;
    private static final Duration LEASE = Duration.ofSeconds(60);
    private static final int PATIENCE_MILLIS = 300;

    private final VethPair net = VethPair.create();
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final Path directory;

    FlushKernelTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeEach
    void addAddresses() {
        net.ipNear("address add 192.0.2.1/24 dev eth0");
        net.ipNear("address add 192.0.2.10/32 dev eth0 noprefixroute");
        net.ipNear("address add 2001:db8::1/64 dev eth0 nodad");
        net.ipNear("address add 2001:db8::10/128 dev eth0 nodad noprefixroute");
        net.ipFar("address add 192.0.2.2/24 dev eth0");
        net.ipFar("address add 2001:db8::2/64 dev eth0 nodad");
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : resources.reversed()) {
            resource.close();
        }
        net.close();
    }

    /** Nothing repairs the tables here, as if the process were paused. */
    @Test
    @Tag("owned-tables")
    void aFlushOpensNoGateAndNoPort() throws Exception {
        OwnerSocket copies = ownerSocket(OptionalInt.empty());
        NftFence fence = fence(copies);
        NftPortFilter ports = open(() -> NftPortFilter.open(TABLE, copies));
        ports.write(Map.of(VIP, Set.of(Port.parse(OPEN + "/UDP"))));
        assertThat(fence.guard(List.of(VIP, SIX)) && fence.begin(inALease()) && fence.grant(List.of(VIP)))
                .isTrue();

        synchronized (fence) {
            nft("flush ruleset");
            assertThat(reaches(SIX, OPEN)).as("a closed gate").isFalse();
            assertThat(reaches(VIP, OPEN)).as("an open gate").isTrue();
            assertThat(reaches(VIP, OTHER)).as("another port").isFalse();
            fence.shut(List.of(VIP));
            assertThat(reaches(VIP, OPEN)).as("a gate that was closed since").isFalse();
        }
    }

    /** As before Linux 5.12. */
    @Test
    void withoutCopiesAllTablesReturnAndTheLeaseContinues() throws Exception {
        NftFence fence = fence(OwnerSocket.NONE);
        NftPortFilter ports = open(() -> NftPortFilter.open(TABLE, OwnerSocket.NONE));
        net.inNear(() -> {
            ports.keep(Map.of(VIP, Set.of(Port.parse(OPEN + "/UDP"))));
            return true;
        });
        assertThat(fence.guard(List.of(VIP, SIX)) && fence.begin(inALease()) && fence.grant(List.of(VIP)))
                .isTrue();
        awaitTables(TABLE, TABLE + "_ports");

        nft("flush ruleset");

        awaitTables(TABLE, TABLE + "_ports");
        await(fence::isArmed);
        assertThat(fence.extend(inALease())).isTrue();
        assertThat(reaches(VIP, OPEN)).isTrue();
        assertThat(reaches(VIP, OTHER)).isFalse();
        assertThat(reaches(SIX, OPEN)).isFalse();
    }

    @Test
    void aRulesetChangeIsReportedWithoutPolling() throws Exception {
        List<String> heard = new CopyOnWriteArrayList<>();
        open(() -> RulesetEvents.start("events", Runnable::run, () -> heard.add("changed")));
        nft("add table ip other");
        await(() -> !heard.isEmpty());
    }

    @Test
    @Tag("owned-tables")
    void theOrdinaryTablesOutlastTheSocket() throws Exception {
        OwnerSocket copies = ownerSocket(OptionalInt.empty());
        assertThat(fence(copies).guard(List.of(VIP))).isTrue();
        copies.close();
        assertThat(open(AgentTables::open).hasOwnedCopy(TABLE)).isFalse();
        assertThat(reaches(VIP, OPEN)).isFalse();
    }

    @Test
    @Tag("owned-tables")
    void aSocketThatSystemdHoldsKeepsTheCopiesForTheNextRun() throws Exception {
        int held = netlinkSocket();
        AgentTables tables = open(AgentTables::open);
        OwnerSocket first = ownerSocket(OptionalInt.of(held));
        NftFence before = fence(first);
        before.cover(new Coverage(Set.of(VIP), Set.of()));
        before.close();
        first.close();

        nft("flush ruleset");
        assertThat(tables.fencedVips()).containsExactly(VIP);
        assertThat(reaches(VIP, OPEN)).as("another program may use the address").isTrue();
        assertThat(net.inNear(() -> OwnerSocket.open(TABLE)))
                .as("a process without that socket")
                .isSameAs(OwnerSocket.NONE);

        OwnerSocket second = ownerSocket(OptionalInt.of(held));
        NftFence next = fence(second);
        assertThat(next.fenced()).containsExactly(VIP);
        next.close();
        net.inNear(() -> {
            NftFence.removeLeftover(TABLE, second);
            return true;
        });
        assertThat(tables.names()).isEmpty();
    }

    @Test
    @Tag("owned-tables")
    void aSavedRulesetLoadsBesideTheCopies() throws Exception {
        OwnerSocket copies = ownerSocket(OptionalInt.empty());
        NftFence fence = fence(copies);
        open(() -> NftPortFilter.open(TABLE, copies)).write(Map.of(VIP, Set.of(Port.parse(OPEN + "/UDP"))));
        net.ipNear("link set lo arp off");
        assertThat(fence.guard(List.of(VIP)) && fence.begin(inALease()) && fence.grant(List.of(VIP)))
                .isTrue();
        nft("add table inet firewall");
        Path saved = Files.writeString(directory.resolve("nftables.conf"), "flush ruleset\n" + nft("list ruleset"));
        fence.shut(List.of(VIP));
        nft("flush ruleset");

        nft("-f " + saved);

        assertThat(nft("list tables")).contains("table inet firewall").doesNotContain("_owned\n");
        assertThat(reaches(VIP, OPEN)).as("the saved grant").isFalse();
    }

    @Test
    void thereAreNoCopiesWhereNftCouldNotLoadThem() throws Exception {
        Path nft = Files.writeString(directory.resolve("nft"), "#!/bin/sh\n[ \"$1\" = list ]\n");
        Files.setPosixFilePermissions(nft, PosixFilePermissions.fromString("rwx------"));
        OptionalInt held = OptionalInt.of(netlinkSocket());

        assertThat(open(() -> OwnerSocket.open(TABLE, held, Map.of("PATH", directory.toString()))))
                .isSameAs(OwnerSocket.NONE);
        assertThat(nft("list tables")).isEmpty();
    }

    @Test
    @Tag("owned-tables")
    void thereAreCopiesWithoutNft() throws Exception {
        assumeOwnedTables();
        assertThat(open(() -> OwnerSocket.open(TABLE, OptionalInt.empty(), Map.of("PATH", directory.toString()))))
                .isNotSameAs(OwnerSocket.NONE);
    }

    @Test
    void aSocketOfAnotherNetworkNamespaceIsNotUsed() throws Exception {
        OptionalInt held = OptionalInt.of(netlinkSocket());
        assertThat(net.inFar(() -> OwnerSocket.open(TABLE, held, Map.of()))).isSameAs(OwnerSocket.NONE);
        assertThat(nft("list tables")).isEmpty();
    }

    @Test
    void aBlockedAddressIsServedOnlyWithAGrant() throws Exception {
        NftFence fence = fence(open(() -> OwnerSocket.open(TABLE)));
        AgentTables tables = open(AgentTables::open);
        List<InetAddress> ips = List.of(VIP, SIX);
        fence.block(Set.copyOf(ips));
        await(() -> tables.guarded(TABLE).containsAll(ips));
        assertThat(reaches(VIP, OPEN) || reaches(SIX, OPEN)).isFalse();

        assertThat(fence.guard(ips) && fence.begin(inALease()) && fence.grant(ips))
                .isTrue();
        assertThat(reaches(VIP, OPEN) && reaches(SIX, OPEN)).isTrue();
        fence.remove(ips);
        assertThat(reaches(VIP, OPEN)).as("released").isFalse();

        fence.block(Set.of(VIP));
        await(() -> !tables.guarded(TABLE).contains(SIX));
        assertThat(reaches(SIX, OPEN)).isTrue();
    }

    @Test
    void aCleanStopLeavesOnlyTheAddressesBlockedThatAreOnTheMachine() throws Exception {
        net.ipNear("address delete 2001:db8::10/128 dev eth0");
        NftFence fence = fence(OwnerSocket.NONE);
        AgentTables tables = open(AgentTables::open);
        fence.block(Set.of(VIP, SIX));
        await(() -> tables.guarded(TABLE).containsAll(List.of(VIP, SIX)));

        fence.close();

        net.ipNear("address add 2001:db8::10/128 dev eth0 nodad noprefixroute");
        assertThat(reaches(VIP, OPEN)).isFalse();
        assertThat(reaches(SIX, OPEN)).isTrue();
    }

    @Test
    void afterABootTheFirstTablesFenceWhatThePreviousRunStored() throws Exception {
        AtomicReference<FenceRecord> stored = new AtomicReference<>(FenceRecord.NONE);
        NftFence first = fence(OwnerSocket.NONE, new FenceMemory(FenceRecord.NONE, stored::set));
        first.cover(new Coverage(Set.of(VIP, SIX), Set.of()));
        first.block(Set.of(VIP));
        FenceRecord both = new FenceRecord(Set.of(VIP, SIX), Set.of(VIP));
        await(() -> both.equals(stored.get()));
        first.close();
        nft("flush ruleset");

        NftFence second = fence(OwnerSocket.NONE, new FenceMemory(both, stored::set));

        assertThat(open(AgentTables::open).fencedVips()).containsExactlyInAnyOrder(VIP, SIX);
        assertThat(reaches(VIP, OPEN)).isFalse();
        assertThat(reaches(SIX, OPEN)).isTrue();
        second.cover(new Coverage(Set.of(VIP, SIX), Set.of()));
        second.block(Set.of(SIX));
        await(() -> !reaches(SIX, OPEN));
        assertThat(reaches(VIP, OPEN)).as("before the node has caught up").isFalse();
        second.coverageIsCurrent();
        await(() -> new FenceRecord(Set.of(VIP, SIX), Set.of(SIX)).equals(stored.get()));
        await(() -> reaches(VIP, OPEN));
    }

    /** At a boot, nothing owns the tables of a JSON dump. */
    @Test
    @Tag("owned-tables")
    void aRulesetThatWasSavedAsJsonLoadsAtABootAndItsCopiesAreReplaced() throws Exception {
        OwnerSocket before = ownerSocket(OptionalInt.empty());
        NftFence earlier = fence(before);
        nft("add table inet firewall");
        Path saved = Files.writeString(directory.resolve("nftables.json"), nft("-j list ruleset"));
        earlier.close();
        before.close();
        nft("flush ruleset");

        nft("-j -f " + saved);

        assertThat(nft("list tables")).contains("table inet firewall");
        NftFence fence = fence(ownerSocket(OptionalInt.empty()));
        assertThat(fence.guard(List.of(VIP))).isTrue();
        synchronized (fence) {
            nft("flush ruleset");
            assertThat(reaches(VIP, OPEN)).isFalse();
        }
    }

    private void assumeOwnedTables() throws Exception {
        assumeTrue(
                net.inNear(() -> new ProcessBuilder("nft", "add table ip t { flags owner; }")
                                .start()
                                .waitFor())
                        == 0,
                "skipped: this kernel has no owned tables");
    }

    private OwnerSocket ownerSocket(OptionalInt inherited) throws Exception {
        assumeOwnedTables();
        OwnerSocket copies = open(() -> OwnerSocket.open(TABLE, inherited, Map.of()));
        assertThat(copies).isNotSameAs(OwnerSocket.NONE);
        return copies;
    }

    /** A socket that stays open until the test ends. */
    private int netlinkSocket() throws Exception {
        int fd = net.inNear(
                () -> Libc.socket(Libc.AF_NETLINK, Libc.SOCK_RAW | Libc.SOCK_CLOEXEC, Libc.NETLINK_NETFILTER));
        resources.add(() -> Libc.close(fd));
        return fd;
    }

    private NftFence fence(OwnerSocket copies) throws Exception {
        return fence(copies, FenceMemory.NONE);
    }

    private NftFence fence(OwnerSocket copies, FenceMemory memory) throws Exception {
        return open(() -> NftFence.watched(TABLE, Optional.empty(), copies, memory, LEASE, System::nanoTime));
    }

    private <T extends AutoCloseable> T open(Callable<T> opening) throws Exception {
        T resource = net.inNear(opening);
        resources.add(resource);
        return resource;
    }

    private String nft(String arguments) {
        return net.ipNear("netns exec " + net.near() + " nft " + arguments);
    }

    private void awaitTables(String... names) throws Exception {
        AgentTables tables = open(AgentTables::open);
        await(() -> tables.names().containsAll(List.of(names)));
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long deadline = inALease();
        while (!condition.call()) {
            assertThat(System.nanoTime() - deadline).as("still waiting").isNegative();
            Thread.sleep(10);
        }
    }

    private static long inALease() {
        return System.nanoTime() + LEASE.toNanos();
    }

    private boolean reaches(InetAddress ip, int port) throws Exception {
        net.ipFar("neighbour flush dev eth0");
        try (DatagramSocket receiver = net.inNear(() -> new DatagramSocket(new InetSocketAddress(ip, port)));
                DatagramSocket sender = net.inFar(() -> new DatagramSocket())) {
            receiver.setSoTimeout(PATIENCE_MILLIS);
            sender.send(new DatagramPacket(new byte[1], 1, ip, port));
            receiver.receive(new DatagramPacket(new byte[1], 1));
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }
}
