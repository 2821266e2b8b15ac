package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.RtnlAddressTable;
import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.model.cluster.FenceRecord;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.serving.fence.FenceMemory;
import dev.quorumvip.agent.serving.fence.KernelFence.Coverage;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the fence on a dedicated thread, because nftables transactions can be blocked by other programs.
 *
 * <ul>
 *   <li>When VIPs are defined, it fences their addresses, except those of Kubernetes Services.
 *   <li>When another program has changed the ruleset, it restores what is missing, and lost tables at once.
 *   <li>While another program uses NAT on this machine, it adds the chains that need connection tracking.
 *   <li>After a VIP is bound or removed, it deletes stale conntrack entries.
 * </ul>
 */
final class FenceWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FenceWatch.class);

    private static final Duration ROUND = Duration.ofSeconds(1);

    /** Changes within this delay are batched, and run after a takeover's announcements. */
    private static final Duration SOON = Duration.ofMillis(20);

    /** The tables are compared this often even if no other program seems to have changed the ruleset. */
    private static final int ROUNDS_PER_COMPARISON = 10;

    /** An address family that has failed is tried this often. An agent also rehearses it, but an elector does not. */
    private static final int ROUNDS_PER_RECOVERY = 5;

    /**
     * A removed VIP's conntrack entries stay for this many rounds. Its connections survive if it returns meanwhile. Otherwise
     * another thread needs the entries to reset them.
     */
    private static final int ROUNDS_UNTIL_GONE = 3;

    /** How long the previous run's addresses stay fenced after the node has caught up, so that the definitions can arrive. */
    private static final int ROUNDS_TO_LEARN = 5;

    /** Limits the reading of a large kube-proxy ruleset to about 1% of a CPU. */
    private static final int SURVEY_PAUSE_FACTOR = 100;

    private static final Duration LONGEST_SURVEY_PAUSE = Duration.ofSeconds(10);

    private final NftFence fence;
    private final String table;
    private final NftChannel kernel;
    private final Ruleset ruleset;
    private final MachineNat nat;
    private final FenceMemory memory;
    private final ScheduledExecutorService worker;
    private final AtomicBoolean woken = new AtomicBoolean();
    private final AtomicBoolean doubted = new AtomicBoolean();
    private final AtomicLong round = new AtomicLong();

    /** Addresses whose conntrack entries may be stale, with the round in which each was bound or removed. */
    private final Map<InetAddress, Long> moved = new ConcurrentHashMap<>();

    private volatile Coverage coverage = new Coverage(Set.of(), Set.of());
    private volatile Set<InetAddress> toBlock = Set.of();

    /** What the previous run blocked. A starting node's claims come from an old snapshot at first, and may lack these. */
    private volatile Set<InetAddress> inheritedBlocks;

    private volatile boolean covered;
    private volatile boolean current;
    private volatile Set<InetAddress> ofKubeProxy = Set.of();
    private volatile Set<PacketFamily> tracking = Set.of();

    // Confined to the worker thread.
    private Set<InetAddress> inherited = Set.of();
    private FenceRecord stored;
    private @Nullable RulesetEvents events;
    private int roundsCurrent;
    private int othersCommits;
    private long nextSurveyNanos = System.nanoTime();
    private long lastSurveyNanos;
    private boolean trackingChainsChecked;
    private boolean warnedOfFlowtable;

    /**
     * @param kernel the fence's channel, which the fence closes
     * @param worker has one thread, and is shut down by {@link #close}
     */
    FenceWatch(
            NftFence fence, NftChannel kernel, Ruleset ruleset, FenceMemory memory, ScheduledExecutorService worker) {
        this.memory = memory;
        this.stored = memory.before();
        this.inheritedBlocks = stored.blocked();
        this.worker = worker;
        this.fence = fence;
        this.table = kernel.tables().getFirst();
        this.ruleset = ruleset;
        this.nat = new MachineNat(ruleset);
        this.kernel = kernel;
    }

    /** The worker runs in the network namespace of the calling thread. */
    void start() {
        inherited = Set.copyOf(fence.fenced());
        moved(inherited);
        worker.execute(() -> attempt(
                () -> events = RulesetEvents.start("fence-events", worker, () -> attempt(this::restoreIfLost))));
        var unused =
                worker.scheduleWithFixedDelay(() -> attempt(this::round), 0, ROUND.toMillis(), TimeUnit.MILLISECONDS);
    }

    void block(Set<InetAddress> ips) {
        if (!ips.equals(toBlock)) {
            toBlock = Set.copyOf(ips);
            wake();
        }
    }

    void cover(Coverage vips) {
        Coverage before = coverage;
        coverage = vips;
        covered = true;
        if (!vips.equals(before)) {
            wake();
        }
    }

    void coverageIsCurrent() {
        current = true;
    }

    /** Link-local addresses are excluded, because a router may use the same address on another interface. */
    boolean isToBeFenced(InetAddress ip) {
        return !coverage.services().contains(ip)
                && !ofKubeProxy.contains(ip)
                && !(PacketFamily.IPV6.has(ip) && ip.isLinkLocalAddress());
    }

    /** Records that these addresses are being bound, or were removed. */
    void moved(Collection<InetAddress> ips) {
        ips.forEach(ip -> moved.put(ip, round.get()));
        if (!tracking.isEmpty()) {
            wake();
        }
    }

    /** Updates the fence without waiting for the next round. */
    void wake() {
        if (woken.compareAndSet(false, true)) {
            try {
                var unused = worker.schedule(
                        () -> {
                            woken.set(false);
                            trackingChainsChecked = false;
                            attempt(this::follow);
                        },
                        SOON.toMillis(),
                        TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                // The process is exiting.
            }
        }
    }

    /** Checks the tables immediately, because they ignored a command or were replaced. */
    void check() {
        if (doubted.compareAndSet(false, true)) {
            try {
                worker.execute(() -> {
                    doubted.set(false);
                    attempt(this::rearm);
                });
            } catch (RejectedExecutionException e) {
                // The process is exiting.
            }
        }
    }

    private interface Work {
        void run() throws NetlinkException;
    }

    private void attempt(Work work) {
        try {
            work.run();
        } catch (NetlinkException e) {
            LOG.atWarn()
                    .addKeyValue("table", table)
                    .setCause(e)
                    .log("cannot update the kernel fence: retrying every second");
        } catch (RuntimeException e) {
            Threads.taskFailed(e);
        }
    }

    void round() throws NetlinkException {
        long number = round.incrementAndGet();
        if (current && covered && ++roundsCurrent > ROUNDS_TO_LEARN) {
            inherited = Set.of();
            inheritedBlocks = Set.of();
        }
        int commits = ruleset.generation() - kernel.commits();
        if (!fence.isArmed()) {
            rearm();
        } else if (commits != othersCommits || number % ROUNDS_PER_COMPARISON == 0) {
            trackingChainsChecked = false;
            fence.repair(kernel, ruleset);
            othersCommits = commits;
        }
        if (number % ROUNDS_PER_RECOVERY == 0) {
            fence.recoverIfIdle();
        }
        update();
        store();
    }

    private void update() throws NetlinkException {
        try {
            follow();
        } finally {
            release();
        }
    }

    private void store() {
        Set<InetAddress> blocked = blockable();
        if (!stored.fenced().equals(fence.fenced()) || !stored.blocked().equals(blocked)) {
            stored = new FenceRecord(fence.fenced(), blocked);
            memory.store().accept(stored);
        }
    }

    private Set<InetAddress> blockable() {
        return Stream.concat(toBlock.stream(), inheritedBlocks.stream())
                .filter(this::isToBeFenced)
                .collect(Collectors.toSet());
    }

    private void restoreIfLost() throws NetlinkException {
        if (!fence.areOurs(ruleset)) {
            rearm();
        }
    }

    /** Checks first, so that the node refuses VIPs while the repair waits for another program's transaction. */
    private void rearm() throws NetlinkException {
        fence.checkHandles();
        trackingChainsChecked = false;
        fence.repair(kernel, ruleset);
        fence.recover();
    }

    private void follow() throws NetlinkException {
        List<InetAddress> added = notFenced();
        boolean due = System.nanoTime() - nextSurveyNanos >= 0;
        if (!added.isEmpty() || (due && !(fence.fenced().isEmpty() && ofKubeProxy.isEmpty()))) {
            survey();
            added = notFenced();
        }
        if (!added.isEmpty()) {
            trackingChainsChecked = false;
            fence.fenced().addAll(added);
            added.forEach(ip -> moved.put(ip, round.get()));
            if (kernel.commitUnlessMissing(FenceTable.fence(added)).isPresent()) {
                fence.repair(kernel, ruleset);
            }
        }
        fence.blockNow(blockable());
        keepTrackingChains();
        deleteOutdatedConnections();
    }

    private List<InetAddress> notFenced() {
        return coverage.vips().stream()
                .filter(ip -> !fence.fenced().contains(ip) && isToBeFenced(ip))
                .toList();
    }

    /** Reads other programs' NAT rules. */
    private void survey() throws NetlinkException {
        long start = System.nanoTime();
        Set<PacketFamily> families = nat.translatedFamilies();
        Set<InetAddress> vips = new HashSet<>(coverage.vips());
        vips.addAll(fence.fenced());
        vips.retainAll(families.isEmpty() ? Set.of() : nat.kubeProxyAddresses(vips::contains));
        ofKubeProxy = vips;
        Set<PacketFamily> before = tracking;
        tracking = families;
        trackingChainsChecked &= families.equals(before);
        long took = System.nanoTime() - start;
        // A single slow survey does not mean that the ruleset is large.
        nextSurveyNanos =
                start + Math.min(Math.min(took, lastSurveyNanos) * SURVEY_PAUSE_FACTOR, LONGEST_SURVEY_PAUSE.toNanos());
        lastSurveyNanos = took;
        for (PacketFamily family : before) {
            if (!families.contains(family)) {
                var unused = kernel.commitUnlessMissing(NatChains.withoutTracking(family));
            }
        }
        if (!families.isEmpty() && !warnedOfFlowtable) {
            List<String> flowtables = nat.flowtables();
            warnedOfFlowtable = !flowtables.isEmpty();
            if (warnedOfFlowtable) {
                LOG.atWarn()
                        .addKeyValue("table", String.join(", ", flowtables))
                        .log("connections in a flowtable bypass the kernel fence: this node may still serve them after "
                                + "a VIP moves. Exclude the VIPs from the nftables rule that contains 'flow add'");
            }
        }
    }

    private void keepTrackingChains() throws NetlinkException {
        if (trackingChainsChecked) {
            return;
        }
        for (PacketFamily family : tracking) {
            List<NftChange> chains = NatChains.tracking(family);
            if (fence.fenced().stream().anyMatch(family::has) && !ruleset.has(table, chains)) {
                kernel.commit(chains);
            }
        }
        trackingChainsChecked = true;
    }

    private void deleteOutdatedConnections() throws NetlinkException {
        moved.keySet().retainAll(tracking.isEmpty() ? Set.of() : fence.fenced());
        if (moved.isEmpty()) {
            return;
        }
        Map<InetAddress, Long> due = Map.copyOf(moved);
        Set<InetAddress> local = RtnlAddressTable.localAddresses();
        Set<InetAddress> left = new HashSet<>();
        Set<InetAddress> arrived = new HashSet<>();
        due.forEach((ip, since) -> {
            if (local.contains(ip) || !isRecent(since)) {
                (local.contains(ip) ? arrived : left).add(ip);
                moved.remove(ip, since);
            }
        });
        deleteConnections(left, arrived);
    }

    private boolean isRecent(@Nullable Long since) {
        return since != null && round.get() - since < ROUNDS_UNTIL_GONE;
    }

    /** Stops fencing addresses that are no longer VIPs, or that belong to Services. */
    private void release() throws NetlinkException {
        Coverage now = coverage;
        Set<InetAddress> services = new HashSet<>();
        Set<InetAddress> deleted = new HashSet<>();
        for (InetAddress ip : fence.fenced()) {
            if (!isToBeFenced(ip)) {
                services.add(ip);
            } else if (covered
                    && !now.vips().contains(ip)
                    && !inherited.contains(ip)
                    && !fence.isGuarded(ip)
                    && !isRecent(moved.get(ip))) {
                deleted.add(ip);
            }
        }
        try {
            // Otherwise a deleted VIP's connections would be served again.
            if (!deleted.isEmpty() && !tracking.isEmpty()) {
                Set<InetAddress> gone = new HashSet<>(deleted);
                gone.removeAll(RtnlAddressTable.localAddresses());
                deleteConnections(gone, Set.of());
            }
        } finally {
            if (!services.isEmpty() || !deleted.isEmpty()) {
                fence.unfence(kernel, services, deleted);
            }
        }
    }

    private void deleteConnections(Set<InetAddress> left, Set<InetAddress> arrived) throws NetlinkException {
        try (NetfilterRequests conntrack = new NetfilterRequests()) {
            for (PacketFamily family : tracking) {
                TrackedConnections.delete(conntrack, family, left, arrived);
            }
        }
    }

    /**
     * An agent in Kubernetes does not know whether it stops for good, and its node has no command that removes the tables. They
     * would block kube-proxy if a Service got a former VIP. The VIPs' translated connections have been deleted by now, so only a
     * rule that names a VIP needs the fence for longer than a restart takes.
     */
    private void makeWayForKubeProxy() throws NetlinkException {
        Set<InetAddress> fenced = fence.fenced();
        if (!fenced.isEmpty()
                && fenced.stream().noneMatch(fence::isGuarded)
                && !nat.kubeProxyAddresses(any -> true).isEmpty()
                && !nat.mayTranslate(fenced)) {
            var unused = kernel.commitUnlessMissing(FenceTable.FENCING_ENDS_SOON);
        }
    }

    /** An agent that restarts must not let a stray address answer meanwhile. All others may be given to another program at once. */
    private void blockOnlyStrays() throws NetlinkException {
        Set<InetAddress> strays = blockable();
        toBlock = Set.of();
        inheritedBlocks = Set.of();
        strays.retainAll(RtnlAddressTable.localAddresses());
        toBlock = strays;
        if (!strays.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue(
                            "addresses",
                            CommaList.of(strays.stream()
                                    .map(InetAddress::getHostAddress)
                                    .toList()))
                    .addKeyValue("for_s", FenceTable.WITHOUT_AGENT.toSeconds())
                    .log(
                            "another program has added VIPs to this machine, and they stay blocked after the agent has stopped. "
                                    + "To serve them without the cluster, run 'quorumvip clear'");
        }
    }

    /** Stops the worker after a final update. */
    @Override
    public void close() {
        if (worker.isShutdown()) {
            return;
        }
        worker.execute(() -> {
            if (events != null) {
                events.close();
            }
            attempt(this::blockOnlyStrays);
            moved.replaceAll((ip, since) -> since - ROUNDS_UNTIL_GONE);
            attempt(() -> {
                update();
                makeWayForKubeProxy();
            });
        });
        worker.shutdown();
        try {
            if (worker.awaitTermination(ROUND.toMillis(), TimeUnit.MILLISECONDS)) {
                ruleset.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
