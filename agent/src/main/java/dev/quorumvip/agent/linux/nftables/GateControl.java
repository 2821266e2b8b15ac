package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.nftables.GateCommand.Verb;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.finding.FenceFault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Changes the fence's sets with commands, and reads back the result. Not thread-safe.
 *
 * <p>The process may be paused before it sends a command, and the kernel may delay one. So each command needs a <em>permit</em>:
 * an element with a timeout of p and a unique key, which an earlier command has added.
 *
 * <ul>
 *   <li>With a permit that was added at c and seen at a ≥ c, a lease timeout of at most (deadline − a − p) starts at e &lt; c +
 *       p, and so ends before the deadline. NTP may slow down the kernel's clock, so their sum is shortened accordingly
 *       ({@link MonotonicClock#timeoutWithin}).
 *   <li>A change of a gate returns only when its commands have visibly taken effect, or their permit has expired. No change can
 *       therefore undo a later one.
 *   <li>A running lease may look like the effect of a command that is still in flight. A running lease therefore only receives an
 *       {@code EXTEND}, which cannot revive it. {@code model/fence.pml} checks all this.
 * </ul>
 */
final class GateControl {
    /** About 15 ms. Before Linux 6.5, a kernel under packet load defers packets to ksoftirqd. */
    private static final int PAUSES_FOR_A_PERMIT = 50;

    /** The kernel rounds both a timeout and its clock down to a tick. */
    private static final long ROUNDING_MILLIS = 2 * FenceTable.TICK.toMillis();

    /** Limits the number of attempts if the process is paused during each one. */
    private static final int MOST_PROBES = 4;

    private static final int TRIES_BEFORE_REROUTING = 2;

    enum Result {
        DONE,
        /** The deadline is too near, or the lease has expired. */
        TOO_LATE,
        /** The rules are missing, packets do not reach them, or this process was paused in each attempt. */
        IGNORED
    }

    private final PacketPath kernel;
    private final CommandChain chain;
    private final MonotonicClock clock;
    private final Map<PacketFamily, FenceFault> byTransactions = new ConcurrentSkipListMap<>();
    private int permits;

    GateControl(PacketPath kernel, CommandChain chain, MonotonicClock clock) {
        this.kernel = kernel;
        this.chain = chain;
        this.clock = clock;
    }

    /** Whether the family's rules execute commands. Tries the current route, and then looks for one that works. */
    boolean obeys(PacketFamily family) throws NetlinkException {
        for (int attempt = 0; attempt < TRIES_BEFORE_REROUTING; attempt++) {
            if (answers(family)) {
                return true;
            }
        }
        return findRoute(family);
    }

    /** Tries each route once, and keeps the first that works. */
    boolean findRoute(PacketFamily family) throws NetlinkException {
        for (PacketPath.Route route : PacketPath.Route.of(family)) {
            FenceFault fault = route == PacketPath.Route.TRANSACTION ? kernel.diagnose(family) : null;
            if (fault == FenceFault.IPV6_DISABLED) {
                break;
            }
            kernel.use(family, route);
            if (answers(family)) {
                byTransactions.compute(family, (same, before) -> fault);
                return true;
            }
        }
        byTransactions.remove(family);
        return false;
    }

    /** Why some commands are sent as transactions; empty if none are. Any thread may call it. */
    Optional<FenceFault> whyTransactions() {
        return byTransactions.values().stream().findFirst();
    }

    /** Returns to packets where they work again. */
    void preferPackets() throws NetlinkException {
        for (PacketFamily family : List.copyOf(byTransactions.keySet())) {
            FenceFault fault = kernel.diagnose(family);
            if (fault != FenceFault.LOOPBACK_DOWN && fault != FenceFault.LOOPBACK_WITHOUT_ARP) {
                var unused = findRoute(family);
            }
        }
    }

    /** Adds a permit. One that may have expired during a pause is inconclusive, and is repeated. */
    private boolean answers(PacketFamily family) throws NetlinkException {
        int millis = CommandChain.PERMITS.getLast();
        for (int attempt = 0; attempt < MOST_PROBES; attempt++) {
            long start = clock.nanos();
            if (permit(family, millis) != null) {
                return true;
            }
            if (Duration.ofNanos(clock.nanos() - start).toMillis() < millis) {
                break;
            }
        }
        return false;
    }

    /** Whether a lease could still be set to end before the deadline. */
    boolean isInTime(long deadlineNanos) {
        return step(deadlineNanos, CommandChain.PERMITS.getFirst()) != null;
    }

    /** @param wanted {@code BEGIN} or {@code EXTEND} */
    Result setLease(PacketFamily family, Verb wanted, long deadlineNanos) throws NetlinkException {
        for (int permitMillis : CommandChain.PERMITS) {
            Verb verb = wanted == Verb.BEGIN && leaseLeft(family) == null ? Verb.BEGIN : Verb.EXTEND;
            Key permit = permit(family, permitMillis);
            if (permit == null) {
                continue;
            }
            long start = clock.nanos();
            Integer step = step(deadlineNanos, permitMillis);
            if (step == null) {
                return Result.TOO_LATE;
            }
            kernel.send(new GateCommand(family, chain.secret(), verb, permit, step, GateCommand.nobody(family)));
            for (boolean permitted = true; ; permitted = stillExists(family, permit)) {
                Integer left = leaseLeft(family);
                long passed = Duration.ofNanos(clock.nanos() - start).toMillis();
                if (left == null && wanted == Verb.EXTEND) {
                    return Result.TOO_LATE;
                }
                if (left != null && left <= step && left + passed + ROUNDING_MILLIS >= step) {
                    return Result.DONE;
                }
                if (!permitted) {
                    break;
                }
            }
        }
        return Result.IGNORED;
    }

    /** The remaining lease time in milliseconds, or null if there is no lease. */
    private @Nullable Integer leaseLeft(PacketFamily family) throws NetlinkException {
        Key lease = FenceTable.protocol(family).getFirst();
        return kernel.findInBoth(family, FenceTable.LEASE, List.of(lease)).get(lease);
    }

    /**
     * Adds or deletes addresses, skipping those already in the desired state. Returns false if the kernel ignored some commands.
     */
    boolean change(PacketFamily family, Verb verb, List<Key> keys) throws NetlinkException {
        for (int from = 0; from < keys.size(); from += PacketPath.MOST_KEYS) {
            List<Key> left =
                    undone(family, verb, keys.subList(from, Math.min(keys.size(), from + PacketPath.MOST_KEYS)));
            for (int attempt = 0; !left.isEmpty(); attempt++) {
                if (attempt == CommandChain.PERMITS.size()) {
                    return false;
                }
                left = attempt(family, verb, left);
            }
        }
        return true;
    }

    /** Uses the longest permit, which costs nothing here because no timeout depends on it. */
    private List<Key> attempt(PacketFamily family, Verb verb, List<Key> keys) throws NetlinkException {
        Key permit = permit(family, CommandChain.PERMITS.getLast());
        if (permit == null) {
            return keys;
        }
        kernel.sendAll(keys.stream()
                .map(key -> new GateCommand(family, chain.secret(), verb, permit, 0, key))
                .toList());
        List<Key> left = undone(family, verb, keys);
        for (boolean permitted = true; permitted && !left.isEmpty(); left = undone(family, verb, left)) {
            permitted = stillExists(family, permit);
        }
        return left;
    }

    private List<Key> undone(PacketFamily family, Verb verb, List<Key> keys) throws NetlinkException {
        Map<Key, Integer> found =
                verb.deletes() ? kernel.find(family, verb.set(), keys) : kernel.findInBoth(family, verb.set(), keys);
        return keys.stream()
                .filter(key -> found.containsKey(key) == verb.deletes())
                .toList();
    }

    /** Adds a permit. Returns null unless it was observed in the kernel. */
    private @Nullable Key permit(PacketFamily family, int millis) throws NetlinkException {
        Key permit = GateCommand.permit(family, ++permits);
        long start = clock.nanos();
        kernel.send(new GateCommand(family, chain.secret(), Verb.PERMIT, permit, millis, GateCommand.nobody(family)));
        boolean seen = exists(family, permit);
        for (int pauses = 0; !seen && pauses < PAUSES_FOR_A_PERMIT; pauses++) {
            if (Duration.ofNanos(clock.nanos() - start).toMillis() >= millis) {
                break; // it may already have expired
            }
            seen = stillExists(family, permit);
        }
        return seen ? permit : null;
    }

    private boolean stillExists(PacketFamily family, Key permit) throws NetlinkException {
        kernel.pause();
        return exists(family, permit);
    }

    private boolean exists(PacketFamily family, Key permit) throws NetlinkException {
        return !kernel.find(family, FenceTable.PERMITS, List.of(permit)).isEmpty();
    }

    private @Nullable Integer step(long deadlineNanos, int permitMillis) {
        return chain.steps()
                .floor(CommandChain.timeout(clock.timeoutWithin(deadlineNanos - clock.nanos()), permitMillis));
    }
}
