package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether another machine has a VIP's addresses, before the VIP is bound for the first time (RFC 5227 §2.1.1,
 * RFC 4862 §5.4). The VIP's definition says whether it is bound in spite of a conflict.
 *
 * <ul>
 *   <li>After a short random wait, each address is probed three times, with an interval between.
 *   <li>If a machine outside the cluster claims one of the addresses, or probes for it itself, there is a conflict and
 *       the probe ends.
 *   <li>The same is true if a member claims one, because the VIP was never assigned.
 *   <li>If there was none by the end of the interval after the last probe, the addresses are free.
 * </ul>
 *
 * <p>Each object is used for one attempt.
 */
public final class ClaimProbe {
    /**
     * How often each address is probed. That takes a third of a second in all. RFC 5227 §1.1 has as many probes but takes 4
     * to 7 s, for networks where hundreds of hosts start together and answer slowly. Usually a machine that has the address
     * answers in less than a millisecond.
     */
    private static final int PROBES = 3;

    /** The time between two probes, and from the last one until the address counts as free. */
    private static final Duration INTERVAL = Duration.ofMillis(100);

    /** The largest random addition to each wait, so that machines that start together do not probe at the same times. */
    public static final Duration JITTER = Duration.ofMillis(20);

    private final List<InetAddress> addresses;
    private final RandomGenerator random;
    private final boolean membersToo;
    private long nextNanos;
    private int asked;

    /** How many addresses of the current round were probed. */
    private int done;

    private @Nullable Result result;

    /** How it ended. */
    public sealed interface Result {
        /** No machine outside the cluster has any of the addresses, as far as can be heard. */
        record Clear() implements Result {}

        /**
         * Another machine has one of the addresses or is about to take it, or this machine has it already.
         *
         * @param mac the MAC address of the machine that has it
         */
        record Conflict(InetAddress address, MacAddress mac) implements Result {}
    }

    /**
     * Starts a probe.
     *
     * @param addresses all addresses of the VIP, at least one
     * @param membersToo whether it is also a conflict if a member has one of them, because the VIP was never assigned
     * @param now a clock reading in nanoseconds, of the clock that all later ones are from
     */
    public ClaimProbe(Collection<InetAddress> addresses, boolean membersToo, RandomGenerator random, long now) {
        this.addresses = List.copyOf(addresses);
        this.random = random;
        this.membersToo = membersToo;
        this.nextNanos = now + chance();
    }

    /** When to call {@link #tick} next, as a clock reading; empty when the probe has ended. */
    public OptionalLong nextTickNanos() {
        return result == null ? OptionalLong.of(nextNanos) : OptionalLong.empty();
    }

    /** The outcome, once there is one. */
    public Optional<Result> result() {
        return Optional.ofNullable(result);
    }

    /**
     * Sends the probes that are due.
     *
     * @param send probes an address. If it returns false, the address and those after it are probed later
     */
    public void tick(long now, Predicate<InetAddress> send) {
        if (result != null || now - nextNanos < 0) {
            return;
        }
        if (done == 0 && asked >= PROBES && (onTime(now) || asked >= 2 * PROBES)) {
            result = new Result.Clear();
            return;
        }
        while (done < addresses.size() && send.test(addresses.get(done))) {
            done++;
        }
        if (done == addresses.size()) {
            done = 0;
            asked++;
        }
        nextNanos = now + INTERVAL.toNanos() + chance();
    }

    /** Another machine has sent an ARP or neighbour discovery message. */
    public void heard(NeighbourMessage message, KnownMacs known) {
        if (result != null || !addresses.contains(message.address())) {
            return;
        }
        boolean conflict = switch (known.whose(message.mac())) {
            case OWN -> false;
            // Members also ask for addresses to watch them, so only their claims count.
            case MEMBER -> membersToo && message instanceof NeighbourClaim;
            // RFC 5227 §2.1.1, RFC 4862 §5.4.3: another's probe for the same address is a conflict too.
            case STRANGER -> true;
        };
        if (conflict) {
            result = new Result.Conflict(message.address(), message.mac());
        }
    }

    /** This machine already has one of the addresses, and not because of an assignment. */
    public void isHere(InetAddress address, MacAddress mac) {
        result = new Result.Conflict(address, mac);
    }

    /**
     * Whether this tick is in time. After a pause longer than the interval, answers may be waiting that were not read
     * yet, so the probe asks again, up to a limit.
     */
    private boolean onTime(long now) {
        return now - nextNanos <= INTERVAL.toNanos();
    }

    private long chance() {
        return random.nextLong(JITTER.toNanos() + 1);
    }
}
