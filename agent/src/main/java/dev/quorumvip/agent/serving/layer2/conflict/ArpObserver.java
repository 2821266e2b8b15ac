package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Asks which machines have the addresses that other nodes hold, in turn, and keeps the answers.
 *
 * <ul>
 *   <li>After a while, it asks for the next address.
 *   <li>Claims of an address within the window are collected.
 *   <li>At the end of the window they are a sighting.
 * </ul>
 *
 * <p>A window is ignored if the VIP moved in it or this process was suspended. The next round asks again.
 */
public final class ArpObserver {
    /** The time between two requests for one address. It is longer if there are many addresses. */
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** How long answers to a request are collected. A machine that has the address answers within a millisecond. */
    private static final Duration WINDOW = Duration.ofMillis(300);

    /** The least time between two requests. Each causes a frame on this node's switch port, and one on the holder's. */
    private static final Duration SPACING = Duration.ofMillis(1_250);

    /** The most machines that are recorded for one address. */
    private static final int MOST_MACS = 8;

    /** The one that was asked for longest ago comes first. */
    private final SequencedMap<InetAddress, ObservedAddress> watched = new LinkedHashMap<>();

    private final Map<InetAddress, Window> windows = new LinkedHashMap<>();
    private final Map<InetAddress, Sighting> sightings = new LinkedHashMap<>();
    private final Map<InetAddress, Sighting> doubtful = new LinkedHashMap<>();
    private final SequencedSet<InetAddress> urgent = new LinkedHashSet<>();
    private final Consumer<Sighting> concluded;
    private boolean wasUrgent;
    private long nextNanos;

    /** @param now a clock reading in nanoseconds, of the clock that all later ones are from */
    public ArpObserver(long now, Consumer<Sighting> concluded) {
        this.concluded = concluded;
        this.nextNanos = now;
    }

    /** From now on, other nodes hold exactly these addresses. Sightings of other addresses are forgotten. */
    public void watch(Collection<ObservedAddress> now) {
        Map<InetAddress, ObservedAddress> wanted = new LinkedHashMap<>();
        now.forEach(each -> wanted.put(each.address(), each));
        watched.keySet().retainAll(wanted.keySet());
        watched.putAll(wanted);
        windows.keySet().retainAll(wanted.keySet());
        sightings.keySet().retainAll(wanted.keySet());
        doubtful.keySet().retainAll(wanted.keySet());
        urgent.retainAll(wanted.keySet());
    }

    /** Asks for the address of this sighting again soon. Such addresses get at most every other request. */
    void askAgain(Sighting seen) {
        urgent.add(seen.address());
        nextNanos = seen.askedNanos() + SPACING.toNanos();
    }

    /** When to call {@link #tick} next, as a clock reading; empty while nothing is watched. */
    public OptionalLong nextTickNanos() {
        OptionalLong windowEnds =
                windows.values().stream().mapToLong(window -> window.endsNanos).min();
        if (watched.isEmpty()) {
            return windowEnds;
        }
        return OptionalLong.of(windowEnds.isPresent() ? Math.min(windowEnds.getAsLong(), nextNanos) : nextNanos);
    }

    /** Ends the windows that are over. Returns the address to ask for now. */
    public Optional<InetAddress> tick(long now) {
        windows.values().removeIf(window -> {
            boolean over = now - window.endsNanos >= 0;
            if (over) {
                conclude(window, now);
            }
            return over;
        });
        if (watched.isEmpty() || now - nextNanos < 0) {
            return Optional.empty();
        }
        wasUrgent = !wasUrgent && !urgent.isEmpty();
        ObservedAddress next = wasUrgent
                ? Objects.requireNonNull(watched.get(urgent.getFirst()))
                : watched.firstEntry().getValue();
        urgent.remove(next.address());
        long spacing = Math.max(urgent.isEmpty() ? INTERVAL.toNanos() / watched.size() : 0, SPACING.toNanos());
        watched.putLast(next.address(), next);
        windows.put(next.address(), new Window(next, now, now + WINDOW.toNanos()));
        // Counted from now and not from when it was due, so that a pause of this process does not cause many requests
        // at once.
        nextNanos = now + spacing;
        return Optional.of(next.address());
    }

    /** The request could not be sent, so the silence means nothing. The address is next again. */
    void notAsked(InetAddress address) {
        windows.remove(address);
        Optional.ofNullable(watched.get(address)).ifPresent(target -> watched.putFirst(address, target));
    }

    /** The addresses whose claims are being collected. */
    Set<InetAddress> asked() {
        return Set.copyOf(windows.keySet());
    }

    /** A claim was heard on the segment. */
    public void heard(NeighbourClaim claim) {
        Window window = windows.get(claim.address());
        if (window != null) {
            window.add(claim);
        }
    }

    /** The last sighting of each address for which a machine other than the holder has answered. */
    List<Sighting> doubtful() {
        return List.copyOf(doubtful.values());
    }

    /** The last sighting of {@code address}; empty if it is not watched or was not asked for yet. */
    Optional<Sighting> sighting(InetAddress address) {
        return Optional.ofNullable(sightings.get(address));
    }

    private void conclude(Window window, long now) {
        InetAddress address = window.target.address();
        boolean heldUp = now - window.endsNanos > WINDOW.toNanos();
        if (heldUp || !window.target.equals(watched.get(address))) {
            return;
        }
        Set<MacAddress> macs = window.macs();
        Sighting before = sightings.get(address);
        long since = window.askedNanos;
        // What a member answered while it was the holder is no first wrong answer.
        if (before != null && before.macs().equals(macs) && before.holder().equals(window.target.holder())) {
            since = before.sinceNanos();
        }
        Sighting seen =
                new Sighting(window.target.vip(), address, macs, window.target.holder(), since, window.askedNanos);
        sightings.put(address, seen);
        switch (seen.verdict()) {
            case NOBODY, HOLDER -> doubtful.remove(address);
            case ANOTHER, SEVERAL -> doubtful.put(address, seen);
        }
        concluded.accept(seen);
    }

    /** A request and its answers. */
    private static final class Window {
        private final ObservedAddress target;
        private final long askedNanos;
        private final long endsNanos;
        private final Set<MacAddress> answered = new HashSet<>();
        private final Set<MacAddress> claimed = new HashSet<>();

        Window(ObservedAddress target, long askedNanos, long endsNanos) {
            this.target = target;
            this.askedNanos = askedNanos;
            this.endsNanos = endsNanos;
        }

        void add(NeighbourClaim claim) {
            Set<MacAddress> macs = claim.kind() == NeighbourClaim.Kind.ANSWER ? answered : claimed;
            if (macs.size() < MOST_MACS) {
                macs.add(claim.mac());
            }
        }

        /**
         * The machines that have answered. Announcements count only if there was no answer, because a new holder may
         * send one just after the old holder has answered. Answers to IPv6 probes look like announcements.
         */
        Set<MacAddress> macs() {
            return answered.isEmpty() ? claimed : answered;
        }
    }
}
