package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.finding.FenceFault;
import dev.quorumvip.agent.serving.address.AddressFamily;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the kernel makes of transactions and commands: sets whose elements end by its clock, which ticks each 4 ms, and outlive
 * the process that made them. Another program holds the lock of transactions at all times, except while a fence is created or
 * restored.
 */
public final class SimulatedNft implements NftTransactions, PacketPath {
    private static final long TICK_NANOS = 4_000_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final MonotonicClock clock;
    private final Runnable beforeEach;
    private final Runnable afterEach;
    private final boolean strict;
    private final List<GateCommand> backlog = new ArrayList<>();
    private final Map<Integer, Integer> handles = new HashMap<>();
    private final Map<PacketFamily, Route> routes = new EnumMap<>(PacketFamily.class);
    private final Map<PacketFamily, FenceFault> dropped = new EnumMap<>(PacketFamily.class);
    private final Map<AddressFamily, Integer> delayInPauses = new EnumMap<>(AddressFamily.class);
    private boolean ipv6OnLoopback = true;
    private boolean arpOnLoopback = true;
    private int pauses;
    private int tablesCreated;
    private int commands;
    private boolean locked = true;
    private BooleanSupplier delays = () -> false;
    private Predicate<GateCommand> heldBack = command -> false;
    private Runnable pause = () -> {};
    private final Map<Element, Long> elements = new HashMap<>();
    private final Deque<Runnable> undo = new ArrayDeque<>();
    /** By family. */
    private Map<Integer, Set<String>> tables = Map.of();

    private record Element(int family, String set, Key key) {}

    /**
     * @param beforeEach what happens between a command's leaving the process and the kernel's taking it
     * @param afterEach what happens before the process goes on
     */
    public SimulatedNft(MonotonicClock clock, Runnable beforeEach, Runnable afterEach) {
        this(clock, beforeEach, afterEach, true);
    }

    /** @param strict false for a kernel that asks for neither a permit nor a running lease */
    public SimulatedNft(MonotonicClock clock, Runnable beforeEach, Runnable afterEach, boolean strict) {
        this.strict = strict;
        this.clock = clock;
        this.beforeEach = beforeEach;
        this.afterEach = afterEach;
    }

    /**
     * The fence of a process on this kernel.
     *
     * @param process how the process reads the kernel's clock: it may be held up before it goes on
     */
    public NftFence fence(Duration lease, MonotonicClock process) {
        routes.clear();
        backlog.clear(); // they have the former secret
        return unlocked(() -> NftFence.open(this, this, lease, process));
    }

    /** Does what {@link FenceWatch} does once it gets the lock. */
    public void restore(NftFence fence) {
        unlocked(() -> {
            fence.restore(this);
            return true;
        });
    }

    /** Does what {@link FenceWatch} does every few seconds. */
    public void recover(NftFence fence) {
        unlocked(() -> {
            fence.recoverIfIdle();
            return true;
        });
    }

    /** Lets transactions through meanwhile. */
    <T> T unlocked(Callable<T> work) {
        locked = false;
        try {
            return work.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new AssertionError(e);
        } finally {
            locked = true;
        }
    }

    /**
     * From now on commands may wait in a queue, and overtake each other.
     *
     * @param delays whether a command waits until the kernel's next turn
     * @param pause what happens while the process sleeps
     */
    void delayCommands(BooleanSupplier delays, Runnable pause) {
        this.delays = delays;
        this.pause = pause;
    }

    /** From now on the commands for this family are lost on every route. With NOARP, only those for ARP are. */
    public void dropCommands(AddressFamily family, FenceFault cause) {
        PacketFamily.of(family).stream()
                .filter(each -> cause != FenceFault.LOOPBACK_WITHOUT_ARP || each == PacketFamily.ARP)
                .forEach(each -> dropped.put(each, cause));
    }

    /** From now on the commands for this family wait until the process has paused so often since it sent the last one. */
    public void slowCommands(AddressFamily family, int pauses) {
        delayInPauses.put(family, pauses);
    }

    /** From now on the commands for ARP work only as transactions. */
    public void disableArpOnLoopback() {
        arpOnLoopback = false;
    }

    void disableIpv6OnLoopback() {
        ipv6OnLoopback = false;
    }

    /** Commands are no longer lost or slow. */
    public void repair() {
        dropped.clear();
        arpOnLoopback = true;
        delayInPauses.clear();
    }

    /** From now on these commands wait, and the others overtake them. */
    void holdBack(Predicate<GateCommand> commands) {
        heldBack = commands;
    }

    /** Whether any packet passes now that comes for this address, or from it: one kind alone would be too many. */
    public boolean passes(InetAddress ip) {
        return Arrays.stream(PacketFamily.values())
                .filter(family -> family.has(ip))
                .anyMatch(family -> !has(family, FenceTable.GUARDED, Key.of(ip))
                        || (has(family, FenceTable.GRANTED, Key.of(ip)) && leaseRuns(family))
                        || !has(family, FenceTable.AGENT, protocol(family)));
    }

    public boolean isGuarded(InetAddress ip) {
        return isIn(FenceTable.GUARDED, ip);
    }

    /** Whether what comes for this address passes while the lease runs. */
    public boolean isGranted(InetAddress ip) {
        return isIn(FenceTable.GRANTED, ip);
    }

    private boolean isIn(String set, InetAddress ip) {
        return Arrays.stream(PacketFamily.values())
                .filter(family -> family.has(ip))
                .anyMatch(family -> has(family, set, Key.of(ip)));
    }

    boolean leaseRuns() {
        return Arrays.stream(PacketFamily.values()).anyMatch(this::leaseRuns);
    }

    private boolean leaseRuns(PacketFamily family) {
        return has(family, FenceTable.LEASE, protocol(family));
    }

    private static Key protocol(PacketFamily family) {
        return Key.ofProtocol(family.etherType());
    }

    /** How many commands were sent. */
    int commands() {
        return commands;
    }

    /** As by {@code nft flush ruleset}. */
    public void flushRuleset() {
        tables = Map.of();
        elements.clear();
        handles.clear();
    }

    /** What there is, as {@code nft list ruleset} writes it to a file: running it loads that in the place of all. */
    Runnable save() {
        Map<Integer, Set<String>> savedTables = tables;
        Map<Element, Long> savedElements = new HashMap<>(elements);
        long savedAt = tick();
        return () -> {
            flushRuleset();
            tables = savedTables;
            tables.keySet().forEach(family -> handles.put(family, ++tablesCreated));
            savedElements.forEach((element, until) ->
                    elements.put(element, until == Long.MAX_VALUE ? until : until - savedAt + tick()));
        };
    }

    /** Whether the table is there. */
    public boolean hasTable() {
        return !tables.isEmpty();
    }

    @Override
    public OptionalInt commitUnlessMissing(List<NftChange> changes) {
        if (locked) {
            throw new AssertionError("a transaction would wait for another program");
        }
        Map<Integer, Set<String>> tablesBefore = tables;
        undo.clear();
        OptionalInt missing = OptionalInt.empty();
        for (int i = 0; i < changes.size() && missing.isEmpty(); i++) {
            missing = make(changes.get(i)) ? OptionalInt.empty() : OptionalInt.of(i);
        }
        if (missing.isPresent()) {
            tables = tablesBefore;
            undo.forEach(Runnable::run);
        }
        return missing;
    }

    @Override
    public void send(GateCommand command) {
        beforeEach.run();
        commands++;
        pauses = 0;
        Route route = routes.getOrDefault(command.family(), Route.LOOPBACK);
        boolean lost = dropped.containsKey(command.family())
                || (command.family() == PacketFamily.ARP && route == Route.LOOPBACK && !arpOnLoopback)
                || (command.family() == PacketFamily.IPV6 && route == Route.LOOPBACK && !ipv6OnLoopback);
        if (!lost) {
            backlog.add(command);
        }
        work();
        afterEach.run();
    }

    @Override
    public void use(PacketFamily family, Route route) {
        routes.put(family, route);
    }

    @Override
    public FenceFault diagnose(PacketFamily family) {
        return dropped.getOrDefault(
                family,
                family == PacketFamily.ARP && !arpOnLoopback ? FenceFault.LOOPBACK_WITHOUT_ARP : FenceFault.FILTERED);
    }

    @Override
    public Map<Key, Integer> find(PacketFamily family, String set, List<Key> keys) {
        Map<Key, Integer> found = new HashMap<>();
        for (Key key : keys) {
            Element element = new Element(family.number(), set, key);
            if (has(element)) {
                long until = elements.getOrDefault(element, 0L);
                found.put(key, until == Long.MAX_VALUE ? 0 : (int) ((until - tick()) / NANOS_PER_MILLI));
            }
        }
        return found;
    }

    @Override
    public int handle(PacketFamily family) {
        return handles.getOrDefault(family.number(), 0);
    }

    @Override
    public void pause() {
        pauses++;
        pause.run();
        work();
    }

    /** Carries out the commands that are not delayed any longer. */
    void work() {
        for (int i = backlog.size() - 1; i >= 0; i--) {
            boolean due =
                    pauses >= delayInPauses.getOrDefault(backlog.get(i).family().addresses(), 0);
            if (due && !delays.getAsBoolean() && !heldBack.test(backlog.get(i))) {
                carryOut(backlog.remove(i));
            }
        }
        undo.clear();
    }

    /** As {@link CommandChain} does. */
    private void carryOut(GateCommand command) {
        PacketFamily family = command.family();
        if (!tables.containsKey(family.number())) {
            return;
        }
        restart(new Element(family.number(), FenceTable.AGENT, protocol(family)), FenceTable.WITHOUT_AGENT.toMillis());
        Element permit = new Element(family.number(), FenceTable.PERMITS, command.permit());
        Element lease = new Element(family.number(), FenceTable.LEASE, protocol(family));
        Element subject = new Element(family.number(), command.verb().set(), command.subject());
        if (command.verb() != GateCommand.Verb.PERMIT && strict && !has(permit)) {
            return;
        }
        switch (command.verb()) {
            case PERMIT -> {
                elements.keySet().removeIf(old -> old.set().equals(FenceTable.PERMITS) && !has(old));
                add(permit, command.millis());
            }
            case BEGIN -> restart(lease, command.millis());
            case EXTEND -> {
                if (has(lease) || !strict) {
                    restart(lease, command.millis());
                }
            }
            case GUARD, GRANT, FENCE -> add(subject, 0);
            case UNGUARD, REVOKE -> put(subject, null);
        }
    }

    private void restart(Element element, long timeoutMillis) {
        put(element, null);
        add(element, timeoutMillis);
    }

    @Override
    public void close() {}

    private boolean make(NftChange change) {
        return switch (change) {
            case NftChange.NewTable(int family) -> {
                with(family, setsOf(family));
                handles.computeIfAbsent(family, missing -> ++tablesCreated);
                yield true;
            }
            case NftChange.DeleteTable(int family, boolean withOwnedCopy) -> {
                boolean was = tables.containsKey(family);
                setsOf(family).forEach(set -> flush(family, set));
                Map<Integer, Set<String>> others = new HashMap<>(tables);
                others.remove(family);
                handles.remove(family);
                tables = others;
                yield was;
            }
            case NftChange.NewSet set -> {
                Set<String> sets = new HashSet<>(setsOf(set.family()));
                boolean added = tables.containsKey(set.family());
                sets.add(set.name());
                with(set.family(), sets);
                yield added;
            }
            case NftChange.NewChain chain -> tables.containsKey(chain.family());
            case NftChange.NewRegularChain chain -> tables.containsKey(chain.family());
            case NftChange.DeleteChain chain -> tables.containsKey(chain.family());
            case NftChange.FlushChain chain -> tables.containsKey(chain.family());
            case NftChange.NewRule rule -> tables.containsKey(rule.family());
            case NftChange.AddElements(int family, String set, List<Key> keys, long timeoutMillis) -> {
                keys.forEach(key -> add(new Element(family, set, key), timeoutMillis));
                yield setsOf(family).contains(set);
            }
            case NftChange.AddTimer timer -> throw new AssertionError("only commands add timers");
            case NftChange.DeleteElements(int family, String set, List<Key> keys) ->
                keys.stream().allMatch(key -> delete(new Element(family, set, key)));
            case NftChange.FlushSet(int family, String set) -> {
                flush(family, set);
                yield setsOf(family).contains(set);
            }
        };
    }

    private Set<String> setsOf(int family) {
        return tables.getOrDefault(family, Set.of());
    }

    private void with(int family, Set<String> sets) {
        tables = new HashMap<>(tables);
        tables.put(family, sets);
    }

    private void add(Element element, long timeoutMillis) {
        if (!has(element)) {
            put(
                    element,
                    timeoutMillis == 0
                            ? Long.MAX_VALUE
                            : tick() + timeoutMillis * NANOS_PER_MILLI / TICK_NANOS * TICK_NANOS);
        }
    }

    private boolean delete(Element element) {
        return has(element) && put(element, null) != null;
    }

    private void flush(int family, String set) {
        elements.keySet().stream()
                .filter(element -> element.family() == family && element.set().equals(set))
                .toList()
                .forEach(element -> put(element, null));
    }

    private @Nullable Long put(Element element, @Nullable Long until) {
        Long was = until == null ? elements.remove(element) : elements.put(element, until);
        undo.push(() -> {
            elements.remove(element);
            if (was != null) {
                elements.put(element, was);
            }
        });
        return was;
    }

    private boolean has(PacketFamily family, String set, Key key) {
        return has(new Element(family.number(), set, key));
    }

    private boolean has(Element element) {
        Long until = elements.get(element);
        return until != null && (until == Long.MAX_VALUE || tick() - until < 0);
    }

    /** jiffies: the last tick. */
    private long tick() {
        return Math.floorDiv(clock.nanos(), TICK_NANOS) * TICK_NANOS;
    }
}
