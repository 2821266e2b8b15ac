package dev.quorumvip.agent.linux.nftables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.quorumvip.agent.linux.frames.PcapFramePorts;
import dev.quorumvip.agent.linux.netlink.RtnlLinkTable;
import dev.quorumvip.agent.linux.nftables.GateCommand.Verb;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.finding.FenceFault;
import dev.quorumvip.agent.serving.address.AddressFamily;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.fence.KernelFence.Failure;
import dev.quorumvip.agent.serving.layer2.announcement.FrameListener;
import dev.quorumvip.agent.serving.layer2.announcement.FramePort;
import dev.quorumvip.agent.testkit.VethPair;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What really comes through: the near machine has the addresses and the fence, and the far one tries to reach them. */
class NftFenceKernelTest {
    private static final String TABLE = "quorumvip_8800";
    private static final InetAddress FOUR = InetAddress.ofLiteral("192.0.2.10");
    private static final InetAddress SIX = InetAddress.ofLiteral("2001:db8::10");
    private static final int PORT = 5353;
    private static final Duration LONG = Duration.ofSeconds(60);

    /** The rest of a lease, of which a test waits for the end. The fence needs a sixteenth of the whole. */
    private static final Duration SHORT = Duration.ofSeconds(3);

    /** Far longer than a datagram takes from one end of the cable to the other, with neighbour discovery. */
    private static final int PATIENCE_MILLIS = 300;

    private VethPair net;
    private Link link;
    private NftFence fence;

    @BeforeEach
    void open() throws Exception {
        net = VethPair.create();
        net.ipNear("address add 192.0.2.1/24 dev eth0");
        net.ipNear("address add 192.0.2.10/32 dev eth0 noprefixroute");
        net.ipNear("address add 2001:db8::1/64 dev eth0 nodad");
        net.ipNear("address add 2001:db8::10/128 dev eth0 nodad noprefixroute");
        net.ipFar("address add 192.0.2.2/24 dev eth0");
        net.ipFar("address add 2001:db8::2/64 dev eth0 nodad");
        try (RtnlLinkTable links = net.inNear(RtnlLinkTable::open)) {
            link = links.byName(VethPair.INTERFACE).orElseThrow();
        }
        fence = net.inNear(() -> NftFence.open(TABLE, LONG, System::nanoTime));
    }

    @AfterEach
    void close() {
        if (net != null) {
            fence.close();
            net.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.10", "2001:db8::10"})
    void aGuardedAddressIsReachedOnlyWhileItIsGrantedAndTheLeaseRuns(String address) throws Exception {
        InetAddress ip = InetAddress.ofLiteral(address);
        assertThat(reaches(ip)).as("nothing is guarded yet").isTrue();
        fence.guard(List.of(ip));
        assertThat(reaches(ip)).isFalse();
        assertThat(fence.begin(in(LONG))).isTrue();
        assertThat(reaches(ip)).as("a lease alone opens nothing").isFalse();
        assertThat(fence.grant(List.of(ip))).isTrue();
        assertThat(reaches(ip)).isTrue();
        assertThat(fence.extend(in(LONG))).isTrue();
        assertThat(reaches(ip)).isTrue();
        fence.shut(List.of(ip));
        assertThat(reaches(ip)).isFalse();
        assertThat(fence.extend(in(LONG))).isTrue();
        assertThat(reaches(ip)).as("an extension opens nothing").isFalse();
        fence.shut(List.of(ip));
        fence.remove(List.of(ip));
        assertThat(reaches(ip)).isTrue();
        fence.remove(List.of(ip));
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.10", "2001:db8::10"})
    void whatWasGrantedUnderAFormerLeaseStaysClosedUnderTheNext(String address) throws Exception {
        InetAddress ip = InetAddress.ofLiteral(address);
        useLease(SHORT.multipliedBy(6));
        open(SHORT, ip);
        Thread.sleep(SHORT);
        assertThat(fence.extend(in(LONG))).as("it has run out").isFalse();
        assertThat(reaches(ip)).isFalse();
        assertThat(fence.begin(in(LONG))).isTrue();
        assertThat(reaches(ip)).isFalse();
        assertThat(fence.grant(List.of(ip))).isTrue();
        assertThat(reaches(ip)).isTrue();
        assertThat(fence.begin(in(LONG))).as("while one runs").isTrue();
        assertThat(reaches(ip)).isFalse();
    }

    @Test
    void otherAddressesOfTheMachineAreLeftAlone() throws Exception {
        fence.guard(List.of(InetAddress.ofLiteral("192.0.2.10"), InetAddress.ofLiteral("2001:db8::10")));
        assertThat(reaches(InetAddress.ofLiteral("192.0.2.1"))).isTrue();
        assertThat(reaches(InetAddress.ofLiteral("2001:db8::1"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.10", "2001:db8::10"})
    void isNotReachedByOneWhoKnowsWhereItWas(String address) throws Exception {
        InetAddress ip = InetAddress.ofLiteral(address);
        fence.guard(List.of(ip));
        net.ipFar("neighbour replace " + address + " lladdr " + link.mac() + " dev eth0 nud permanent");
        assertThat(reachesWithoutAsking(ip)).isFalse();
        open(LONG, ip);
        assertThat(reachesWithoutAsking(ip)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.10, 192.0.2.2", "2001:db8::10, 2001:db8::2"})
    void nothingIsSentFromIt(String address, String other) throws Exception {
        InetAddress ip = InetAddress.ofLiteral(address);
        InetAddress far = InetAddress.ofLiteral(other);
        fence.guard(List.of(ip));
        net.ipNear("neighbour replace " + other + " lladdr " + farMac() + " dev eth0 nud permanent");
        try (DatagramSocket receiver = net.inFar(() -> new DatagramSocket(new InetSocketAddress(far, PORT)));
                DatagramSocket sender = net.inNear(() -> new DatagramSocket(new InetSocketAddress(ip, 0)))) {
            assertThatIOException().isThrownBy(() -> send(sender, far, 0)).withMessageContaining("not permitted");
            assertThat(fence.begin(in(LONG))).isTrue();
            assertThatIOException().as("without a grant").isThrownBy(() -> send(sender, far, 0));
            fence.grant(List.of(ip));
            assertThat(arrives(sender, receiver)).isTrue();
        }
    }

    /** With nobody doing anything about it: that is what the fence is for. So short a lease may end before it is used. */
    @ParameterizedTest
    @CsvSource({"192.0.2.10, 200", "192.0.2.10, 500", "2001:db8::10, 500"})
    void nothingThatIsSentAfterTheDeadlineArrives(String address, int millis) throws Exception {
        InetAddress ip = InetAddress.ofLiteral(address);
        Duration lease = Duration.ofMillis(millis);
        useLease(lease);
        fence.guard(List.of(ip));
        long deadline = in(lease);

        var unused = fence.begin(in(Duration.ofMillis(100))) && fence.grant(List.of(ip)) && fence.extend(deadline);

        assertThat(sendAround(deadline, lease, ip)).allMatch(sent -> sent - deadline < 0);
    }

    @Test
    void anExtensionKeepsTheAddressReachablePastTheFormerDeadline() throws Exception {
        InetAddress ip = InetAddress.ofLiteral("192.0.2.10");
        useLease(SHORT.multipliedBy(6));
        open(SHORT, ip);
        assertThat(fence.extend(in(LONG))).isTrue();

        Thread.sleep(SHORT);

        assertThat(reaches(ip)).isTrue();
    }

    /** Sends datagrams until shortly after the deadline, and returns when those that arrived were sent. */
    private List<Long> sendAround(long deadline, Duration lease, InetAddress ip) throws Exception {
        List<Long> arrived = new ArrayList<>();
        try (DatagramSocket receiver = net.inNear(() -> new DatagramSocket(new InetSocketAddress(ip, PORT)));
                DatagramSocket sender = net.inFar(() -> new DatagramSocket())) {
            receiver.setSoTimeout(PATIENCE_MILLIS);
            long sent;
            do {
                sent = System.nanoTime();
                send(sender, ip, sent);
                // So few that they fit the receiver's buffer.
                Thread.sleep(lease.dividedBy(100));
            } while (sent - deadline < 100_000_000);
            while (true) {
                arrived.add(receive(receiver));
            }
        } catch (SocketTimeoutException e) {
            return arrived;
        }
    }

    @Test
    void makesTheTableAnewThatSomebodyTookAway() throws Exception {
        InetAddress ip = InetAddress.ofLiteral("192.0.2.10");
        InetAddress other = InetAddress.ofLiteral("2001:db8::10");
        open(LONG, ip);
        takeTheTableAway();
        assertThat(fence.extend(in(LONG))).isFalse();
        restore();
        assertThat(reaches(ip)).isFalse();
        assertThat(fence.begin(in(LONG))).isTrue();
        assertThat(fence.grant(List.of(ip))).isTrue();
        assertThat(reaches(ip)).isTrue();
        takeTheTableAway();
        assertThat(fence.guard(List.of(other))).isFalse();
        restore();
        assertThat(fence.grant(List.of(other))).as("no lease runs").isFalse();
        assertThat(reaches(ip)).isFalse();
        assertThat(reaches(other)).isFalse();
        takeTheTableAway();
        assertThat(fence.grant(List.of(other))).isFalse();
        fence.shut(List.of(ip, other));
        fence.remove(List.of(ip, other));
        restore();
        assertThat(fence.begin(in(LONG))).isTrue();
    }

    /** Of which a chain of the netdev family would lose its hook. */
    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.10", "2001:db8::10"})
    void staysClosedWhateverBecomesOfTheInterface(String address) throws Exception {
        InetAddress ip = InetAddress.ofLiteral(address);
        fence.guard(List.of(ip));
        // Before Linux 6.2, only an interface that is down can be renamed.
        net.inNear(() -> Files.writeString(Path.of("/proc/sys/net/ipv6/conf/eth0/keep_addr_on_down"), "1"));
        net.ipNear("link set eth0 down");
        net.ipNear("link set eth0 name wan0 up");
        await(() -> reaches(InetAddress.ofLiteral("192.0.2.1")) && reaches(InetAddress.ofLiteral("2001:db8::1")));
        assertThat(reaches(ip)).as("renamed").isFalse();
        net.ipNear("link add br0 type bridge");
        net.ipNear("link set br0 up");
        net.ipNear("link set wan0 master br0");
        net.ipNear("address add " + address + (address.contains(":") ? "/64 nodad" : "/24") + " dev br0");
        assertThat(reaches(ip)).as("a bridge's port").isFalse();
        open(LONG, ip);
        assertThat(reaches(ip)).isTrue();
    }

    @Test
    void replacesTheTableOfAnEarlierLife() throws Exception {
        InetAddress ip = InetAddress.ofLiteral("192.0.2.10");
        fence.guard(List.of(ip));
        try (NftFence next = net.inNear(() -> NftFence.open(TABLE, LONG, System::nanoTime))) {
            assertThat(reaches(ip)).isTrue();
            assertThat(fence.guard(List.of(ip)))
                    .as("the earlier life's commands")
                    .isFalse();
            next.guard(List.of(ip));
            assertThat(reaches(ip)).isFalse();
            next.remove(List.of(ip));
        }
        assertThat(reaches(ip)).isTrue();
        fence.remove(List.of(ip));
    }

    @Test
    void theTableOfAnEarlierLifeIsRemovedForOneThatDoesWithout() throws Exception {
        InetAddress ip = InetAddress.ofLiteral("192.0.2.10");
        fence.guard(List.of(ip));
        net.inNear(() -> {
            NftFence.removeLeftover(TABLE, OwnerSocket.NONE);
            NftFence.removeLeftover(TABLE, OwnerSocket.NONE);
            NftFence.removeLeftover("quorumvip_1", OwnerSocket.NONE);
            return true;
        });
        assertThat(reaches(ip)).isTrue();
        fence.remove(List.of(ip));
    }

    /** More than fit one message, of both families. */
    @Test
    void manyAddressesAreGuardedGrantedAndLetGoTogether() throws Exception {
        InetAddress four = InetAddress.ofLiteral("192.0.2.10");
        InetAddress six = InetAddress.ofLiteral("2001:db8::10");
        List<InetAddress> all = new ArrayList<>();
        for (int i = 0; i < 1_500; i++) {
            all.add(InetAddress.ofLiteral("10.1." + i / 250 + "." + i % 250));
            all.add(InetAddress.ofLiteral("2001:db8:1::" + Integer.toHexString(i + 1)));
        }
        all.add(four);
        all.add(six);
        fence.guard(all);
        assertThat(reaches(four)).isFalse();
        assertThat(reaches(six)).isFalse();
        assertThat(fence.begin(in(LONG))).isTrue();
        assertThat(fence.grant(all)).isTrue();
        assertThat(fence.extend(in(LONG))).isTrue();
        assertThat(reaches(four)).isTrue();
        assertThat(reaches(six)).isTrue();
        fence.shut(List.of(four));
        assertThat(reaches(four)).isFalse();
        assertThat(reaches(six)).isTrue();
        assertThat(fence.begin(in(LONG))).isTrue();
        assertThat(reaches(six)).isFalse();
        fence.remove(all);
        assertThat(reaches(four)).isTrue();
        assertThat(reaches(six)).isTrue();
    }

    /** The kernel's part of the argument: wherever the process stops, what it sends afterwards has no effect. */
    @ParameterizedTest
    @CsvSource({"ARP, LOOPBACK", "IPV4, LOOPBACK", "IPV6, LOOPBACK", "ARP, TRANSACTION", "IPV6, TRANSACTION"})
    void aCommandNeedsItsPermitAndAnExtensionNeedsALease(PacketFamily family, PacketPath.Route route) throws Exception {
        try (Commands own = new Commands(family)) {
            own.path.use(family, route);
            Key expired = own.permit(1);
            await(() ->
                    own.path.find(family, FenceTable.PERMITS, List.of(expired)).isEmpty());
            own.path.send(own.lease(Verb.BEGIN, expired));
            own.path.send(own.lease(Verb.BEGIN, GateCommand.permit(family, 2)));
            own.path.send(own.lease(Verb.EXTEND, own.lastingPermit()));
            assertThat(own.leaseRuns()).isFalse();
            own.path.send(own.lease(Verb.BEGIN, own.lastingPermit()));
            await(own::leaseRuns);
        }
    }

    /** Even with a permit, and whatever marks other rules set: no rule of the fence looks at them. */
    @ParameterizedTest
    @EnumSource(PacketFamily.class)
    void aCommandNeedsTheSecretAndTheLoopbackInterface(PacketFamily family) throws Exception {
        try (Commands own = new Commands(family);
                FramePort far =
                        net.inFar(() -> new PcapFramePorts().open(VethPair.INTERFACE, new FrameListener() {}))) {
            GateCommand valid = own.lease(Verb.BEGIN, own.lastingPermit());
            own.path.send(new GateCommand(
                    family, UUID.randomUUID(), valid.verb(), valid.permit(), valid.millis(), valid.subject()));
            far.send(ByteBuffer.allocate(14 + valid.toBytes().length)
                    .put(link.mac().toBytes())
                    .put(farMac().toBytes())
                    .putShort((short) family.etherType())
                    .put(valid.toBytes())
                    .array());
            assertThat(reaches(InetAddress.ofLiteral("192.0.2.1")))
                    .as("a later packet")
                    .isTrue();
            assertThat(own.leaseRuns()).isFalse();
            own.path.send(valid);
            await(own::leaseRuns);
        }
    }

    /** Any user may read a saved ruleset with the secret, and send datagrams through the loopback interface. */
    @Test
    void aDatagramIsNoCommand() throws Exception {
        PacketFamily family = PacketFamily.IPV4; // with IPv6, the UDP header would be in the place of the secret
        int headers = 28;
        InetAddress here = InetAddress.ofLiteral("127.0.0.1");
        try (Commands own = new Commands(family);
                DatagramSocket socket = net.inNear(() -> new DatagramSocket(new InetSocketAddress(here, PORT)))) {
            own.kernel.commit(
                    List.of(new NftChange.AddElements(family.number(), FenceTable.PERMITS, List.of(Key.of(here)), 0)));
            byte[] command = own.lease(Verb.BEGIN, Key.of(here)).toBytes();
            socket.send(new DatagramPacket(command, headers, command.length - headers, here, PORT));
            socket.setSoTimeout(PATIENCE_MILLIS);
            receive(socket);
            assertThat(own.leaseRuns()).isFalse();
        }
    }

    @Test
    void nothingButCreatingTheTablesTakesATransaction() throws Exception {
        List<InetAddress> ips = List.of(InetAddress.ofLiteral("192.0.2.10"), InetAddress.ofLiteral("2001:db8::10"));
        try (Ruleset ruleset = net.inNear(Ruleset::new)) {
            int generation = ruleset.generation();
            assertThat(fence.guard(ips) && fence.begin(in(LONG)) && fence.grant(ips) && fence.extend(in(LONG)))
                    .isTrue();
            fence.shut(ips);
            fence.remove(ips);
            assertThat(ruleset.generation()).isEqualTo(generation);
        }
    }

    /** An MTU below 1280 removes IPv6 from an interface. */
    @ParameterizedTest
    @CsvSource({
        "disable_ipv6, false",
        "disable_ipv6, true",
        "link set lo mtu 1000, false",
        "link set lo mtu 1000, true",
        "address flush dev lo, false",
        "address flush dev lo, true",
        "rp_filter, false"
    })
    void fencesBothFamiliesDespiteAnUnusualLoopbackInterface(String change, boolean beforeStart) throws Exception {
        List<InetAddress> ips = List.of(FOUR, SIX);
        assertThat(fence.guard(ips) && fence.begin(in(LONG)) && fence.grant(ips))
                .isTrue();
        switch (change) {
            case "disable_ipv6" -> sysctl("ipv6/conf/lo/disable_ipv6", 1);
            case "rp_filter" -> sysctl("ipv4/conf/all/rp_filter", 1);
            default -> net.ipNear(change);
        }
        if (beforeStart) {
            useLease(LONG);
            assertThat(fence.guard(ips) && fence.begin(in(LONG)) && fence.grant(ips))
                    .isTrue();
        }
        try (Ruleset ruleset = net.inNear(Ruleset::new)) {
            int generation = ruleset.generation();
            assertThat(fence.extend(in(LONG))).isTrue();
            assertThat(fence.extend(in(LONG))).as("no family has lapsed").isTrue();
            for (InetAddress ip : ips) {
                assertThat(fence.rehearse(AddressFamily.of(ip), in(LONG))).isTrue();
                assertThat(reaches(ip)).isTrue();
                fence.shut(List.of(ip));
                assertThat(reaches(ip)).isFalse();
                assertThat(fence.rehearse(AddressFamily.of(ip), in(LONG))).isTrue();
                assertThat(reaches(ip)).isFalse();
            }
            assertThat(ruleset.generation()).as("no transaction").isEqualTo(generation);
        }
    }

    @Test
    void keepsIpv4OpenWhileIpv6IsDisabledAndOpensNoOldGateAfterwards() throws Exception {
        List<InetAddress> ips = List.of(FOUR, SIX);
        assertThat(fence.guard(ips) && fence.begin(in(LONG)) && fence.grant(ips))
                .isTrue();
        sysctl("ipv6/conf/all/disable_ipv6", 1);

        assertThat(fence.extend(in(LONG))).isTrue();
        assertThat(fence.failure(AddressFamily.IPV6).map(Failure::cause)).contains(FenceFault.IPV6_DISABLED);
        assertThatIOException().isThrownBy(() -> fence.shut(List.of(SIX))).withMessageContaining("disable_ipv6");
        assertThat(fence.rehearse(AddressFamily.IPV6, in(LONG))).isFalse();
        assertThat(fence.extend(in(LONG))).isTrue();
        assertThat(reaches(FOUR)).isTrue();

        sysctl("ipv6/conf/all/disable_ipv6", 0);
        net.ipNear("address add 2001:db8::1/64 dev eth0 nodad");
        net.ipNear("address add 2001:db8::10/128 dev eth0 nodad noprefixroute");
        assertThat(fence.rehearse(AddressFamily.IPV6, in(LONG))).isTrue();
        await(() -> reaches(InetAddress.ofLiteral("2001:db8::1")));
        assertThat(reaches(SIX)).isFalse();
        assertThat(fence.grant(List.of(SIX))).isTrue();
        assertThat(reaches(SIX)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "arp off, LOOPBACK_WITHOUT_ARP, false",
        "arp off, LOOPBACK_WITHOUT_ARP, true",
        "down, LOOPBACK_DOWN, false",
        "mtu 40, FILTERED, true"
    })
    void usesTransactionsWherePacketsDoNotArrive(String setting, FenceFault fault, boolean beforeStart)
            throws Exception {
        List<InetAddress> ips = List.of(FOUR, SIX);
        if (!beforeStart) {
            assertThat(fence.guard(ips) && fence.begin(in(LONG)) && fence.grant(ips))
                    .isTrue();
        }
        net.ipNear("link set lo " + setting);
        if (beforeStart) {
            useLease(LONG);
            assertThat(fence.guard(ips) && fence.begin(in(LONG)) && fence.grant(ips))
                    .isTrue();
        }

        assertThat(fence.extend(in(LONG))).isTrue();
        assertThat(fence.extend(in(LONG))).as("no family has lapsed").isTrue();
        assertThat(fence.whyTransactions()).contains(fault);
        for (InetAddress ip : ips) {
            assertThat(reaches(ip)).isTrue();
            fence.shut(List.of(ip));
            assertThat(reaches(ip)).isFalse();
            assertThat(fence.rehearse(AddressFamily.of(ip), in(LONG))).isTrue();
            fence.remove(List.of(ip));
            assertThat(reaches(ip)).isTrue();
        }
    }

    @Test
    void aLeaseThatTransactionsSetEndsInTimeAndCannotBeExtendedAfterwards() throws Exception {
        net.ipNear("link set lo arp off");
        useLease(SHORT.multipliedBy(6));
        open(SHORT, FOUR);
        Thread.sleep(SHORT);
        try (Ruleset ruleset = net.inNear(Ruleset::new)) {
            assertThat(ruleset.keys(new Ruleset.Table(PacketFamily.ARP.number(), TABLE), FenceTable.LEASE))
                    .isEmpty();
        }
        assertThat(fence.extend(in(LONG))).isFalse();
        assertThat(reaches(FOUR)).isFalse();
    }

    private void sysctl(String name, int value) throws Exception {
        net.inNear(() -> Files.writeString(Path.of("/proc/sys/net", name), Integer.toString(value)));
    }

    /** Tables beside the fence's, whose commands the test writes itself. */
    private final class Commands implements AutoCloseable {
        private static final String OWN = "quorumvip_8801";

        final NftChannel kernel = net.inNear(() -> NftChannel.open(OWN));
        private final CommandChain chain = CommandChain.forLease(LONG);
        final PacketPath path = net.inNear(() -> LoopbackPath.open(kernel, chain));
        private final PacketFamily family;

        Commands(PacketFamily family) throws Exception {
            this.family = family;
            kernel.commit(FenceTable.anew(new FenceTable.Content(OWN, Optional.empty(), chain, List::of, List.of())));
        }

        Key permit(int number) {
            Key permit = GateCommand.permit(family, number);
            int millis = CommandChain.PERMITS.getLast();
            path.send(new GateCommand(family, chain.secret(), Verb.PERMIT, permit, millis, GateCommand.nobody(family)));
            return permit;
        }

        Key lastingPermit() throws IOException {
            Key permit = GateCommand.permit(family, 99);
            kernel.commit(List.of(new NftChange.AddElements(family.number(), FenceTable.PERMITS, List.of(permit), 0)));
            return permit;
        }

        GateCommand lease(Verb verb, Key permit) {
            return new GateCommand(
                    family, chain.secret(), verb, permit, chain.steps().last(), GateCommand.nobody(family));
        }

        boolean leaseRuns() throws IOException {
            return !path.find(family, FenceTable.LEASE, FenceTable.protocol(family))
                    .isEmpty();
        }

        @Override
        public void close() {
            path.close();
            kernel.close();
        }
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long deadline = in(LONG);
        while (!condition.call()) {
            assertThat(System.nanoTime() - deadline).as("still waiting").isNegative();
            Thread.sleep(10);
        }
    }

    private void useLease(Duration lease) throws Exception {
        fence.close();
        fence = net.inNear(() -> NftFence.open(TABLE, lease, System::nanoTime));
    }

    private void restore() throws Exception {
        try (NftChannel kernel = net.inNear(() -> NftChannel.open(TABLE))) {
            fence.restore(kernel);
        }
    }

    private void open(Duration lease, InetAddress ip) throws Exception {
        fence.guard(List.of(ip));
        assertThat(fence.begin(in(lease)) && fence.grant(List.of(ip))).isTrue();
    }

    private void takeTheTableAway() throws Exception {
        try (NftChannel somebody = net.inNear(() -> NftChannel.open(TABLE))) {
            somebody.commit(FenceTable.gone(PacketFamily.ALL));
        }
    }

    /** As one does who has never heard of the address, and asks first who has it. */
    private boolean reaches(InetAddress ip) throws Exception {
        net.ipFar("neighbour flush dev eth0");
        return reachesWithoutAsking(ip);
    }

    private MacAddress farMac() throws Exception {
        try (RtnlLinkTable links = net.inFar(RtnlLinkTable::open)) {
            return links.byName(VethPair.INTERFACE).orElseThrow().mac();
        }
    }

    private boolean reachesWithoutAsking(InetAddress ip) throws Exception {
        try (DatagramSocket receiver = net.inNear(() -> new DatagramSocket(new InetSocketAddress(ip, PORT)));
                DatagramSocket sender = net.inFar(() -> new DatagramSocket())) {
            return arrives(sender, receiver);
        }
    }

    private static boolean arrives(DatagramSocket sender, DatagramSocket receiver) throws IOException {
        receiver.setSoTimeout(PATIENCE_MILLIS);
        send(sender, receiver.getLocalAddress(), 0);
        try {
            receive(receiver);
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }

    private static void send(DatagramSocket sender, InetAddress to, long content) throws IOException {
        byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(content).array();
        sender.send(new DatagramPacket(bytes, bytes.length, to, PORT));
    }

    private static long receive(DatagramSocket receiver) throws IOException {
        byte[] bytes = new byte[Long.BYTES];
        receiver.receive(new DatagramPacket(bytes, bytes.length));
        return ByteBuffer.wrap(bytes).getLong();
    }

    private static long in(Duration span) {
        return System.nanoTime() + span.toNanos();
    }
}
