package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.serving.fence.KernelFence;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kernel fence, made of nf_tables. Tables of this agent's own, for ARP, IPv4 and IPv6, drop packets to and from an
 * address in the set {@code guarded}, unless it is also in {@code granted} and the lease runs. The set {@code lease} is
 * the lease: its only element has a time-out, which the kernel keeps to the millisecond, and never late. So extending
 * the lease costs the same for one address and for a thousand.
 *
 * <p>The rules are for the whole machine and not for an interface. A chain of the netdev family silently loses its hook
 * when its interface is renamed, moved or joined to another, and programs of tc(8) can pass packets on before that
 * hook.
 *
 * <p>A time-out is relative, and the process may be paused for seconds between computing it and the kernel's receiving
 * it. So every change that begins or extends the lease uses up a <em>permit</em>: an element with a time-out of p that
 * the transaction before has added. The change deletes the permit. If that has expired, deleting it fails, and with it
 * the whole transaction. With a permit added at c, known to exist at a ≥ c, and a lease time-out of (deadline − a − p)
 * that the kernel receives at e &lt; c + p, the lease ends at e + deadline − a − p &lt; deadline. Where NTP may slow
 * down the clock that both run on, their sum is shortened by as much ({@link MonotonicClock#timeoutWithin}). When a
 * holder dies, its clients lose the last p of the lease, so p is short until a permit expires unused ({@link #PERMIT},
 * {@link #LONG_PERMIT}).
 *
 * <p>To extend the lease, one transaction deletes its element and adds it again. Deleting fails if the lease has
 * expired, so an extension never begins a lease. The transaction that begins one also empties {@code granted}. So a
 * grant needs neither time-out nor permit. However late the kernel receives it, the lease that it was meant for runs,
 * or none does, and the next lease begins without it.
 *
 * <p>Gates stay closed while their agent was active in the last minutes ({@link FenceTable#WITHOUT_AGENT}), which the
 * set {@code agent} records. So tables that were saved, and loaded at the next boot, do no harm.
 *
 * <p>Other programs may delete the tables, as {@code nft flush ruleset} does, or load older ones. The next call that
 * needs a permit notices that, and creates them again with closed gates and no lease.
 *
 * <p>A gate guards an address while it is bound here. {@link NatChains} cover the rest of the time, for the addresses in the
 * set {@code fenced}, which {@link FenceWatch} maintains. That takes this object's lock only to repair or remove something.
 */
public final class NftFence implements KernelFence {
    private static final Logger LOG = LoggerFactory.getLogger(NftFence.class);

    /** Far above what two transactions take (0.2 ms), and at least one tick of any kernel. */
    static final Duration PERMIT = Duration.ofMillis(12);

    /** For a machine on which processes wait for a processor: a transaction that is refused stops the agent for 20 ms. */
    static final Duration LONG_PERMIT = Duration.ofMillis(20);

    /**
     * After a permit has expired unused, this many long ones must be used in time before short ones are tried again:
     * half a minute of renewals.
     */
    static final int CALM_AGAIN = 300;

    /** Not each extension renews the set {@code agent}: that would double its changes. */
    private static final Duration SIGN_OF_LIFE_EACH = Duration.ofSeconds(2);

    private static final int ATTEMPTS = 3;

    /** Removing this many IPv6 addresses takes a datagram of 112 KiB; a socket usually takes 208. */
    private static final int TOGETHER = 1_000;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final NftTransactions kernel;
    private final String table;
    private final MonotonicClock clock;
    private final Set<InetAddress> guarded = ConcurrentHashMap.newKeySet();
    private final Set<InetAddress> granted = ConcurrentHashMap.newKeySet();
    private final Set<InetAddress> fenced = ConcurrentHashMap.newKeySet();
    private final FenceTable.Content content;
    private @Nullable FenceWatch watch;
    private int serial;
    private boolean begun;

    /** The deadline of the lease with which the set {@code agent} was last renewed. */
    private long signOfLifeWith;

    /** How many of the next permits are long ones. */
    private int longPermits;

    private NftFence(NftTransactions kernel, String table, Optional<InetAddress> owner, MonotonicClock clock) {
        this.content = new FenceTable.Content(table, owner, guarded, granted, fenced);
        this.kernel = kernel;
        this.table = table;
        this.clock = clock;
        // Another one in each life.
        this.serial = (int) clock.nanos();
    }

    /**
     * Creates tables for gates alone, which nothing watches. Tables of that name that a former run has left are replaced, so remove its
     * addresses first.
     *
     * @param table a name that is this agent's alone on this machine, of letters, digits and underscores
     * @throws NetlinkException with EPERM without CAP_NET_ADMIN, EOPNOTSUPP where the kernel has no nf_tables, ENOENT where
     *     that lacks something
     */
    public static NftFence open(String table, MonotonicClock clock) throws NetlinkException {
        return open(NftChannel.open(table), table, clock);
    }

    /**
     * Creates the whole fence, as {@link #open} does for the gates. What the former run has fenced stays fenced without a gap.
     *
     * @param owner the agent's cluster address; empty for an elector
     */
    public static NftFence watched(String table, Optional<InetAddress> owner, MonotonicClock clock)
            throws NetlinkException {
        NftChannel kernel = NftChannel.open(table);
        NftFence fence = new NftFence(kernel, table, owner, clock);
        Ruleset ruleset = null;
        try {
            ruleset = new Ruleset();
            fence.fenced.addAll(ruleset.addresses(table, FenceTable.FENCED));
            fence.create();
            FenceWatch watch = new FenceWatch(fence, table, kernel::commits, ruleset);
            fence.watch = watch;
            watch.start();
            return fence;
        } catch (NetlinkException e) {
            if (ruleset != null) {
                ruleset.close();
            }
            kernel.close();
            throw e;
        }
    }

    static NftFence open(NftTransactions kernel, String table, MonotonicClock clock) throws NetlinkException {
        NftFence fence = new NftFence(kernel, table, Optional.empty(), clock);
        try {
            fence.create();
            return fence;
        } catch (NetlinkException e) {
            fence.close();
            throw e;
        }
    }

    private void create() throws NetlinkException {
        removeNetdevTable(kernel);
        kernel.commit(FenceTable.anew(content, serial));
    }

    /**
     * Removes the tables of a former run, for an agent that does without a kernel fence: their closed gates would block
     * the addresses that this agent binds. No error if there are none, or if the kernel has no nf_tables.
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

    /** An earlier release had its gates there. */
    private static void removeNetdevTable(NftTransactions kernel) throws NetlinkException {
        var unused = kernel.commitUnlessMissing(List.of(new NftChange.DeleteTable(Nft.NFPROTO_NETDEV)));
    }

    @Override
    public synchronized boolean begin(long deadlineNanos) throws NetlinkException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            long timeoutMillis = permitted(deadlineNanos);
            if (timeoutMillis < FenceTable.TICK.toMillis()) {
                return false;
            }
            OptionalInt missing = kernel.commitUnlessMissing(FenceTable.begin(timeoutMillis));
            if (missing.isEmpty()) {
                granted.clear();
                begun = true;
                signOfLifeWith = deadlineNanos;
                return true;
            }
            if (missing.getAsInt() > 0) {
                restore();
            } else {
                longPermits = CALM_AGAIN;
            }
        }
        return false;
    }

    @Override
    public synchronized boolean extend(long deadlineNanos) throws NetlinkException {
        for (int attempt = 0; begun && attempt < ATTEMPTS; attempt++) {
            long timeoutMillis = permitted(deadlineNanos);
            if (!begun || timeoutMillis < FenceTable.TICK.toMillis()) {
                return false;
            }
            boolean signOfLife = deadlineNanos - signOfLifeWith >= SIGN_OF_LIFE_EACH.toNanos();
            OptionalInt missing = kernel.commitUnlessMissing(FenceTable.extend(timeoutMillis, signOfLife));
            if (missing.isEmpty()) {
                if (signOfLife) {
                    signOfLifeWith = deadlineNanos;
                }
                return true;
            }
            if (missing.getAsInt() == 0) {
                longPermits = CALM_AGAIN;
            } else {
                begun = false;
            }
        }
        return false;
    }

    @Override
    public synchronized void guard(Collection<InetAddress> ips) throws NetlinkException {
        if (isMissing(this::guarding, ips)) {
            restore();
            if (isMissing(this::guarding, ips)) {
                throw new NetlinkException(Errno.ENOENT, "update nftables table " + table);
            }
        }
        guarded.addAll(ips);
        fenced.addAll(toBeFenced(ips));
    }

    /** An assignment may arrive before its definition, so this fences the addresses as well. */
    private List<NftChange> guarding(List<InetAddress> ips) {
        List<NftChange> changes = new ArrayList<>(FenceTable.guard(ips));
        changes.addAll(FenceTable.fence(toBeFenced(ips)));
        return changes;
    }

    private List<InetAddress> toBeFenced(Collection<InetAddress> ips) {
        List<InetAddress> missing = new ArrayList<>();
        for (InetAddress ip : ips) {
            if (watch != null && !fenced.contains(ip) && watch.isToBeFenced(ip)) {
                missing.add(ip);
            }
        }
        return missing;
    }

    @Override
    public synchronized boolean grant(Collection<InetAddress> ips) throws NetlinkException {
        if (begun && isMissing(FenceTable::grant, ips)) {
            begun = false;
        }
        if (begun) {
            granted.addAll(ips);
            moved(ips);
        }
        return begun;
    }

    @Override
    public synchronized void shut(Collection<InetAddress> ips) throws NetlinkException {
        ips.forEach(granted::remove);
        // If only a part of the tables is missing, the rest still has the grants.
        if (isMissing(FenceTable::shut, ips) && watch != null) {
            restore();
        }
    }

    @Override
    public synchronized void remove(Collection<InetAddress> ips) throws NetlinkException {
        ips.forEach(granted::remove);
        var unused = isMissing(FenceTable::remove, ips);
        ips.forEach(guarded::remove);
        moved(ips);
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

    /** Removes the tables, unless an address is still guarded or fenced: that must last after this process has ended. */
    @Override
    public void close() {
        if (watch != null) {
            watch.close();
        }
        leave();
    }

    private synchronized void leave() {
        try {
            if (guarded.isEmpty()) {
                kernel.commit(fenced.isEmpty() ? FenceTable.gone(PacketFamily.ALL) : FenceTable.AGENT_HAS_LEFT);
            }
        } catch (NetlinkException e) {
            LOG.atDebug()
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot remove the nftables tables: the agent will replace them at its next start");
        } finally {
            kernel.close();
        }
    }

    /** The addresses in the set {@code fenced}. Add an address here before adding it in the kernel. */
    Set<InetAddress> fenced() {
        return fenced;
    }

    boolean isGuarded(InetAddress ip) {
        return guarded.contains(ip);
    }

    /** Whether the tables contain what they should. Without the lock, a change in progress may make it false. */
    boolean isIntact(Ruleset ruleset) throws NetlinkException {
        return hasPermitSets(ruleset) && ruleset.has(table, FenceTable.write(content));
    }

    private boolean hasPermitSets(Ruleset ruleset) throws NetlinkException {
        Ruleset.Table common = new Ruleset.Table(FenceTable.COMMON, table);
        return ruleset.hasSet(common, FenceTable.PERMITS)
                && !ruleset.keys(common, FenceTable.SERIAL).isEmpty();
    }

    /** @param deleted these stay fenced if they have been guarded meanwhile */
    synchronized void unfence(Set<InetAddress> services, Set<InetAddress> deleted) throws NetlinkException {
        List<InetAddress> ips = new ArrayList<>(services);
        deleted.stream().filter(ip -> !guarded.contains(ip)).forEach(ips::add);
        ips.forEach(fenced::remove);
        var unused = isMissing(FenceTable::unfence, ips);
    }

    /** Restores what another program has changed. The gates stay open if the tables are still this process's. */
    synchronized void repair(Ruleset ruleset) throws NetlinkException {
        if (isIntact(ruleset) && !isMissing(FenceTable.STILL_FENCING)) {
            return;
        }
        try {
            if (hasPermitSets(ruleset)
                    && !isMissing(FenceTable.repair(content, serial))
                    && ruleset.isActive(table, PacketFamily.ALL)) {
                LOG.atWarn()
                        .addKeyValue("table", table)
                        .log("another program changed the nftables table that fences this node's VIPs: the agent "
                                + "restored the table");
                return;
            }
        } catch (NetlinkException e) {
            LOG.atDebug().addKeyValue("reason", e.getMessage()).log("cannot repair the nftables table in place");
        }
        restore();
    }

    private void restore() throws NetlinkException {
        LOG.atError()
                .addKeyValue("table", table)
                .log("another program removed the nftables table that fences this node's VIPs: recreating the table");
        begun = false;
        granted.clear();
        kernel.commit(FenceTable.anew(content, serial));
        if (watch != null) {
            watch.wake();
        }
    }

    /** Adds a permit, and gives back for how many ms the lease that uses it may run. */
    private long permitted(long deadlineNanos) throws NetlinkException {
        Duration permit = longPermits > 0 ? LONG_PERMIT : PERMIT;
        longPermits = Math.max(0, longPermits - 1);
        if (isMissing(FenceTable.permit(serial, permit))) {
            restore();
            kernel.commit(FenceTable.permit(serial, permit));
        }
        serial++;
        return Math.floorDiv(clock.timeoutWithin(deadlineNanos - clock.nanos()) - permit.toNanos(), NANOS_PER_MILLI);
    }

    /** Makes a change for many addresses, in several transactions; true if there is no table. */
    private boolean isMissing(Function<List<InetAddress>, List<NftChange>> change, Collection<InetAddress> ips)
            throws NetlinkException {
        List<InetAddress> all = List.copyOf(ips);
        boolean missing = false;
        for (int from = 0; from < all.size() && !missing; from += TOGETHER) {
            missing = isMissing(change.apply(all.subList(from, Math.min(all.size(), from + TOGETHER))));
        }
        return missing;
    }

    /** Whether something that the changes name does not exist, so that none of them was made. */
    private boolean isMissing(List<NftChange> changes) throws NetlinkException {
        return kernel.commitUnlessMissing(changes).isPresent();
    }
}
