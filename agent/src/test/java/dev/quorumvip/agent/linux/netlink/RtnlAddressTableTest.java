package dev.quorumvip.agent.linux.netlink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.AddressTableContract;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.NetworkEvent.AddressAdded;
import dev.quorumvip.agent.serving.address.NetworkEvent.AddressRemoved;
import dev.quorumvip.agent.testkit.VethPair;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RtnlAddressTableTest extends AddressTableContract {
    private static final Duration LIFETIME = Duration.ofSeconds(30);

    private VethPair net;
    private RtnlAddressTable table;
    private int interfaceIndex;
    private InetAddress vip;

    @BeforeEach
    void open() throws Exception {
        net = VethPair.create();
        table = net.inNear(RtnlAddressTable::open);
        try (RtnlLinkTable links = net.inNear(RtnlLinkTable::open)) {
            interfaceIndex = links.byName(VethPair.INTERFACE).orElseThrow().index();
        }
        vip = InetAddress.getByName("192.0.2.10");
    }

    @AfterEach
    void close() {
        if (net != null) {
            table.close();
            net.close();
        }
    }

    @Override
    protected AddressTable table() {
        return table;
    }

    @Override
    protected int interfaceIndex() {
        return interfaceIndex;
    }

    @Test
    void bindsAddressesWithTheRightFlags() throws Exception {
        table.bind(interfaceIndex, vip, 32, LIFETIME);
        table.bind(interfaceIndex, InetAddress.getByName("2001:db8::10"), 128, LIFETIME);
        assertThat(net.ipNear("-4 address show dev eth0")).contains("192.0.2.10/32", "scope global", "noprefixroute");
        assertThat(net.ipNear("-6 address show dev eth0 scope global"))
                .contains("2001:db8::10/128", "scope global", "deprecated", "nodad", "noprefixroute")
                .doesNotContain("tentative");
        assertThat(net.ipNear("route show")).doesNotContain("192.0.2.10");
    }

    /** An address that is added again is listed last, for example after a DHCP client got a new lease. */
    @Test
    void staysBehindTheMachinesOwnAddressAfterThatWasAddedAgain() throws Exception {
        net.ipNear("address add 192.0.2.1/24 dev eth0");
        bindBoth();
        net.ipNear("route add default dev eth0");
        net.ipNear("address del 192.0.2.1/24 dev eth0");
        keepBehindOwn();
        assertThat(sourceTowards("203.0.113.9")).as("while there is no other").contains("src 192.0.2.10 ");
        net.ipNear("address add 192.0.2.1/24 dev eth0");
        assertThat(table.keepBehindOwn(all(), LIFETIME)).isTrue();
        assertThat(ipv4()).containsExactly("192.0.2.1", "192.0.2.10", "192.0.2.11");
        assertThat(sourceTowards("203.0.113.9")).contains("src 192.0.2.1 ");
        assertThat(net.ipNear("-4 address show dev eth0")).contains("192.0.2.10/32 scope global");
    }

    @Test
    void doesNotReorderAVipThatIsAlreadyInOrder() throws Exception {
        net.ipNear("address add 192.0.2.1/24 dev eth0");
        bindBoth();
        assertThat(table.keepBehindOwn(all(), LIFETIME.multipliedBy(10))).isFalse();
        assertThat(find(vip).orElseThrow().validLifetime())
                .hasValueSatisfying(left -> assertThat(left).isLessThanOrEqualTo(LIFETIME));
    }

    @Test
    void addsNoMissingAddress() throws Exception {
        net.ipNear("address add 192.0.2.1/24 dev eth0");
        keepBehindOwn();
        assertThat(ipv4()).containsExactly("192.0.2.1");
    }

    @Test
    void anIpv6VipIsTheSourceOnlyWhileItsInterfaceHasNoOtherAddress() throws Exception {
        List<AddressOnLink> vips = List.of(AddressOnLink.single(interfaceIndex, InetAddress.ofLiteral("2001:db8::10")));
        net.ipNear("address add fd00::1/128 dev lo");
        net.ipNear("-6 route add default dev eth0");
        assertThat(table.bindAll(vips, LIFETIME)).isEmpty();
        assertThat(table.extendAll(vips, LIFETIME)).isEmpty();

        assertThat(table.keepBehindOwn(vips, LIFETIME)).isTrue();
        assertThat(table.extendAll(vips, LIFETIME)).isEmpty();
        assertThat(table.keepBehindOwn(vips, LIFETIME)).isFalse();
        assertThat(sourceTowards("2001:db8::99")).contains("src 2001:db8::10 ");

        net.ipNear("address add 2001:db8:1::1/64 dev eth0 nodad");
        assertThat(table.keepBehindOwn(vips, LIFETIME)).isTrue();
        assertThat(table.extendAll(vips, LIFETIME)).isEmpty();
        assertThat(sourceTowards("2001:db8::99")).contains("src 2001:db8:1::1 ");
    }

    /** The kernel forgets all routes of an interface that loses its last address. */
    @Test
    void keepsOtherRoutesWhenAVipIsAddedAgain() throws Exception {
        bindBoth();
        net.ipNear("route add 203.0.113.0/24 dev eth0");
        net.ipNear("route add 198.51.100.0/24 dev eth0 src 192.0.2.10");
        net.ipNear("address add 192.0.2.1/24 dev eth0");
        assertThat(table.keepBehindOwn(all(), LIFETIME)).isTrue();
        assertThat(net.ipNear("route show")).contains("203.0.113.0/24", "198.51.100.0/24");
    }

    @Test
    void keepsOtherRoutesWhenTheLastVipIsRemoved() throws Exception {
        net.ipNear("route add 203.0.113.0/24 dev eth0 metric 7");
        net.ipNear("route add 10.0.0.0/8 via 203.0.113.1 dev eth0 proto static table 99");
        String before = net.ipNear("-4 route show table all");
        bindBoth();
        keepBehindOwn();
        assertThat(table.unbindAll(all())).isEmpty();
        assertThat(ipv4()).isEmpty();
        assertThat(net.ipNear("-4 route show table all")).isEqualTo(before);
    }

    private void bindBoth() throws Exception {
        assertThat(table.bindAll(all(), LIFETIME)).isEmpty();
    }

    private void keepBehindOwn() throws Exception {
        table.keepBehindOwn(all(), LIFETIME);
    }

    private List<AddressOnLink> all() throws Exception {
        return List.of(
                AddressOnLink.single(interfaceIndex, vip),
                AddressOnLink.single(interfaceIndex, InetAddress.getByName("192.0.2.11")));
    }

    /** The interface's addresses, as applications see them. */
    private List<String> ipv4() throws Exception {
        return table.list().stream()
                .filter(a -> a.interfaceIndex() == interfaceIndex && a.ip() instanceof Inet4Address)
                .map(a -> a.ip().getHostAddress())
                .toList();
    }

    private String sourceTowards(String destination) {
        return net.ipNear("-o route get " + destination);
    }

    @Test
    void recognisesItsOwnAddresses() throws Exception {
        net.ipNear("address add 192.0.2.1/24 dev eth0");
        BoundAddress stranger = find(InetAddress.getByName("192.0.2.1")).orElseThrow();
        assertThat(stranger.ours()).isFalse();
        assertThat(stranger.prefixLength()).isEqualTo(24);
        assertThat(stranger.validLifetime()).isEmpty();
        table.bind(interfaceIndex, vip, 32, LIFETIME);
        assertThat(table.listOurs()).extracting(BoundAddress::ip).containsExactly(vip);
    }

    @Test
    void replacesAddressesThatOthersAdded() throws Exception {
        InetAddress ipv6 = InetAddress.getByName("2001:db8::10");
        net.ipNear("address add 192.0.2.10/32 dev eth0");
        net.ipNear("address add 2001:db8::10/64 dev eth0 nodad");
        table.bind(interfaceIndex, vip, 32, LIFETIME);
        table.bind(interfaceIndex, ipv6, 128, LIFETIME);
        assertThat(table.listOurs())
                .extracting(BoundAddress::ip, BoundAddress::prefixLength)
                .containsExactlyInAnyOrder(tuple(vip, 32), tuple(ipv6, 128));
    }

    @Test
    void replacesAnAddressThatFailedDuplicateDetection() throws Exception {
        InetAddress ipv6 = InetAddress.getByName("2001:db8::10");
        net.ipFar("address add 2001:db8::99/64 dev eth0 nodad");
        net.ipFar("address add 2001:db8::10/64 dev eth0 nodad");
        Events events = new Events();
        try (RtnlNetworkEvents notifications = new RtnlNetworkEvents()) {
            net.inNear(() -> {
                notifications.start(events::add);
                return true;
            });
            net.ipNear("address add 2001:db8::10/64 dev eth0");
            events.await(
                    AddressAdded.class,
                    Duration.ofSeconds(60),
                    added -> net.ipNear("address show dev eth0 to 2001:db8::10").contains("dadfailed"));
        }
        net.ipFar("address del 2001:db8::10/64 dev eth0");
        net.ipNear("route add 2001:db8::/64 dev eth0");
        table.bind(interfaceIndex, ipv6, 128, LIFETIME);
        assertThat(net.inFar(() -> ipv6.isReachable(60_000))).isTrue();
    }

    @Test
    void removesOnlyThePrimaryAddressOfASubnet() throws Exception {
        net.ipNear("address add 192.0.2.10/24 dev eth0");
        net.ipNear("address add 192.0.2.1/24 dev eth0");
        assertThat(net.ipNear("address show dev eth0 to 192.0.2.1")).contains("secondary");
        assertThat(table.unbindAll(table.underEveryPrefix(List.of(AddressOnLink.single(interfaceIndex, vip)))))
                .isEmpty();
        assertThat(find(vip)).isEmpty();
        assertThat(find(InetAddress.getByName("192.0.2.1"))).isPresent();
    }

    @Test
    void answersAcrossTheWireWhileBound() throws Exception {
        net.ipFar("address add 192.0.2.99/24 dev eth0");
        table.bind(interfaceIndex, vip, 32, LIFETIME);
        net.ipNear("route add 192.0.2.0/24 dev eth0");
        assertThat(net.inFar(() -> vip.isReachable(60_000))).isTrue();
        table.unbind(interfaceIndex, vip, 32);
        assertThat(net.inFar(() -> vip.isReachable(200))).isFalse();
    }

    @Test
    void theKernelRemovesAnAddressAfterItsLifetime() throws Exception {
        Events events = new Events();
        RtnlNetworkEvents notifications = new RtnlNetworkEvents();
        try (notifications) {
            net.inNear(() -> {
                notifications.start(events::add);
                return true;
            });
            InetAddress ipv6 = InetAddress.getByName("2001:db8::10");
            table.bind(interfaceIndex, vip, 32, Duration.ofMillis(500));
            table.bind(interfaceIndex, ipv6, 128, Duration.ofSeconds(1));
            for (int i = 0; i < 2; i++) {
                events.await(
                        AddressRemoved.class, Duration.ofSeconds(60), gone -> gone.interfaceIndex() == interfaceIndex);
            }
            assertThat(table.listOurs()).isEmpty();
        }
    }

    @Test
    void refusesAChangeWithoutCapability() {
        assertThatExceptionOfType(NetlinkException.class)
                .isThrownBy(() -> WithoutCapabilities.call(() -> {
                    table.bind(interfaceIndex, vip, 32, LIFETIME);
                    return true;
                }))
                .withMessageContaining("192.0.2.10/32")
                .satisfies(e -> {
                    assertThat(e.errno()).isEqualTo(Errno.EPERM);
                    assertThat(e.request()).isEqualTo("bind 192.0.2.10/32 on interface " + interfaceIndex);
                });
        assertThatExceptionOfType(NetlinkException.class)
                .isThrownBy(() -> WithoutCapabilities.call(() -> table.unbind(interfaceIndex, vip, 32)))
                .satisfies(e -> assertThat(e.errno()).isEqualTo(Errno.EPERM));
    }

    @Test
    void listsWithoutCapability() throws Exception {
        assertThat(WithoutCapabilities.call(() -> table.list()))
                .extracting(BoundAddress::ip)
                .contains(InetAddress.getLoopbackAddress());
    }

    @Test
    void recognisesAMissingInterface() {
        assertThatExceptionOfType(NetlinkException.class)
                .isThrownBy(() -> table.bind(99_999, vip, 32, LIFETIME))
                .satisfies(e -> assertThat(e.isNoSuchInterface()).isTrue());
    }

    @Test
    void containsTheKernelsMessage() {
        assertThatExceptionOfType(NetlinkException.class)
                .isThrownBy(() -> table.bind(interfaceIndex, vip, 33, LIFETIME))
                .withMessageMatching("cannot bind .*: ipv4: Invalid prefix length.* \\(EINVAL\\)");
    }

    @Test
    void givesEachThreadItsOwnAnswer() throws Exception {
        List<Callable<Boolean>> calls = new ArrayList<>();
        for (int thread = 0; thread < 4; thread++) {
            InetAddress ip = InetAddress.getByName("192.0.2." + (100 + thread));
            calls.add(() -> {
                for (int i = 0; i < 200; i++) {
                    table.bind(interfaceIndex, ip, 32, LIFETIME);
                    assertThat(table.listOurs()).extracting(BoundAddress::ip).contains(ip);
                    assertThat(table.unbind(interfaceIndex, ip, 32)).isTrue();
                    assertThat(table.unbind(interfaceIndex, ip, 32)).isFalse();
                }
                return true;
            });
        }
        try (var threads = Executors.newFixedThreadPool(4)) {
            for (Future<Boolean> result : threads.invokeAll(calls)) {
                assertThat(result.get()).isTrue();
            }
        }
    }

    @Test
    void listsManyAddresses() throws Exception {
        for (int i = 0; i < 1000; i++) {
            byte[] ip = {10, 9, (byte) (i / 256), (byte) i};
            table.bind(interfaceIndex, InetAddress.getByAddress(ip), 32, LIFETIME);
        }
        assertThat(table.listOurs())
                .extracting(BoundAddress::ip)
                .doesNotHaveDuplicates()
                .hasSize(1000);
    }

    @Test
    void failsAfterClose() {
        table.close();
        table.close();
        assertThatExceptionOfType(NetlinkException.class)
                .isThrownBy(table::list)
                .satisfies(e -> assertThat(e.errno()).isEqualTo(Errno.EBADF));
    }
}
