package dev.quorumvip.agent.linux.netlink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.address.NetworkEvent.AddressAdded;
import dev.quorumvip.agent.serving.address.NetworkEvent.AddressRemoved;
import dev.quorumvip.agent.serving.address.NetworkEvent.LinkChanged;
import dev.quorumvip.agent.serving.address.NetworkEvent.LinkRemoved;
import dev.quorumvip.agent.serving.address.NetworkEvent.Resync;
import dev.quorumvip.agent.testkit.VethPair;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RtnlNetworkEventsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Events events = new Events();
    private VethPair net;
    private RtnlNetworkEvents notifications;
    private Link eth0;

    @BeforeEach
    void open() throws Exception {
        net = VethPair.create();
        try (RtnlLinkTable links = net.inNear(RtnlLinkTable::open)) {
            eth0 = links.byName("eth0").orElseThrow();
        }
        notifications = new RtnlNetworkEvents();
    }

    @AfterEach
    void close() {
        if (net != null) {
            notifications.close();
            net.close();
        }
    }

    @Test
    void reportsAnAddressThatIsAddedAndRemoved() throws Exception {
        start(events::add);
        InetAddress vip = InetAddress.getByName("192.0.2.10");
        net.ipNear("address add 192.0.2.10/32 dev eth0");
        AddressAdded added = events.await(
                AddressAdded.class, PATIENCE, event -> event.address().ip().equals(vip));
        assertThat(added.address().ours()).isFalse();
        assertThat(added.address().interfaceIndex()).isEqualTo(eth0.index());
        net.ipNear("address del 192.0.2.10/32 dev eth0");
        AddressRemoved removed =
                events.await(AddressRemoved.class, PATIENCE, event -> event.ip().equals(vip));
        assertThat(removed).isEqualTo(new AddressRemoved(eth0.index(), vip, 32));
    }

    @Test
    void reportsIpv6Addresses() throws Exception {
        start(events::add);
        InetAddress vip = InetAddress.getByName("2001:db8::10");
        net.ipNear("address add 2001:db8::10/128 dev eth0 nodad");
        net.ipNear("address del 2001:db8::10/128 dev eth0");
        AddressRemoved removed =
                events.await(AddressRemoved.class, PATIENCE, event -> event.ip().equals(vip));
        assertThat(removed.prefixLength()).isEqualTo(128);
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.10, 192.0.2.11, 32", "2001:db8::10, 2001:db8::11, 128"})
    void canLeaveOutOurAdditionsAndNothingElse(String vip, String other, int prefixLength) throws Exception {
        InetAddress ours = InetAddress.ofLiteral(vip);
        notifications = RtnlNetworkEvents.withoutOwnAdditions();
        List<InetAddress> added = new CopyOnWriteArrayList<>();
        start(event -> {
            if (event instanceof AddressAdded addition) {
                added.add(addition.address().ip());
            }
            events.add(event);
        });
        try (RtnlAddressTable table = net.inNear(RtnlAddressTable::open)) {
            table.bind(eth0.index(), ours, prefixLength, PATIENCE);
            table.extend(eth0.index(), ours, prefixLength, PATIENCE);
            assumeTrue(
                    table.list().stream().anyMatch(BoundAddress::ours),
                    "skipped: before Linux 5.18 the kernel does not say whose an address is");
            table.unbind(eth0.index(), ours, prefixLength);
        }
        events.await(AddressRemoved.class, PATIENCE, event -> event.ip().equals(ours));
        net.ipNear("address add " + other + "/" + prefixLength + " dev eth0");
        events.await(AddressAdded.class, PATIENCE, event -> event.address().ip().equals(InetAddress.ofLiteral(other)));
        // The kernel's link-local addresses have a protocol number too.
        net.ipNear("link set eth0 down");
        net.ipNear("link set eth0 addrgenmode eui64");
        net.ipNear("link set eth0 up");
        events.await(AddressAdded.class, PATIENCE, event -> event.address().ip().isLinkLocalAddress());
        net.ipNear("link del eth0");
        events.await(LinkRemoved.class, PATIENCE, event -> event.index() == eth0.index());
        assertThat(added).doesNotContain(ours);
    }

    @Test
    void reportsLostAndRegainedCarrier() throws Exception {
        start(events::add);
        net.ipFar("link set eth0 down");
        Link lost = events.await(
                        LinkChanged.class,
                        PATIENCE,
                        event -> isEth0(event) && !event.link().carrier())
                .link();
        assertThat(lost.up()).isTrue();
        net.ipFar("link set eth0 up");
        events.await(
                LinkChanged.class,
                PATIENCE,
                event -> isEth0(event) && event.link().carrier());
    }

    @Test
    void reportsANewName() throws Exception {
        start(events::add);
        net.ipNear("link set eth0 down");
        net.ipNear("link set eth0 name lan0");
        LinkChanged renamed = events.await(
                LinkChanged.class, PATIENCE, event -> event.link().name().equals("lan0"));
        assertThat(renamed.link().index()).isEqualTo(eth0.index());
        assertThat(renamed.link().mac()).isEqualTo(eth0.mac());
    }

    @Test
    void reportsARemovedInterfaceAndItsAddresses() throws Exception {
        net.ipNear("address add 192.0.2.10/32 dev eth0");
        start(events::add);
        net.ipNear("link del eth0");
        events.await(
                AddressRemoved.class,
                PATIENCE,
                event -> event.ip().getHostAddress().equals("192.0.2.10"));
        LinkRemoved removed = events.await(LinkRemoved.class, PATIENCE, event -> event.index() == eth0.index());
        assertThat(removed.name()).isEqualTo("eth0");
    }

    @Test
    void ignoresAnInterfaceThatLeavesABridge() throws Exception {
        net.ipNear("link add br0 type bridge");
        net.ipNear("link set eth0 master br0");
        start(events::add);
        net.ipNear("link set eth0 nomaster");
        net.ipNear("link del br0");
        LinkRemoved first = events.await(LinkRemoved.class, PATIENCE, event -> true);
        assertThat(first.name()).as("the bridge, not its former port").isEqualTo("br0");
    }

    @Test
    void requestsAResyncAfterAnOverflowAndReportsLaterChanges() throws Exception {
        notifications = new RtnlNetworkEvents(4096, true);
        CountDownLatch busy = new CountDownLatch(1);
        CountDownLatch overrun = new CountDownLatch(1);
        CountDownLatch listing = new CountDownLatch(1);
        CountDownLatch listed = new CountDownLatch(1);
        start(event -> {
            busy.countDown();
            awaitQuietly(overrun);
            if (event instanceof Resync) {
                listing.countDown();
                awaitQuietly(listed);
            }
            events.add(event);
        });
        net.ipNear("address add 192.0.2.1/32 dev eth0");
        assertThat(busy.await(60, TimeUnit.SECONDS)).isTrue();
        try (RtnlAddressTable table = net.inNear(RtnlAddressTable::open)) {
            for (int i = 0; i < 200; i++) {
                table.bind(eth0.index(), InetAddress.getByName("192.0.2.10"), 32, Duration.ofSeconds(9));
            }
        }
        overrun.countDown();
        assertThat(listing.await(60, TimeUnit.SECONDS)).isTrue();
        // Too late for the list that a listener makes now, and so not to be lost.
        net.ipNear("address add 192.0.2.3/32 dev eth0");
        listed.countDown();
        events.await(
                AddressAdded.class,
                PATIENCE,
                event -> event.address().ip().getHostAddress().equals("192.0.2.3"));
    }

    @Test
    void continuesAfterAFailureOfTheListener() throws Exception {
        start(event -> {
            events.add(event);
            throw new IllegalStateException("the listener of a test");
        });
        net.ipNear("address add 192.0.2.1/32 dev eth0");
        net.ipNear("address add 192.0.2.2/32 dev eth0");
        events.await(
                AddressAdded.class,
                PATIENCE,
                event -> event.address().ip().getHostAddress().equals("192.0.2.2"));
    }

    @Test
    void closingEndsTheThreadForGood() throws Exception {
        CompletableFuture<Thread> receiver = new CompletableFuture<>();
        start(event -> receiver.complete(Thread.currentThread()));
        net.ipNear("address add 192.0.2.1/32 dev eth0");
        Thread thread = receiver.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);

        notifications.close();
        notifications.close();

        assertThat(thread.join(PATIENCE)).as("it has ended").isTrue();
        assertThatIllegalStateException().isThrownBy(() -> notifications.start(events::add));
    }

    @Test
    void closesFromWithinTheListener() throws Exception {
        CountDownLatch closed = new CountDownLatch(1);
        start(event -> {
            notifications.close();
            closed.countDown();
        });
        net.ipNear("address add 192.0.2.1/32 dev eth0");
        assertThat(closed.await(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void reportsNothingWhenClosedBeforeTheStart() throws Exception {
        notifications.close();
        start(event -> {
            throw new AssertionError(event);
        });
        notifications.close();
    }

    private void start(Consumer<NetworkEvent> listener) throws Exception {
        net.inNear(() -> {
            notifications.start(listener);
            return true;
        });
    }

    private boolean isEth0(LinkChanged event) {
        return event.link().index() == eth0.index();
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
