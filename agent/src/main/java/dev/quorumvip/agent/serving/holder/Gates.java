package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressFamily;
import dev.quorumvip.agent.serving.fence.KernelFence;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the kernel's gates in line with the lease.
 *
 * <ul>
 *   <li>When the first VIP is to be held, a lease begins in the kernel.
 *   <li>After each confirmed renewal round, it is extended to the new deadline, as long as any VIP is held.
 *   <li>When it has expired in the kernel or was removed, when no VIP is held, or when the session changes, the next
 *       VIP begins a new one.
 * </ul>
 *
 * <p>While no VIP is held, the kernel's lease simply expires, which costs nothing.
 */
final class Gates {
    private final KernelFence fence;
    /** The session whose lease is set in the kernel, as far as is known here. */
    private @Nullable SessionId session;

    private long until;

    Gates(KernelFence fence) {
        this.fence = fence;
    }

    /** Whether this lease is set in the kernel, as far as is known here. Otherwise all gates are closed. */
    boolean haveBegun(SessionLease lease) {
        return lease.session().equals(session);
    }

    /** Whether gates can be opened now. */
    boolean armed() {
        return fence.isArmed();
    }

    /** Whether the gates of any address family have failed. */
    boolean anyFailure() {
        return fence.failure(AddressFamily.IPV4).isPresent()
                || fence.failure(AddressFamily.IPV6).isPresent();
    }

    /** The failure of an address family that this VIP needs. */
    Optional<KernelFence.Failure> failure(HeldVip vip) {
        return vip.ips().stream()
                .flatMap(ip -> fence.failure(AddressFamily.of(ip)).stream())
                .findFirst();
    }

    /**
     * Opens gates. Call it before the addresses are bound, so that none is ever on an interface without a gate.
     *
     * @return false if no gate is open, not even for other addresses: the deadline has passed, or another program has
     *     removed the gates
     */
    boolean open(Collection<InetAddress> ips, SessionLease lease) throws IOException {
        if (!fence.guard(ips)) {
            session = null;
            return false;
        }
        if (!haveBegun(lease)) {
            if (!fence.begin(lease.deadline())) {
                return false;
            }
            session = lease.session();
            until = lease.deadline();
        }
        if (fence.grant(ips)) {
            return true;
        }
        session = null;
        return false;
    }

    /**
     * Keeps the open gates open until the lease's deadline.
     *
     * @return false if they had already closed
     */
    boolean extend(SessionLease lease) throws IOException {
        if (!haveBegun(lease)) {
            return false;
        }
        if (lease.deadline() != until) {
            if (!fence.extend(lease.deadline())) {
                session = null;
                return false;
            }
            until = lease.deadline();
        }
        return true;
    }

    /** No VIP is held. The next one starts a new lease in the kernel. */
    void rest() {
        session = null;
    }

    void shut(Collection<InetAddress> ips) throws IOException {
        fence.shut(ips);
    }

    void remove(Collection<InetAddress> ips) throws IOException {
        fence.remove(ips);
    }
}
