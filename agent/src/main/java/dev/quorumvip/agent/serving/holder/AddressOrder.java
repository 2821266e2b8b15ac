package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.fence.FencePlan;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the machine's own addresses before its VIPs in the kernel's order, so that the machine's own connections never
 * use a VIP as their source and break when it moves. It does so after VIPs were bound, and after one of the machine's
 * own addresses was added or removed.
 *
 * <p>To correct the order, it adds VIPs again. If this process was suspended meanwhile, that may have been too late, so it
 * removes the VIPs.
 */
final class AddressOrder {
    private static final Logger LOG = LoggerFactory.getLogger(AddressOrder.class);

    private final AddressTable addresses;
    private final MonotonicClock clock;
    private final FencePlan plan;
    private final BindingTable holdings;
    private final Binder binder;
    private List<HeldVip> behind = List.of();
    private long lookedAt;

    AddressOrder(AddressTable addresses, MonotonicClock clock, FencePlan plan, BindingTable holdings, Binder binder) {
        this.addresses = addresses;
        this.clock = clock;
        this.plan = plan;
        this.holdings = holdings;
        this.binder = binder;
        this.lookedAt = clock.nanos() - AddressKeeper.LOOK_AGAIN.toNanos();
    }

    /** One of the machine's own addresses may have been added or removed. */
    void addressesChanged() {
        behind = List.of();
    }

    /**
     * Checks the order, if something has changed and the newest confirmed renewal round is recent enough to add
     * addresses.
     */
    void keep(SessionLease lease) {
        List<HeldVip> now = holdings.list();
        if (now == behind
                || now.isEmpty()
                || clock.nanos() - lookedAt < AddressKeeper.LOOK_AGAIN.toNanos()
                || !binder.mayTouch(lease)) {
            return;
        }
        behind = now;
        lookedAt = clock.nanos();
        List<Binding> all = holdings.all();
        if (correct(all) && !binder.mayTouch(lease)) {
            binder.letGo(all, "this process was paused while it reordered the interface's addresses");
        }
    }

    /** Returns whether an address may have been added again. */
    private boolean correct(List<Binding> all) {
        try {
            return addresses.keepBehindOwn(Binding.addresses(all), plan.lifetime());
        } catch (IOException e) {
            LOG.atWarn()
                    .setCause(e)
                    .log("cannot reorder the interface's addresses: outgoing connections might use a VIP as their "
                            + "source address");
            return true;
        }
    }
}
