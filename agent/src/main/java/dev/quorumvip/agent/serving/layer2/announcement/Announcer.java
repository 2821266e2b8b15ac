package dev.quorumvip.agent.serving.layer2.announcement;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.definition.AnnouncementSchedule;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.layer2.announcement.FrameBudget.Rank;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces VIPs on the network: a short burst first, and then repeated announcements for as long as the VIP is held.
 * For IPv4 it sends gratuitous ARP requests and replies, because some devices accept only one of them, and for IPv6
 * unsolicited neighbour advertisements. Only a few are sent at a time, because very many would block the sender.
 *
 * <p>All other ARP and neighbour discovery frames of the agent pass here too, so that one {@link FrameBudget} counts them.
 */
public final class Announcer implements Advertiser, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Announcer.class);

    /**
     * How many VIPs are announced at a time, with 64 frames. On a bridge with six machines that takes 3 to 4 ms. The
     * announcements of 200 VIPs are sent within 35 to 50 ms; all at once they would block the sender for 20 to 30 ms.
     */
    private static final int TOGETHER = 32;

    private static final Duration PAUSE = Duration.ofMillis(5);

    /** How many requests to neighbours may wait for the frame limit. */
    private static final int MOST_WAITING = 1_024;

    private static final int SHORTEST_FRAME = 60; // IEEE 802.3, without the check sequence
    private static final short LOCAL_EXPERIMENTAL = (short) 0x88b5; // IEEE 802, Local Experimental EtherType 1

    private final FramePorts ports;
    private final MonotonicClock clock;
    private final RouterRole role;
    private final FrameListener listener;
    private final Consumer<String> announced;
    /** Open ports by the interface's index, which stays the same when the interface is renamed. */
    private final Map<Integer, Open> open = new HashMap<>();
    /** Interfaces on which the last announcement could not be sent. That is logged only once. */
    private final Set<Integer> failing = new HashSet<>();

    private final Map<GrantNumber, Course> courses = new TreeMap<>();

    /** Only a link-local address can have several, on different interfaces. */
    private final Map<InetAddress, List<Course>> byAddress = new HashMap<>();

    private final AnnouncementPace pace = new AnnouncementPace(TOGETHER, PAUSE);
    private final int frameLimit;
    private final Map<Integer, FrameBudget> budgets = new HashMap<>();
    private final Deque<Solicitation> solicitations = new ArrayDeque<>();
    private long nextLook;
    /** Null while the listener gets all frames. */
    private @Nullable Interest interest;

    private record Open(String name, FramePort port) {}

    private record Solicitation(Link link, InetAddress from, NeighbourPacket packet) {}

    /** Without a frame limit. */
    public Announcer(
            FramePorts ports,
            MonotonicClock clock,
            RouterRole role,
            FrameListener listener,
            Consumer<String> announced) {
        this(ports, clock, role, listener, announced, FrameBudget.NO_LIMIT);
    }

    /**
     * @param role tells whether this machine is a router, which announcements of IPv6 addresses contain
     * @param listener gets the ARP and neighbour discovery messages of other machines
     * @param announced is given the kind of each frame that was sent: {@code request}, {@code reply} or {@code
     *     advertisement}
     * @param frameLimit the most frames in a second on each interface, or {@link FrameBudget#NO_LIMIT}
     */
    public Announcer(
            FramePorts ports,
            MonotonicClock clock,
            RouterRole role,
            FrameListener listener,
            Consumer<String> announced,
            int frameLimit) {
        this.frameLimit = frameLimit;
        this.ports = ports;
        this.clock = clock;
        this.role = role;
        this.listener = listener;
        this.announced = announced;
    }

    /** Opens an interface ahead of time, because that takes tens of milliseconds. */
    public void prepare(Link link) throws FramePortException {
        port(link);
    }

    /**
     * Sends a frame that nobody receives: it is addressed to the interface itself, so a switch discards it. Does nothing on an
     * interface without a MAC address, which has no neighbors to notify.
     */
    public void rehearse(Link link) throws FramePortException {
        if (link.mac().equals(MacAddress.ZERO)) {
            return;
        }
        byte[] mac = link.mac().toBytes();
        try {
            port(link)
                    .send(ByteBuffer.allocate(SHORTEST_FRAME)
                            .put(mac)
                            .put(mac)
                            .putShort(LOCAL_EXPERIMENTAL)
                            .array());
        } catch (FramePortException e) {
            if (e.reason() == FramePortException.Reason.CLOSED) {
                forget(link.index());
            }
            throw e;
        }
    }

    /** From now on the listener needs only these frames, on every interface. */
    public void listenFor(Interest now) {
        interest = now;
        for (Map.Entry<Integer, Open> each : Map.copyOf(open).entrySet()) {
            try {
                each.getValue().port.listenFor(now);
            } catch (FramePortException e) {
                LOG.atDebug()
                        .addKeyValue("reason", e.getMessage())
                        .log("cannot set the packet capture filter: the agent will reopen the interface on next use");
                forget(each.getKey());
            }
        }
    }

    /**
     * Starts a burst for this VIP: immediately, or with the next {@link #tick} if many others have just started.
     *
     * @param schedule is read again after each announcement and by {@link #reschedule}, because the definition may
     *     change while the VIP is held
     * @param firstSent runs once, after the first announcement was sent
     */
    @Override
    public void advertise(HeldVip held, Supplier<AnnouncementSchedule> schedule, Runnable firstSent) {
        Course course = new Course(held, schedule, clock.nanos(), firstSent);
        withdraw(held);
        courses.put(held.vip().grant(), course);
        held.ips()
                .forEach(ip -> byAddress
                        .computeIfAbsent(ip, first -> new ArrayList<>())
                        .add(course));
        sendOrLeaveToTick(course);
    }

    /** Starts a new burst for a VIP that is already announced. */
    @Override
    public void advertiseAgain(HeldVip held) {
        Course course = courses.get(held.vip().grant());
        if (course != null) {
            course.beginAgain();
            sendOrLeaveToTick(course);
        }
    }

    /** Reads all schedules again, because they may have changed. */
    @Override
    public void reschedule() {
        courses.values().forEach(Course::schedule);
        nextLook = clock.nanos();
    }

    @Override
    public void withdraw(HeldVip held) {
        Course course = courses.remove(held.vip().grant());
        if (course != null) {
            course.held
                    .ips()
                    .forEach(ip -> byAddress.computeIfPresent(ip, (same, all) -> {
                        all.remove(course);
                        return all.isEmpty() ? null : all;
                    }));
        }
    }

    /** Whether this node announces {@code ip} now. */
    public boolean announces(InetAddress ip) {
        return byAddress.containsKey(ip);
    }

    /** Starts a new burst for {@code ip} because another machine claims it. Does nothing during a burst. */
    public void insist(InetAddress ip) {
        for (Course course : byAddress.getOrDefault(ip, List.of())) {
            if (course.sent >= course.schedules.get().burstCount()) {
                course.beginAgain();
                sendOrLeaveToTick(course);
            }
        }
    }

    /**
     * Announces {@code ip} once, outside its schedule: the single announcement with which a conflict may be answered
     * (RFC 5227 §2.4 (c)). The caller decides how often. It is left out if the frame limit is reached.
     */
    public void defend(InetAddress ip) {
        for (Course course : byAddress.getOrDefault(ip, List.of())) {
            if (take(course.held.linkOf(ip), Rank.REPETITION, frames(ip))) {
                send(course.held, ip);
            }
        }
    }

    /**
     * Sends an address probe to a segment. One that the kernel refuses counts as lost.
     *
     * @return false if it was not sent because of the frame limit
     */
    public boolean ask(Link link, NeighbourPacket question) {
        return transmit(link, Rank.QUESTION, question);
    }

    /** Sends a presence frame. It goes before all others. */
    public void showPresence(Link link, NeighbourPacket presence) {
        transmit(link, Rank.PRESENCE, presence);
    }

    /** Sends a request from a held address to a neighbour, as soon as the frame limit allows it. */
    public void solicit(Link link, InetAddress from, NeighbourPacket request) {
        if (!transmit(link, Rank.REPETITION, request) && solicitations.size() < MOST_WAITING) {
            solicitations.add(new Solicitation(link, from, request));
            nextLook = clock.nanos();
        }
    }

    private boolean transmit(Link link, Rank rank, NeighbourPacket packet) {
        boolean allowed = take(link, rank, 1);
        if (allowed) {
            transmit(link, packet);
        }
        return allowed;
    }

    private boolean take(Link link, Rank rank, int frames) {
        long now = clock.nanos();
        boolean allowed = budget(link).waitNanos(rank, frames, now) == 0;
        if (allowed) {
            budget(link).sent(rank, frames, now);
        }
        return allowed;
    }

    private FrameBudget budget(Link link) {
        return budgets.computeIfAbsent(link.index(), index -> new FrameBudget(frameLimit));
    }

    private void transmit(Link link, NeighbourPacket question) {
        try {
            port(link).send(question.toBytes());
        } catch (FramePortException e) {
            if (e.reason() == FramePortException.Reason.CLOSED) {
                forget(link.index());
            }
            LOG.atDebug()
                    .addKeyValue("interface", link.name())
                    .addKeyValue("reason", e.getMessage())
                    .log("an address probe could not be sent");
        }
    }

    /**
     * Sends the announcements that are due, a few at a time. VIPs that were never announced come first, and then those
     * that have waited longest.
     *
     * @return the clock reading at which to call this again, empty if nothing is announced
     */
    @Override
    public OptionalLong tick() {
        long now = clock.nanos();
        if (courses.isEmpty()) {
            return OptionalLong.empty();
        }
        if (now - nextLook >= 0) {
            nextLook = now + sendDue(now);
        }
        return OptionalLong.of(nextLook);
    }

    /** Returns the nanoseconds from now to the next announcement. */
    private long sendDue(long now) {
        long wait = Long.MAX_VALUE;
        List<Course> due = new ArrayList<>();
        for (Course course : courses.values()) {
            if (now - course.next >= 0) {
                due.add(course);
            } else {
                wait = Math.min(wait, course.next - now);
            }
        }
        due.sort(Comparator.comparing((Course course) -> course.announced)
                .thenComparing(course -> course.sent > 0)
                .thenComparingLong(course -> course.next - now));
        for (Course course : due) {
            wait = Math.min(wait, advance(course) - now);
        }
        solicitations.removeIf(each -> !announces(each.from));
        while (!solicitations.isEmpty()) {
            Solicitation first = solicitations.getFirst();
            if (!transmit(first.link, Rank.REPETITION, first.packet)) {
                return Math.min(wait, FrameBudget.ASK_AGAIN);
            }
            solicitations.removeFirst();
        }
        return wait;
    }

    private void sendOrLeaveToTick(Course course) {
        long again = advance(course);
        nextLook = courses.size() == 1 || again - nextLook < 0 ? again : nextLook;
    }

    /** Sends as much of a due announcement as is allowed now. Returns the clock reading at which to go on. */
    private long advance(Course course) {
        Rank rank = rank(course);
        List<InetAddress> ips = course.held.ips();
        for (boolean begun = false; course.done < ips.size(); course.done++) {
            InetAddress ip = ips.get(course.done);
            FrameBudget budget = budget(course.held.linkOf(ip));
            long now = clock.nanos();
            long wait = budget.waitNanos(rank, frames(ip), now);
            if (wait > 0) {
                return now + wait;
            } else if (!begun && !pace.take(now)) {
                return pace.nextNanos();
            }
            begun = true;
            course.failed |= !send(course.held, ip);
            budget.sent(rank, frames(ip), clock.nanos());
        }
        course.completed(clock.nanos());
        return course.next;
    }

    /** Without a frame limit, a user who asks for more frequent refreshes than the default gets them. */
    private Rank rank(Course course) {
        if (!course.announced) {
            return Rank.FIRST;
        }
        AnnouncementSchedule schedule = course.schedules.get();
        boolean asked = frameLimit == FrameBudget.NO_LIMIT
                && schedule.refreshInterval().compareTo(VipDefinition.DEFAULT_ANNOUNCEMENT.refreshInterval()) < 0;
        return course.sent < schedule.burstCount() || asked ? Rank.REPETITION : Rank.REFRESH;
    }

    /** As many as {@link NeighbourPacket#announcements} returns. */
    private static int frames(InetAddress ip) {
        return ip instanceof Inet6Address ? 1 : 2;
    }

    @Override
    public void observe(NetworkEvent event) {
        if (event instanceof NetworkEvent.LinkRemoved removed) {
            forget(removed.index());
            budgets.remove(removed.index());
        }
    }

    /** Closes the port of an interface that does not exist any more. */
    public void forget(int interfaceIndex) {
        Open gone = open.remove(interfaceIndex);
        if (gone != null) {
            gone.port.close();
        }
    }

    /** Closes a port that has failed. The interface is opened again when needed. */
    public void failed(FramePortException failure) {
        open.entrySet().stream()
                .filter(entry -> entry.getValue().name.equals(failure.interfaceName()))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::forget);
    }

    @Override
    public void close() {
        open.values().forEach(each -> each.port.close());
        open.clear();
    }

    /** @return false if not all of the address's announcement could be sent */
    private boolean send(HeldVip held, InetAddress ip) {
        Link link = held.linkOf(ip);
        try {
            send(port(link), link, ip);
            failing.remove(link.index());
            return true;
        } catch (FramePortException e) {
            if (e.reason() == FramePortException.Reason.CLOSED) {
                forget(link.index());
            }
            // A broken port reports that to its listener. Any other refusal means that the kernel had no room for the
            // frame, and opening the port again would take long and not help.
            if (failing.add(link.index())) {
                LOG.atWarn()
                        .addKeyValue("vip", held.vip().vip())
                        .addKeyValue("interface", link.name())
                        .addKeyValue("reason", e.getMessage())
                        .log("an announcement could not be sent: clients may still use the previous holder until the "
                                + "next announcement");
            }
            return false;
        }
    }

    private void send(FramePort port, Link link, InetAddress ip) throws FramePortException {
        boolean router = ip instanceof Inet6Address && role.forwards(link.name());
        for (NeighbourPacket packet : NeighbourPacket.announcements(link.mac(), ip, router)) {
            port.send(packet.toBytes());
            announced.accept(kind(packet));
        }
    }

    private static String kind(NeighbourPacket packet) {
        if (packet instanceof ArpPacket arp) {
            return arp.operation() == ArpPacket.Operation.REQUEST ? "request" : "reply";
        }
        return "advertisement";
    }

    private FramePort port(Link link) throws FramePortException {
        Open known = open.get(link.index());
        if (known == null) {
            known = new Open(link.name(), ports.open(link.name(), new OnInterface(link.index(), listener)));
            open.put(link.index(), known);
            if (interest != null) {
                known.port.listenFor(interest);
            }
        }
        return known.port;
    }

    /** Adds the interface to the frames of a port. */
    private record OnInterface(int index, FrameListener listener) implements FrameListener {
        @Override
        public void onFrame(byte[] frame) {
            listener.onFrame(index, frame);
        }

        @Override
        public void onFailure(FramePortException failure) {
            listener.onFailure(failure);
        }
    }

    private static final class Course {
        private final HeldVip held;
        private final Supplier<AnnouncementSchedule> schedules;
        private Runnable firstSent;
        private int sent;
        private long lastNanos;
        /** Stored, because every tick reads it for all VIPs. */
        private long next;

        /** Whether each address has had its turn once. */
        private boolean announced;

        /** How many addresses of the due announcement have had their turn, and whether one could not be sent. */
        private int done;

        private boolean failed;

        Course(HeldVip held, Supplier<AnnouncementSchedule> schedules, long now, Runnable firstSent) {
            this.held = held;
            this.schedules = schedules;
            this.lastNanos = now;
            this.firstSent = firstSent;
            schedule();
        }

        void completed(long now) {
            boolean left = !failed;
            announced = true;
            done = 0;
            failed = false;
            sent++;
            lastNanos = now;
            schedule();
            if (left) {
                Runnable tell = firstSent;
                firstSent = () -> {};
                tell.run();
            }
        }

        void beginAgain() {
            sent = 0;
            done = announced ? 0 : done;
            schedule();
        }

        void schedule() {
            next = schedules.get().nextSendNanos(lastNanos, sent);
        }
    }
}
