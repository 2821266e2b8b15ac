package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.RtnlAddressTable;
import dev.quorumvip.agent.linux.nftables.GateCommand.Verb;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.serving.fence.KernelFence;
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
 * {@link KernelFence} other than {@link #close} run no transactions, and use {@link GateControl}. Transactions only create and
 * repair the tables. {@link FenceWatch} runs them on its own thread, and never while it holds this object's monitor.
 *
 * <p>Gates stay closed only if their agent was active in the last few minutes ({@link FenceTable#WITHOUT_AGENT}), which the set
 * {@code agent} records. Tables that were saved and reloaded at the next boot are therefore harmless.
 *
 * <p>Other programs may delete the tables, as {@code nft flush ruleset} does, or load older ones. The next call detects this from
 * the table handles. No gate then opens until the tables have been recreated with closed gates and no lease.
 *
 * <p>A gate guards an address while it is bound here. {@link NatChains} cover the rest of the time, for the addresses in the set
 * {@code fenced}.
 */
public final class NftFence implements KernelFence {
    private static final Logger LOG = LoggerFactory.getLogger(NftFence.class);

    /** The requirements of {@link #open}, for error messages. */
    public static final String NEEDS =
            "CAP_NET_ADMIN and CAP_NET_RAW, the interface lo up, and Linux 5.4 or newer with "
                    + "nft_fib and with nf_tables for arp, ip and ip6";

    private final NftTransactions transactions;
    private final PacketPath packets;
    private final GateControl control;
    private final String table;
    private final Set<InetAddress> guarded = ConcurrentHashMap.newKeySet();

    /** The addresses that may be granted in the kernel. */
    private final Set<InetAddress> granted = ConcurrentHashMap.newKeySet();

    private final Set<InetAddress> fenced = ConcurrentHashMap.newKeySet();
    private final FenceTable.Content content;

    /** The families in which the lease has been set. A family's first grant sets it. */
    private final Set<PacketFamily> leased = EnumSet.noneOf(PacketFamily.class);

    private @Nullable FenceWatch watch;
    private boolean begun;
    private long deadline;

    /** The handles of the tables that this process created. Empty from when a loss is detected until the tables are restored. */
    private volatile Map<PacketFamily, Integer> handles = Map.of();

    /** Whether the tables ignored the last {@link #probe}. */
    private volatile boolean deaf;

    private NftFence(
            NftTransactions transactions,
            PacketPath packets,
            String table,
            Optional<InetAddress> owner,
            Duration lease,
            MonotonicClock clock) {
        CommandChain chain = CommandChain.forLease(lease);
        this.content = new FenceTable.Content(table, owner, chain, guarded, fenced);
        this.transactions = transactions;
        this.packets = packets;
        this.control = new GateControl(packets, chain, clock);
        this.table = table;
    }

    /**
     * Creates tables with gates only, which are not monitored or restored. Replaces tables of that name left by a previous run,
     * so remove that run's addresses first.
     *
     * @param table a name of letters, digits and underscores, unique to this agent on this machine
     * @param lease the maximum time until a deadline
     * @throws NetlinkException with EPERM if capabilities are missing, EOPNOTSUPP or ENOENT if the kernel lacks a feature, or
     *     ETIMEDOUT if commands have no effect
     */
    public static NftFence open(String table, Duration lease, MonotonicClock clock) throws NetlinkException {
        boolean ipv6 = machineUsesIpv6();
        return connect(table, Optional.empty(), lease, clock).create(ipv6);
    }

    /**
     * Creates the whole fence, as {@link #open} does for the gates. Addresses that the previous run fenced stay fenced without a
     * gap.
     *
     * @param owner the agent's cluster address; empty for an elector
     */
    public static NftFence watched(String table, Optional<InetAddress> owner, Duration lease, MonotonicClock clock)
            throws NetlinkException {
        boolean ipv6 = machineUsesIpv6();
        Ruleset ruleset = new Ruleset();
        try {
            Set<InetAddress> inherited = ruleset.addresses(table, FenceTable.FENCED);
            NftFence fence = connect(table, owner, lease, clock);
            fence.fenced.addAll(inherited);
            FenceWatch watch = new FenceWatch(fence.create(ipv6), table, ruleset, Threads.scheduler("fence"));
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
        return new NftFence(transactions, packets, "simulated", Optional.empty(), lease, clock).create(true);
    }

    private static NftFence connect(String table, Optional<InetAddress> owner, Duration lease, MonotonicClock clock)
            throws NetlinkException {
        NftChannel transactions = NftChannel.open(table);
        try {
            return new NftFence(transactions, LoopbackPath.open(table), table, owner, lease, clock);
        } catch (NetlinkException e) {
            transactions.close();
            throw e;
        }
    }

    private static boolean machineUsesIpv6() throws NetlinkException {
        return RtnlAddressTable.localAddresses().stream()
                .anyMatch(ip -> PacketFamily.IPV6.has(ip) && !ip.isLinkLocalAddress() && !ip.isLoopbackAddress());
    }

    /** @param ipv6 whether to fail if the fence cannot guard IPv6 addresses */
    private NftFence create(boolean ipv6) throws NetlinkException {
        try {
            removeNetdevTable(transactions);
            replaceTables(transactions);
            if (!probe()) {
                throw ignored();
            }
            if (ipv6 && !control.obeys(PacketFamily.IPV6)) {
                throw ignoredForIpv6();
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
    public static void removeLeftover(String table) throws NetlinkException {
        try (NftChannel kernel = NftChannel.open(table)) {
            removeNetdevTable(kernel);
            kernel.commit(FenceTable.gone(PacketFamily.ALL));
        } catch (NetlinkException e) {
            if (e.errno() != Errno.EOPNOTSUPP) {
                throw e;
            }
        }
    }

    /** Removes the netdev table, in which an earlier release kept its gates. */
    private static void removeNetdevTable(NftTransactions kernel) throws NetlinkException {
        var unused = kernel.commitUnlessMissing(List.of(new NftChange.DeleteTable(Nft.NFPROTO_NETDEV)));
    }

    @Override
    public boolean isArmed() {
        return !handles.isEmpty() && !deaf;
    }

    @Override
    public synchronized boolean begin(long deadlineNanos) throws NetlinkException {
        leased.clear();
        deadline = deadlineNanos;
        begun = revoke(List.copyOf(granted)) && isArmed() && control.isInTime(deadlineNanos);
        return begun;
    }

    @Override
    public synchronized boolean extend(long deadlineNanos) throws NetlinkException {
        deadline = deadlineNanos;
        begun = begun && areOurs(leased) && setLease(Verb.EXTEND, leased);
        return begun;
    }

    @Override
    public synchronized boolean guard(Collection<InetAddress> ips) throws NetlinkException {
        if (!isArmed()) {
            return false;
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
        } else if (control.obeys(PacketFamily.IPV4)
                && familiesOf(ips).contains(PacketFamily.IPV6)
                && !control.obeys(PacketFamily.IPV6)) {
            throw ignoredForIpv6();
        }
        return done;
    }

    @Override
    public synchronized boolean grant(Collection<InetAddress> ips) throws NetlinkException {
        Set<PacketFamily> first = familiesOf(ips);
        first.removeAll(leased);
        begun = begun && areOurs(first) && setLease(Verb.BEGIN, first);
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
            throw ignored();
        }
    }

    @Override
    public synchronized void remove(Collection<InetAddress> ips) throws NetlinkException {
        shut(ips);
        moved(ips);
        ips.forEach(guarded::remove);
        if (!change(Verb.UNGUARD, ips)) {
            throw ignored();
        }
    }

    /** If revoking fails, the fence stops extending the lease, and the gates close when it expires. */
    private boolean revoke(Collection<InetAddress> ips) throws NetlinkException {
        boolean running = begun;
        begun = false;
        if (!change(Verb.REVOKE, ips.stream().filter(granted::contains).toList())) {
            return false;
        }
        ips.forEach(granted::remove);
        begun = running;
        return true;
    }

    private boolean setLease(Verb verb, Set<PacketFamily> families) throws NetlinkException {
        for (PacketFamily family : families) {
            GateControl.Result result = control.setLease(family, verb, deadline);
            if (result == GateControl.Result.IGNORED) {
                doubt();
            }
            if (result != GateControl.Result.DONE) {
                return false;
            }
        }
        return true;
    }

    /** Continues after one family fails, because if only some tables are damaged, the others still contain the grants. */
    private boolean change(Verb verb, Collection<InetAddress> ips) throws NetlinkException {
        boolean done = true;
        for (PacketFamily family : verb == Verb.FENCE ? PacketFamily.IP : PacketFamily.ALL) {
            done &= control.change(family, verb, FenceTable.keysOf(family, ips));
        }
        if (!done) {
            doubt();
        }
        return done;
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
                disown();
                doubt();
            }
        }
        return !handles.isEmpty();
    }

    private synchronized void disown() {
        handles = Map.of();
        begun = false;
    }

    private void doubt() {
        if (watch != null) {
            watch.check();
        }
    }

    NetlinkException ignored() {
        return ignored("the interface lo is up, and that no filter drops packets on it");
    }

    private NetlinkException ignoredForIpv6() {
        return ignored("the sysctl net.ipv6.conf.lo.disable_ipv6 is 0, and that no filter drops IPv6 packets on lo");
    }

    private NetlinkException ignored(String advice) {
        return new NetlinkException(
                Errno.ETIMEDOUT,
                "control the nftables table " + table,
                "the agent's commands have no effect. Check that " + advice);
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
            if (guarded.isEmpty()) {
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

    /** Tests whether commands take effect. Skips IPv6, because a machine may have it disabled. */
    synchronized boolean probe() throws NetlinkException {
        deaf = !areOurs(EnumSet.allOf(PacketFamily.class))
                || !control.obeys(PacketFamily.ARP)
                || !control.obeys(PacketFamily.IPV4);
        return !deaf;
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

    private boolean areOurs(Ruleset ruleset) throws NetlinkException {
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
            corrected |= correct(ruleset, family, Verb.GUARD, Verb.UNGUARD, guarded);
            corrected |= correct(ruleset, family, Verb.GRANT, Verb.REVOKE, granted);
        }
        return corrected;
    }

    /** Lists the set without holding the monitor, and takes the monitor only to recheck the differences. */
    private boolean correct(Ruleset ruleset, PacketFamily family, Verb add, Verb delete, Set<InetAddress> wanted)
            throws NetlinkException {
        Set<InetAddress> listed = ruleset.addresses(new Ruleset.Table(family.number(), table), add.set(), family);
        Set<InetAddress> all = new HashSet<>(listed);
        wanted.stream().filter(family::has).forEach(all::add);
        all.removeIf(ip -> listed.contains(ip) && wanted.contains(ip));
        boolean corrected = false;
        for (InetAddress ip : all) {
            synchronized (this) {
                boolean needed = wanted.contains(ip) && (add != Verb.GRANT || begun);
                List<Key> key = List.of(Key.of(ip));
                if (packets.find(family, add.set(), key).isEmpty() == needed) {
                    corrected |= control.change(family, needed ? add : delete, key);
                }
            }
        }
        return corrected;
    }

    /** Recreates the tables, with closed gates and no lease. */
    void restore(NftTransactions kernel) throws NetlinkException {
        LOG.atError()
                .addKeyValue("table", table)
                .log("another program removed the nftables table that fences this node's VIPs: recreating the table");
        disown();
        replaceTables(kernel);
        if (watch != null) {
            watch.wake();
        }
    }

    /** No address can be guarded during the replacement, so the new tables contain every gate. */
    private void replaceTables(NftTransactions kernel) throws NetlinkException {
        kernel.commit(FenceTable.anew(content));
        synchronized (this) {
            Map<PacketFamily, Integer> created = new EnumMap<>(PacketFamily.class);
            for (PacketFamily family : PacketFamily.ALL) {
                created.put(family, packets.handle(family));
            }
            granted.clear();
            handles = created.containsValue(0) ? Map.of() : created;
        }
    }
}
