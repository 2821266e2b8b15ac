package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.nftables.GateCommand.Verb;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.finding.FenceFault;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.serving.address.AddressFamily;
import dev.quorumvip.agent.serving.fence.FenceMemory;
import dev.quorumvip.agent.serving.fence.KernelFence;
import dev.quorumvip.agent.status.catalogue.FenceText;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements the kernel fence with nf_tables. The agent's own ARP, IPv4 and IPv6 tables drop packets to and from an address in
 * the set {@code guarded}, unless it is also in {@code granted} and the lease is valid. The set {@code lease} represents the
 * lease: its only element has a timeout, which the kernel enforces to within one tick and never late. Extending the lease
 * therefore costs the same for one address and for a thousand.
 *
 * <p>The rules apply to the whole machine, not to one interface. A chain of the netdev family silently loses its hook when its
 * interface is renamed, moved or enslaved to another, and tc(8) programs can redirect packets before that hook.
 *
 * <p>All transactions on a machine share one lock, which other programs may hold for minutes. So the methods of
 * {@link KernelFence} other than {@link #close} use {@link GateControl}, which runs no transactions where packets work. Transactions create and
 * repair the tables. {@link FenceWatch} runs them on its own thread, and never while it holds this object's monitor.
 *
 * <p>Gates stay closed only if their agent was active in the last few minutes ({@link FenceTable#WITHOUT_AGENT}), which the set
 * {@code agent} records. Tables that were saved and reloaded at the next boot are therefore harmless.
 *
 * <p>Other programs may delete the tables, as {@code nft flush ruleset} does, or load older ones. Their
 * {@linkplain OwnerSocket owned copies} stay in effect. The table handles show the loss, and no gate opens until the tables have
 * been recreated. The lease and its grants then continue, unless a call has failed in between.
 *
 * <p>If commands stop reaching the tables of one address family, its lease is no longer extended, and the other family continues.
 * The failed family's old grants are revoked before it gets a lease again.
 *
 * <p>A gate guards an address while it is bound here. {@link NatChains} cover the rest of the time, for the addresses in the set
 * {@code fenced}.
 */
public final class NftFence implements KernelFence {
    private static final Logger LOG = LoggerFactory.getLogger(NftFence.class);

    /** The requirements of {@link #open}, for error messages. */
    public static final String NEEDS =
            "CAP_NET_ADMIN, CAP_NET_RAW, and Linux 5.4 or newer with nft_fib and with nf_tables for arp, ip and ip6";

    private final NftTransactions transactions;
    private final PacketPath packets;
    private final GateControl control;
    private final MonotonicClock clock;
    private final String table;
    private final Set<InetAddress> guarded = ConcurrentHashMap.newKeySet();

    /** The addresses that keep a gate while they are not held here. */
    private final Set<InetAddress> blocked = ConcurrentHashMap.newKeySet();

    /** The addresses that may be granted in the kernel. */
    private final Set<InetAddress> granted = ConcurrentHashMap.newKeySet();

    private final Set<InetAddress> fenced = ConcurrentHashMap.newKeySet();
    private final FenceTable.Content content;

    /** The families in which the lease has been set. A family's first grant sets it, and it is extended until the last one is revoked. */
    private final Set<PacketFamily> leased = EnumSet.noneOf(PacketFamily.class);

    private @Nullable FenceWatch watch;
    private boolean begun;
    private long deadline;

    /** The handles of the tables that this process created. Empty from when a loss is detected until the tables are restored. */
    private volatile Map<PacketFamily, Integer> handles = Map.of();

    private final FamilyFailures failures = new FamilyFailures();

    /** Addresses that were granted when their family failed, and that the caller has not shut since. */
    private final Set<InetAddress> lapsed = new HashSet<>();

    /** Addresses whose gates are removed when their family works again. */
    private final Set<InetAddress> leftOver = new HashSet<>();

    private NftFence(
            NftTransactions transactions,
            PacketPath packets,
            String table,
            Optional<InetAddress> owner,
            CommandChain chain,
            MonotonicClock clock) {
        this.content = new FenceTable.Content(table, owner, chain, this::withGates, fenced);
        this.transactions = transactions;
        this.packets = packets;
        this.control = new GateControl(packets, chain, clock);
        this.clock = clock;
        this.table = table;
    }

    /**
     * Creates tables with gates only, which are not monitored or restored. Replaces tables of that name left by a previous run,
     * so remove that run's addresses first.
     *
     * @param table a name of letters, digits and underscores, unique to this agent on this machine
     * @param lease the maximum time until a deadline
     * @throws NetlinkException with EPERM if capabilities are missing, EOPNOTSUPP or ENOENT if the kernel lacks a feature, or
     *     ETIMEDOUT if commands for IPv4 have no effect
     */
    public static NftFence open(String table, Duration lease, MonotonicClock clock) throws NetlinkException {
        return connect(NftChannel.open(table), Optional.empty(), lease, clock).create();
    }

    /**
     * Creates the whole fence, as {@link #open} does for the gates. Addresses that the previous run fenced stay fenced without a
     * gap.
     *
     * @param owner the agent's cluster address; empty for an elector
     */
    public static NftFence watched(
            String table,
            Optional<InetAddress> owner,
            OwnerSocket copies,
            FenceMemory memory,
            Duration lease,
            MonotonicClock clock)
            throws NetlinkException {
        Ruleset ruleset = new Ruleset();
        try {
            Set<InetAddress> inherited = ruleset.addresses(table, FenceTable.FENCED);
            inherited.addAll(ruleset.addresses(OwnerSocket.copyOf(table), FenceTable.FENCED));
            NftChannel transactions = copies.channel(table);
            NftFence fence = connect(transactions, owner, lease, clock);
            fence.fenced.addAll(inherited);
            fence.fenced.addAll(memory.before().fenced());
            fence.blocked.addAll(memory.before().blocked());
            FenceWatch watch =
                    new FenceWatch(fence.create(), transactions, ruleset, memory, Threads.scheduler("fence"));
            fence.watch = watch;
            watch.start();
            return fence;
        } catch (NetlinkException e) {
            ruleset.close();
            throw e;
        }
    }

    static NftFence open(NftTransactions transactions, PacketPath packets, Duration lease, MonotonicClock clock)
            throws NetlinkException {
        CommandChain chain = CommandChain.forLease(lease);
        return new NftFence(transactions, packets, "simulated", Optional.empty(), chain, clock).create();
    }

    private static NftFence connect(
            NftChannel transactions, Optional<InetAddress> owner, Duration lease, MonotonicClock clock)
            throws NetlinkException {
        CommandChain chain = CommandChain.forLease(lease);
        String table = transactions.tables().getFirst();
        try {
            return new NftFence(transactions, LoopbackPath.open(transactions, chain), table, owner, chain, clock);
        } catch (NetlinkException e) {
            transactions.close();
            throw e;
        }
    }

    /** IPv6 is not tested, because many machines have it disabled and no VIP that needs it. */
    private NftFence create() throws NetlinkException {
        try {
            transactions.commit(FenceTable.anew(content));
            adoptTables();
            for (PacketFamily family : PacketFamily.of(AddressFamily.IPV4)) {
                if (!control.obeys(family)) {
                    throw ignored(Optional.of(packets.diagnose(family)));
                }
            }
            return this;
        } catch (NetlinkException e) {
            close();
            throw e;
        }
    }

    /**
     * Removes a previous run's tables, for an agent that runs without a kernel fence. Their closed gates would block the
     * addresses that this agent binds. Succeeds if there are no such tables, or if the kernel has no nf_tables.
     */
    public static void removeLeftover(String table, OwnerSocket copies) throws NetlinkException {
        try (NftChannel kernel = copies.channel(table)) {
            kernel.commit(FenceTable.gone(PacketFamily.ALL));
        } catch (NetlinkException e) {
            if (e.errno() != Errno.EOPNOTSUPP) {
                throw e;
            }
        }
    }

    @Override
    public boolean isArmed() {
        return !handles.isEmpty();
    }

    @Override
    public Optional<FenceFault> whyTransactions() {
        return control.whyTransactions();
    }

    @Override
    public Optional<Failure> failure(AddressFamily family) {
        return failures.isEmpty() ? Optional.empty() : failures.of(family);
    }

    @Override
    public synchronized boolean begin(long deadlineNanos) throws NetlinkException {
        leased.clear();
        deadline = deadlineNanos;
        boolean closed = revoke(List.copyOf(granted)) || granted.stream().allMatch(this::hasFailed);
        lapsed.clear();
        begun = closed && isArmed() && control.isInTime(deadlineNanos);
        return begun;
    }

    @Override
    public synchronized boolean extend(long deadlineNanos) throws NetlinkException {
        deadline = deadlineNanos;
        begun = begun && lapsed.isEmpty() && areOurs(leased);
        for (PacketFamily family : List.copyOf(leased)) {
            if (begun && leased.contains(family) && !setLease(family, Verb.EXTEND, deadline)) {
                begun = failures.has(family) && !leased.isEmpty();
            }
        }
        return begun;
    }

    @Override
    public synchronized boolean guard(Collection<InetAddress> ips) throws NetlinkException {
        boolean done = createGates(ips);
        begun &= isArmed();
        return done;
    }

    private boolean createGates(Collection<InetAddress> ips) throws NetlinkException {
        if (!isArmed()) {
            return false;
        }
        for (PacketFamily family : familiesOf(ips)) {
            if (!recover(family.addresses())) {
                throw ignored(ips);
            }
        }
        guarded.addAll(ips);
        // An assignment may arrive before its definition, so this fences the addresses as well.
        List<InetAddress> covered = ips.stream()
                .filter(ip -> watch != null && watch.isToBeFenced(ip))
                .toList();
        boolean done = change(Verb.GUARD, ips) && change(Verb.FENCE, covered);
        if (!areOurs(familiesOf(ips))) {
            return false;
        }
        if (done) {
            fenced.addAll(covered);
        } else if (ips.stream().anyMatch(this::hasFailed)) {
            throw ignored(ips);
        }
        return done;
    }

    @Override
    public synchronized boolean grant(Collection<InetAddress> ips) throws NetlinkException {
        Set<PacketFamily> first = familiesOf(ips);
        first.removeAll(leased);
        begun = begun && areOurs(first) && beginLease(first, deadline);
        if (begun) {
            leased.addAll(first);
            granted.addAll(ips);
            begun = change(Verb.GRANT, ips) && areOurs(familiesOf(ips));
            moved(ips);
        }
        return begun;
    }

    @Override
    public synchronized void shut(Collection<InetAddress> ips) throws NetlinkException {
        if (!revoke(ips)) {
            throw ignored(ips);
        }
    }

    @Override
    public synchronized void remove(Collection<InetAddress> ips) throws NetlinkException {
        var unused = revoke(ips);
        List<InetAddress> shut = ips.stream()
                .filter(ip -> !granted.contains(ip) || hasFailed(ip))
                .toList();
        moved(shut);
        shut.forEach(guarded::remove);
        List<InetAddress> gates =
                shut.stream().filter(ip -> !blocked.contains(ip)).toList();
        if (!change(Verb.UNGUARD, gates) || shut.size() < ips.size()) {
            gates.stream().filter(this::hasFailed).forEach(leftOver::add);
            throw ignored(ips);
        }
    }

    /** While the family has grants, its lease is left alone: each renewal proves that it can be set. */
    @Override
    public synchronized boolean rehearse(AddressFamily family, long deadlineNanos) throws NetlinkException {
        Set<PacketFamily> families = PacketFamily.of(family);
        if (!areOurs(families) || !recover(family)) {
            return false;
        }
        List<InetAddress> ip = List.of(family.unused());
        boolean setsLease = granted.stream().noneMatch(family::has) && control.isInTime(deadlineNanos);
        boolean opened =
                change(Verb.GUARD, ip) && (!setsLease || beginLease(families, deadlineNanos)) && change(Verb.GRANT, ip);
        return change(Verb.REVOKE, ip) && change(Verb.UNGUARD, ip) && opened;
    }

    /**
     * If revoking fails, the fence stops extending the lease, and the gates close when it expires. If an address family has
     * failed, only its own lease expires.
     */
    private boolean revoke(Collection<InetAddress> ips) throws NetlinkException {
        boolean running = begun;
        begun = false;
        boolean done = true;
        for (AddressFamily family : AddressFamily.values()) {
            List<InetAddress> some =
                    ips.stream().filter(family::has).filter(granted::contains).toList();
            if (some.isEmpty()) {
                continue;
            }
            if (change(Verb.REVOKE, some)) {
                some.forEach(granted::remove);
            } else {
                done = false;
                running &= failures.of(family).isPresent();
            }
            if (granted.stream().noneMatch(family::has)) {
                leased.removeAll(PacketFamily.of(family));
            }
        }
        ips.forEach(lapsed::remove);
        begun = running && isArmed();
        return done;
    }

    private boolean beginLease(Set<PacketFamily> families, long deadlineNanos) throws NetlinkException {
        for (PacketFamily family : families) {
            // A failed family may still have old grants, which a new lease would open.
            if (failures.of(family.addresses()).isPresent() || !setLease(family, Verb.BEGIN, deadlineNanos)) {
                return false;
            }
        }
        return true;
    }

    private boolean setLease(PacketFamily family, Verb verb, long deadlineNanos) throws NetlinkException {
        GateControl.Result result = control.setLease(family, verb, deadlineNanos);
        if (result == GateControl.Result.IGNORED && mayRetry(family)) {
            result = control.setLease(family, verb, deadlineNanos);
        }
        return result == GateControl.Result.DONE;
    }

    /** Continues after one family fails, because if only some tables are damaged, the others still contain the grants. */
    private boolean change(Verb verb, Collection<InetAddress> ips) throws NetlinkException {
        boolean done = true;
        for (PacketFamily family : verb == Verb.FENCE ? PacketFamily.IP : PacketFamily.ALL) {
            List<Key> keys = FenceTable.keysOf(family, ips);
            done &= keys.isEmpty()
                    || (!failures.has(family)
                            && (control.change(family, verb, keys)
                                    || (mayRetry(family) && control.change(family, verb, keys))));
        }
        return done;
    }

    /** Finds out why commands had no effect. Returns true if they have now, possibly by another route. */
    private boolean mayRetry(PacketFamily family) throws NetlinkException {
        boolean ours = areOurs(EnumSet.of(family));
        boolean obeys = ours && control.obeys(family);
        if (ours && !obeys) {
            if (failures.of(family.addresses()).isEmpty()) {
                granted.stream().filter(family::has).forEach(lapsed::add);
            }
            failures.failed(family, packets.diagnose(family), clock.nanos());
            leased.removeAll(PacketFamily.of(family.addresses()));
        }
        doubt();
        return obeys;
    }

    /** Returns whether the family works. One that had failed is tried again, and starts without grants. */
    private boolean recover(AddressFamily addresses) throws NetlinkException {
        if (failures.of(addresses).isEmpty()) {
            return true;
        }
        List<InetAddress> grants = List.copyOf(granted);
        List<InetAddress> gates = leftOver.stream().filter(ip -> !hasGate(ip)).toList();
        for (PacketFamily family : PacketFamily.of(addresses)) {
            if (!control.findRoute(family)
                    || !control.change(family, Verb.REVOKE, FenceTable.keysOf(family, grants))
                    || !control.change(family, Verb.UNGUARD, FenceTable.keysOf(family, gates))) {
                failures.failed(family, packets.diagnose(family), clock.nanos());
                return false;
            }
        }
        granted.removeIf(addresses::has);
        leftOver.removeIf(addresses::has);
        failures.recovered(addresses);
        return true;
    }

    private boolean hasFailed(InetAddress ip) {
        return failure(AddressFamily.of(ip)).isPresent();
    }

    private static Set<PacketFamily> familiesOf(Collection<InetAddress> ips) {
        Set<PacketFamily> families = EnumSet.allOf(PacketFamily.class);
        families.removeIf(family -> ips.stream().noneMatch(family::has));
        return families;
    }

    /**
     * Whether the tables are still those that this process created. A reloaded copy would also accept commands, but has stale
     * gates.
     */
    private boolean areOurs(Set<PacketFamily> families) throws NetlinkException {
        for (PacketFamily family : families) {
            Integer handle = handles.get(family);
            if (handle != null && handle != packets.handle(family)) {
                handles = Map.of();
                doubt();
            }
        }
        return !handles.isEmpty();
    }

    private void doubt() {
        if (watch != null) {
            watch.check();
        }
    }

    private NetlinkException ignored(Collection<InetAddress> ips) {
        return ignored(ips.stream()
                .flatMap(ip -> failure(AddressFamily.of(ip)).stream())
                .map(Failure::cause)
                .findFirst());
    }

    private NetlinkException ignored(Optional<FenceFault> fault) {
        return new NetlinkException(
                Errno.ETIMEDOUT,
                "control the nftables table " + table,
                "the agent's commands have no effect"
                        + fault.map(known -> ", because " + FenceText.cause(known) + ". To fix this, "
                                        + FenceText.remedy(known))
                                .orElse(""));
    }

    private void moved(Collection<InetAddress> ips) {
        if (watch != null) {
            watch.moved(ips);
        }
    }

    @Override
    public void cover(Coverage vips) {
        if (watch != null) {
            watch.cover(vips);
        }
    }

    @Override
    public void block(Set<InetAddress> ips) {
        if (watch != null) {
            watch.block(ips);
        }
    }

    @Override
    public void coverageIsCurrent() {
        if (watch != null) {
            watch.coverageIsCurrent();
        }
    }

    /** Removes the tables, unless an address is still guarded or fenced, because that protection must outlive this process. */
    @Override
    public void close() {
        if (watch != null) {
            watch.close();
        }
        try {
            if (withGates().isEmpty()) {
                transactions.commit(fenced.isEmpty() ? FenceTable.gone(PacketFamily.ALL) : FenceTable.AGENT_HAS_LEFT);
            }
        } catch (NetlinkException e) {
            LOG.atDebug()
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot remove the nftables tables: the agent will replace them at its next start");
        } finally {
            transactions.close();
            synchronized (this) {
                packets.close();
            }
        }
    }

    // The remaining methods are for the thread that may block on transactions.

    /** The addresses in the set {@code fenced}. */
    Set<InetAddress> fenced() {
        return fenced;
    }

    boolean isGuarded(InetAddress ip) {
        return guarded.contains(ip);
    }

    private boolean hasGate(InetAddress ip) {
        return guarded.contains(ip) || blocked.contains(ip);
    }

    private Set<InetAddress> withGates() {
        Set<InetAddress> all = new HashSet<>(guarded);
        all.addAll(blocked);
        return all;
    }

    /** Gives exactly these addresses a lasting gate. {@link #repair} adds or deletes a gate that this could not. */
    void blockNow(Set<InetAddress> ips) throws NetlinkException {
        List<InetAddress> changed = Stream.concat(
                        blocked.stream().filter(ip -> !ips.contains(ip)),
                        ips.stream().filter(ip -> !blocked.contains(ip)))
                .toList();
        for (int from = 0; from < changed.size(); from += PacketPath.MOST_KEYS) {
            toggleBlocks(changed.subList(from, Math.min(changed.size(), from + PacketPath.MOST_KEYS)));
            packets.pause(); // lets a renewal take the monitor
        }
    }

    private synchronized void toggleBlocks(List<InetAddress> ips) throws NetlinkException {
        for (InetAddress ip : ips) {
            if (!blocked.remove(ip)) {
                blocked.add(ip);
            }
        }
        if (isArmed()) {
            var unused =
                    change(Verb.GUARD, ips.stream().filter(blocked::contains).toList());
            unused =
                    change(Verb.UNGUARD, ips.stream().filter(ip -> !hasGate(ip)).toList());
        }
    }

    /** Disarms the fence if its tables were deleted or replaced. */
    synchronized void checkHandles() throws NetlinkException {
        var unused = areOurs(EnumSet.allOf(PacketFamily.class));
    }

    /** Tries the address families that have failed. */
    synchronized void recover() throws NetlinkException {
        for (AddressFamily family : AddressFamily.values()) {
            var unused = isArmed() && recover(family);
        }
    }

    /** Returns from transactions to packets. Also tries the failed families, unless that could delay the extension of a lease. */
    synchronized void recoverIfIdle() throws NetlinkException {
        if (isArmed()) {
            control.preferPackets();
        }
        if (leased.isEmpty()) {
            recover();
        }
    }

    /** @param deleted the addresses of deleted VIPs, which stay fenced if they were guarded in the meantime */
    void unfence(NftTransactions kernel, Set<InetAddress> services, Set<InetAddress> deleted) throws NetlinkException {
        List<InetAddress> ips = new ArrayList<>(services);
        ips.addAll(deleted);
        ips.forEach(fenced::remove);
        var unused = kernel.commitUnlessMissing(FenceTable.unfence(ips));
        fenceAgain(deleted);
    }

    /** Fences guarded addresses again, because a delayed transaction may have undone a concurrent {@link #guard}. */
    private synchronized void fenceAgain(Collection<InetAddress> ips) throws NetlinkException {
        List<InetAddress> held = ips.stream().filter(guarded::contains).toList();
        fenced.addAll(held);
        var unused = change(Verb.FENCE, held);
    }

    /** Restores what another program has changed. The gates stay open if the tables are still those that this process created. */
    void repair(NftTransactions kernel, Ruleset ruleset) throws NetlinkException {
        boolean ours = areOurs(ruleset);
        boolean intact = ours
                && hasRules(ruleset)
                && kernel.commitUnlessMissing(FenceTable.STILL_FENCING).isEmpty();
        if (!intact && !(ours && rewrite(kernel, ruleset))) {
            restore(kernel);
            var unused = correctGates(ruleset);
        } else if (correctGates(ruleset) || !intact) {
            LOG.atWarn()
                    .addKeyValue("table", table)
                    .log("another program changed the nftables table that fences this node's VIPs: the agent "
                            + "restored the table");
        }
    }

    boolean areOurs(Ruleset ruleset) throws NetlinkException {
        return !handles.isEmpty() && handles.equals(ruleset.handles(table));
    }

    private boolean hasRules(Ruleset ruleset) throws NetlinkException {
        if (ruleset.has(table, FenceTable.withoutGates(content))) {
            return true;
        }
        // An address may just have been fenced.
        synchronized (this) {
            return ruleset.has(table, FenceTable.withoutGates(content));
        }
    }

    private boolean rewrite(NftTransactions kernel, Ruleset ruleset) {
        try {
            kernel.commit(FenceTable.repair(content));
            fenceAgain(List.copyOf(fenced));
            return areOurs(ruleset) && ruleset.isActive(table, PacketFamily.ALL);
        } catch (NetlinkException e) {
            LOG.atDebug().addKeyValue("reason", e.getMessage()).log("cannot repair the nftables table in place");
            return false;
        }
    }

    /** Corrects the sets {@code guarded} and {@code granted}, and returns whether anything changed. */
    private boolean correctGates(Ruleset ruleset) throws NetlinkException {
        boolean corrected = false;
        for (PacketFamily family : PacketFamily.ALL) {
            if (failures.of(family.addresses()).isPresent()) {
                continue;
            }
            corrected |= correct(ruleset, family, Verb.GUARD, Verb.UNGUARD, withGates(), this::hasGate);
            corrected |=
                    correct(ruleset, family, Verb.GRANT, Verb.REVOKE, granted, ip -> begun && granted.contains(ip));
        }
        return corrected;
    }

    /** Lists the set without holding the monitor, and takes the monitor only to recheck the differences. */
    private boolean correct(
            Ruleset ruleset,
            PacketFamily family,
            Verb add,
            Verb delete,
            Set<InetAddress> wanted,
            Predicate<InetAddress> wantedNow)
            throws NetlinkException {
        Set<InetAddress> listed = ruleset.addresses(new Ruleset.Table(family.number(), table), add.set(), family);
        Set<InetAddress> all = new HashSet<>(listed);
        wanted.stream().filter(family::has).forEach(all::add);
        all.removeIf(ip -> listed.contains(ip) && wanted.contains(ip));
        all.remove(family.addresses().unused());
        boolean corrected = false;
        for (InetAddress ip : all) {
            synchronized (this) {
                boolean needed = wantedNow.test(ip);
                List<Key> key = List.of(Key.of(ip));
                if (needed
                        ? packets.findInBoth(family, add.set(), key).isEmpty()
                        : !packets.find(family, add.set(), key).isEmpty()) {
                    corrected |= control.change(family, needed ? add : delete, key);
                }
            }
        }
        return corrected;
    }

    /** Recreates the tables. No address can be guarded meanwhile, so they contain every gate. */
    void restore(NftTransactions kernel) throws NetlinkException {
        synchronized (this) {
            handles = Map.of();
        }
        kernel.commit(FenceTable.restored(content));
        synchronized (this) {
            adoptTables();
            List<InetAddress> open =
                    granted.stream().filter(ip -> !hasFailed(ip)).toList();
            begun = begun && isArmed() && beginLease(Set.copyOf(leased), deadline) && change(Verb.GRANT, open);
        }
        LOG.atWarn()
                .addKeyValue("table", table)
                .log("another program removed the nftables table that fences this node's VIPs: recreated the table");
        if (watch != null) {
            watch.wake();
        }
    }

    private void adoptTables() throws NetlinkException {
        Map<PacketFamily, Integer> created = new EnumMap<>(PacketFamily.class);
        for (PacketFamily family : PacketFamily.ALL) {
            created.put(family, packets.handle(family));
        }
        handles = created.containsValue(0) ? Map.of() : created;
    }
}
