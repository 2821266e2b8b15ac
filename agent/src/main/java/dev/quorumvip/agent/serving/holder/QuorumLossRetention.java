package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.fence.FencePlan;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps VIPs on this node when no majority of the voters answers, if their definition says so ({@code onQuorumLoss:
 * keep}).
 *
 * <ul>
 *   <li>When the lease expires while this process runs, the VIPs' gates, which have closed with it, are removed, and
 *       the VIPs stay.
 *   <li>As long as there is no lease, the lifetimes of their addresses are extended regularly, so that the kernel
 *       removes them if this process dies.
 *   <li>If this process was suspended for longer than the lifetime of an address, or the definition has changed, the
 *       VIPs are removed.
 *   <li>When a renewal round is confirmed again, the VIPs get gates like all others, and are announced again.
 * </ul>
 *
 * <p>All other VIPs are removed when the lease expires. A process that was suspended at that time keeps none, because
 * other nodes may have them by then.
 */
final class QuorumLossRetention {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumLossRetention.class);

    private final MonotonicClock clock;
    private final FencePlan plan;
    private final BindingTable holdings;
    private final Binder binder;
    private final HolderRules rules;
    private final HolderListener listener;
    private long lookedAt;

    QuorumLossRetention(
            MonotonicClock clock,
            FencePlan plan,
            BindingTable holdings,
            Binder binder,
            HolderRules rules,
            HolderListener listener) {
        this.clock = clock;
        this.plan = plan;
        this.holdings = holdings;
        this.binder = binder;
        this.rules = rules;
        this.listener = listener;
    }

    /** Whether VIPs are kept without a lease, and were checked within the lifetime of an address. */
    boolean active() {
        return clock.nanos() - lookedAt < plan.lifetime().toNanos()
                && !holdings.kept().isEmpty();
    }

    /**
     * The lease has expired. Removes the VIPs that are not to be kept, and extends the lifetimes of the others.
     *
     * @param wanted assignments to the lease's session that are neither revoked nor released
     */
    void withoutLease(Collection<AssignedVip> wanted, SessionLease lease) {
        long now = clock.nanos();
        boolean awake = holdings.kept().isEmpty()
                ? now - lease.deadline() < plan.setWindow().toNanos()
                : now - lookedAt < plan.lifetime().toNanos();
        lookedAt = now;
        Set<GrantNumber> grants = wanted.stream().map(AssignedVip::grant).collect(Collectors.toSet());
        Predicate<HeldVip> stays =
                held -> awake && grants.contains(held.vip().grant()) && rules.staysWithoutQuorum(held);
        binder.letGo(holdings.those(stays.negate()), "the lease has expired");
        List<Binding> newly = holdings.notKept();
        if (!newly.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("vip", Binder.names(newly))
                    .log("this node has no quorum, but keeps the VIP because its setting 'onQuorumLoss' is 'keep'. "
                            + "Another node may hold the VIP too");
            binder.keepWithoutLease(newly);
            listener.keptChanged(held(holdings.kept()));
        }
        binder.prolongKept(holdings.due(clock.nanos(), plan.extendKeptEvery(), plan.lifetime()));
    }

    /**
     * The lease is valid again. VIPs that were kept are now held under it, like all others.
     *
     * @return false if the newest confirmed renewal round is too old for that
     */
    boolean underLease(SessionLease lease) {
        List<Binding> kept = holdings.kept();
        if (kept.isEmpty()) {
            return true;
        }
        if (!binder.mayTouch(lease)) {
            return false;
        }
        boolean inTime = binder.bringUnderLease(kept, lease);
        if (inTime) {
            LOG.atInfo()
                    .addKeyValue("vip", Binder.names(kept))
                    .log("a majority of the voters answers again: the VIP is held under a lease");
        } else {
            binder.keepWithoutLease(holdings.kept());
        }
        listener.keptChanged(held(holdings.kept()));
        return inTime;
    }

    static List<HeldVip> held(Collection<Binding> some) {
        return some.stream().map(Binding::what).toList();
    }
}
