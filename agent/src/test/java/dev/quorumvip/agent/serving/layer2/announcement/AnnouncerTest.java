package dev.quorumvip.agent.serving.layer2.announcement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.SettableClock;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.definition.AnnouncementSchedule;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.agent.serving.address.SimulatedLinkTable;
import dev.quorumvip.agent.serving.holder.HolderBench;
import dev.quorumvip.agent.serving.layer2.announcement.SimulatedFramePorts.Sent;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

class AnnouncerTest {
    private static final Duration BURST = Duration.ofMillis(100);
    private static final Duration REFRESH = Duration.ofSeconds(10);
    private static final Inet6Address SIX = (Inet6Address) InetAddress.ofLiteral("2001:db8::10");

    private final SettableClock clock = new SettableClock();
    private final SimulatedFramePorts ports = new SimulatedFramePorts();
    private final List<String> counted = new ArrayList<>();
    private final Announcer announcer =
            new Announcer(ports, clock, name -> name.equals("wan0"), new FrameListener() {}, counted::add);
    private AnnouncementSchedule schedule = VipDefinition.DEFAULT_ANNOUNCEMENT;
    private final HeldVip web = held("web", 1, "192.0.2.10/24");
    private final HeldVip six = held("six", 3, "2001:db8::10/64");
    private final InetAddress webIp = web.vip().addresses().getFirst().ip();

    @Test
    void saysItAsARequestAndAsAReplyAtOnce() {
        start(web);
        Inet4Address ip = (Inet4Address) webIp;
        assertThat(ports.takeSent())
                .containsExactly(
                        new Sent("eth0", ArpPacket.gratuitousRequest(web.link().mac(), ip)),
                        new Sent("eth0", ArpPacket.gratuitousReply(web.link().mac(), ip)));
        assertThat(counted).containsExactly("request", "reply");
    }

    @Test
    void givesItsFilterToAPortThatIsOpenedLater() {
        announcer.listenFor(Interest.NONE);
        start(web);
        assertThat(ports.filters()).containsExactly(Interest.NONE);
    }

    @Test
    void replacesAPortThatKeepsItsFormerFilter() {
        Interest wider = new Interest(Set.of(webIp), Set.of());
        start(web);
        ports.fail(FramePortException.Reason.FAILED);
        announcer.listenFor(wider);
        assertThat(ports.closed()).containsExactly("eth0");
        ports.fail(null);
        announcer.defend(webIp);
        assertThat(ports.filters()).containsExactly(wider);
    }

    @Test
    void sendsABurstOfFiveAndThenARefresh() {
        long start = clock.nanos();
        start(web);
        List<Duration> times = new ArrayList<>();
        ports.takeSent();
        for (int i = 0; i < 6; i++) {
            long due = announcer.tick().orElseThrow();
            assertThat(ports.takeSent()).as("not before it is due").isEmpty();
            clock.advance(Duration.ofNanos(due - clock.nanos()));
            announcer.tick();
            assertThat(ports.takeSent()).hasSize(2);
            times.add(Duration.ofNanos(clock.nanos() - start));
        }
        assertThat(times)
                .containsExactly(
                        Duration.ofMillis(100),
                        Duration.ofMillis(200),
                        Duration.ofMillis(300),
                        Duration.ofMillis(400),
                        Duration.ofMillis(10_400),
                        Duration.ofMillis(20_400));
    }

    @Test
    void followsTheScheduleOfEachVipAndWhatItBecomes() {
        schedule = new AnnouncementSchedule(2, Duration.ofMillis(30), Duration.ofSeconds(1));
        start(web);
        assertThat(nextIn()).isEqualTo(Duration.ofMillis(30));
        assertThat(nextIn()).as("after the second the burst is over").isEqualTo(Duration.ofSeconds(1));
        schedule = new AnnouncementSchedule(2, Duration.ofMillis(30), Duration.ofSeconds(60));
        announcer.reschedule();
        assertThat(nextIn()).isEqualTo(Duration.ofSeconds(60));
        schedule = new AnnouncementSchedule(2, Duration.ofMillis(30), Duration.ofSeconds(5));
        announcer.reschedule();
        assertThat(nextIn()).as("sooner than was planned").isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void refreshesOneAddressInASecondUnlessAskedForMore() {
        schedule = new AnnouncementSchedule(1, BURST, REFRESH);
        IntStream.rangeClosed(1, 30).forEach(i -> start(held("v" + i, i, "192.0.2." + i + "/24")));
        ports.takeSent();

        List<List<Sent>> tenths = run(announcer, 450, () -> {});
        assertThat(mostInASecond(tenths)).isEqualTo(2);
        assertThat(tenths.stream().flatMap(List::stream).map(Sent::address).distinct())
                .hasSize(30);

        schedule = new AnnouncementSchedule(1, BURST, Duration.ofSeconds(1));
        announcer.reschedule();
        assertThat(mostInASecond(run(announcer, 30, () -> {}))).isEqualTo(60);
    }

    @Test
    void underALimitFirstAnnouncementsGoBeforeAllElseButPresenceAndNothingIsLost() {
        Announcer limited = new Announcer(ports, clock, RouterRole.HOST, new FrameListener() {}, kind -> {}, 12);
        NeighbourPacket presence = new NeighbourMessage.Presence(web.link().mac(), MacAddress.ZERO).toPacket();
        NeighbourPacket request = NeighbourPacket.directed(
                web.link().mac(), webIp, MacAddress.ZERO, InetAddress.ofLiteral("192.0.2.200"));
        limited.showPresence(web.link(), presence);
        List<HeldVip> vips = new ArrayList<>(List.of(web, six));
        IntStream.range(20, 38).forEach(i -> vips.add(held("v" + i, i, "192.0.2." + i + "/24")));
        vips.forEach(vip -> limited.advertise(vip, () -> schedule, () -> {}));
        limited.solicit(web.link(), webIp, request);
        assertThat(limited.ask(web.link(), NeighbourPacket.probe(web.link().mac(), webIp)))
                .isFalse();

        AtomicInteger tenth = new AtomicInteger();
        List<List<Sent>> tenths = run(limited, 600, () -> {
            if (tenth.incrementAndGet() % 4 == 0) {
                limited.showPresence(web.link(), presence);
            }
        });

        assertThat(mostInASecond(tenths))
                .as("two are left for the kernel's replies")
                .isBetween(8, 10);
        List<Sent> all = tenths.stream().flatMap(List::stream).toList();
        assertThat(all).filteredOn(sent -> sent.packet().equals(presence)).hasSize(151);
        assertThat(all).filteredOn(sent -> sent.packet().equals(request)).hasSize(1);
        List<Sent> others =
                all.stream().filter(sent -> !sent.packet().equals(presence)).toList();
        assertThat(others.subList(0, 39))
                .doesNotHaveDuplicates()
                .noneMatch(sent -> sent.packet().equals(request));
        assertThat(others).hasSizeGreaterThan(5 * 39);
    }

    /** What is sent in each tenth of a second. */
    private List<List<Sent>> run(Announcer sender, int tenths, Runnable each) {
        List<List<Sent>> sent = new ArrayList<>();
        for (int i = 0; i < tenths; i++) {
            sent.add(ports.takeSent());
            clock.advance(BURST);
            each.run();
            sender.tick();
        }
        sent.add(ports.takeSent());
        return sent;
    }

    private static int mostInASecond(List<List<Sent>> tenths) {
        return IntStream.rangeClosed(0, tenths.size() - 10)
                .map(from -> tenths.subList(from, from + 10).stream()
                        .mapToInt(List::size)
                        .sum())
                .max()
                .orElseThrow();
    }

    @Test
    void sendsNoFrameOfABurstEarly() {
        start(web);
        clock.advance(Duration.ofMillis(1));
        start(six);
        counted.clear();
        assertThat(nextIn()).isEqualTo(Duration.ofMillis(99));
        assertThat(counted).containsExactly("request", "reply");
    }

    /** How long it is until something is due, which it lets pass. */
    private Duration nextIn() {
        Duration in = Duration.ofNanos(announcer.tick().orElseThrow() - clock.nanos());
        clock.advance(in);
        announcer.tick();
        return in;
    }

    @Test
    void owesOneAnnouncementAfterAPauseAndNotAFlood() {
        start(web);
        ports.takeSent();
        clock.advance(Duration.ofHours(1));
        announcer.tick();
        announcer.tick();
        assertThat(ports.takeSent()).hasSize(2);
    }

    @Test
    void fallsSilentWhenStopped() {
        start(web);
        ports.takeSent();
        announcer.withdraw(web);
        clock.advance(REFRESH);
        assertThat(announcer.tick()).isEmpty();
        assertThat(ports.takeSent()).isEmpty();
        assertThat(announcer.announces(webIp)).isFalse();
    }

    @Test
    void tellsWhenTheNextOfAllIsDue() {
        start(web);
        clock.advance(Duration.ofMillis(40));
        start(held("db", 2, "192.0.2.11/24"));
        assertThat(announcer.tick())
                .hasValue(clock.nanos() + Duration.ofMillis(60).toNanos());
    }

    @Test
    void answersARivalWithANewBurst() {
        finishBurst();
        announcer.insist(webIp);
        assertThat(ports.takeSent()).hasSize(2);
        clock.advance(BURST);
        announcer.tick();
        assertThat(ports.takeSent()).as("the burst goes on").hasSize(2);
    }

    @Test
    void letsNoRivalProvokeMoreThanABurst() {
        start(web);
        ports.takeSent();
        for (int i = 0; i < 1_000; i++) {
            announcer.insist(webIp);
        }
        assertThat(ports.takeSent()).isEmpty();
    }

    @Test
    void leavesOtherPeoplesAddressesAlone() throws Exception {
        finishBurst();
        announcer.insist(InetAddress.getByName("192.0.2.99"));
        assertThat(ports.takeSent()).isEmpty();
        assertThat(announcer.announces(InetAddress.getByName("192.0.2.99"))).isFalse();
    }

    @Test
    void opensAnInterfaceOnceAndAheadOfTimeIfAsked() throws Exception {
        announcer.prepare(web.link());
        start(web);
        start(held("db", 2, "192.0.2.11/24"));
        assertThat(ports.opened()).containsExactly("eth0");
    }

    @Test
    void opensAPortThatWasClosedAnewForTheNextAnnouncement() {
        failOnce(FramePortException.Reason.CLOSED);
        assertThat(ports.closed()).containsExactly("eth0");
        assertThat(ports.opened()).containsExactly("eth0", "eth0");
    }

    @Test
    void keepsAPortThatRefusedAFrame() {
        failOnce(FramePortException.Reason.FAILED);
        assertThat(ports.closed()).isEmpty();
        assertThat(ports.opened()).containsExactly("eth0");
    }

    private void failOnce(FramePortException.Reason reason) {
        start(web);
        ports.takeSent();
        counted.clear();
        ports.fail(reason);
        clock.advance(BURST);
        announcer.tick();
        assertThat(counted).isEmpty();
        ports.fail(null);
        clock.advance(BURST);
        announcer.tick();
        assertThat(ports.takeSent()).hasSize(2);
    }

    @Test
    void opensAnInterfaceAnewAfterItWasReplaced() {
        start(web);
        announcer.forget(web.link().index());
        announcer.forget(7);
        clock.advance(BURST);
        announcer.tick();
        assertThat(ports.closed()).containsExactly("eth0");
        assertThat(ports.opened()).containsExactly("eth0", "eth0");
    }

    @Test
    void saysAVersion6AddressByAnAdvertisementOnTheSameSchedule() {
        start(six);
        Sent announcement = new Sent("eth0", NdpPacket.unsolicited(six.link().mac(), SIX, false));
        assertThat(ports.takeSent()).containsExactly(announcement);
        assertThat(counted).containsExactly("advertisement");
        clock.advance(BURST);
        announcer.tick();
        assertThat(ports.takeSent()).containsExactly(announcement);
        assertThat(announcer.announces(SIX)).isTrue();
    }

    @Test
    void saysThatItIsARouterWhereItIsOne() {
        start(new HeldVip(six.vip(), new LiveLink(SimulatedLinkTable.up(4, "wan0")), 0, 0));
        assertThat(ports.takeSent())
                .extracting(Sent::packet)
                .asInstanceOf(InstanceOfAssertFactories.list(NdpPacket.class))
                .extracting(packet -> packet.has(NdpPacket.ROUTER))
                .containsExactly(true);
    }

    @Test
    void defendsWithOneAnnouncementAndGoesOnAsBefore() {
        finishBurst();
        start(six);
        OptionalLong due = announcer.tick();
        ports.takeSent();
        announcer.defend(webIp);
        assertThat(ports.takeSent()).extracting(Sent::address).containsExactly(webIp, webIp);
        announcer.defend(SIX);
        assertThat(ports.takeSent()).extracting(Sent::address).containsExactly(SIX);
        assertThat(announcer.tick()).isEqualTo(due);
        announcer.withdraw(six);
        announcer.defend(SIX);
        assertThat(ports.takeSent()).as("what is not held").isEmpty();
    }

    @Test
    void givesItsPortsBackOnClose() {
        start(web);
        announcer.close();
        announcer.close();
        assertThat(ports.closed()).containsExactly("eth0");
    }

    private void finishBurst() {
        start(web);
        for (int i = 0; i < 4; i++) {
            clock.advance(BURST);
            announcer.tick();
        }
        ports.takeSent();
    }

    private void start(HeldVip held) {
        announcer.advertise(held, () -> schedule, () -> {});
    }

    private static HeldVip held(String name, long grant, String cidr) {
        return new HeldVip(HolderBench.vip(name, grant, cidr), new LiveLink(SimulatedLinkTable.up(3, "eth0")), 0, 0);
    }
}
