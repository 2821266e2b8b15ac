package dev.quorumvip.agent.serving.fence;

import dev.quorumvip.agent.model.finding.FenceFault;
import dev.quorumvip.agent.serving.address.AddressFamily;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/**
 * Gates in the kernel, one for each guarded address. Packets to and from the address pass only while its gate is open. A gate is
 * open while the address is granted and the lease is valid. There is one lease for all gates, and the kernel expires it at its
 * deadline, even if the agent is dead or suspended.
 *
 * <ul>
 *   <li>begin: starts a lease until a deadline, and revokes all earlier grants.
 *   <li>extend: extends the current lease to a later deadline. An expired lease cannot be extended.
 *   <li>guard: creates a closed gate, before the address is bound.
 *   <li>grant: opens the gate for as long as the lease is valid, even before the address is bound.
 *   <li>shut: closes the gate immediately.
 *   <li>remove: deletes the gate, because the address was removed or must be kept without a lease.
 * </ul>
 *
 * <p>A covered address is not served without an open gate, even while it is on no interface: packets for it may be forwarded, but
 * not translated or intercepted. This remains in effect after the agent exits.
 *
 * <p>A grant has no deadline of its own. It is valid only under the lease that is current when the kernel receives it, not under
 * later ones: a new lease starts without any grants.
 *
 * <p>The gates of one address family can {@linkplain #failure fail} while those of the other keep working.
 *
 * <p>A deadline is a reading of the agent's clock, and must not be before the previous one. Even if the process is suspended
 * during a call, the lease never runs past its deadline. All methods throw {@link IOException} when the kernel refuses or does
 * not answer. Only {@link #close} waits for a lock that another program can hold, unless {@link #whyTransactions} says otherwise. Not thread-safe.
 */
public interface KernelFence extends AutoCloseable {
    /**
     * Revokes all grants and begins a new lease, which replaces the current one, if any.
     *
     * @return false if the deadline has passed or the process was suspended. No gate is then open for longer than
     *     before
     */
    boolean begin(long deadlineNanos) throws IOException;

    /**
     * Extends the current lease to a later deadline. Never begins a new one.
     *
     * @return false if the lease has expired, was removed by another program, or cannot be extended in time. In that case, call
     *     {@link #begin} and grant again. If only one family has {@linkplain #failure failed}, the result is true, but the next
     *     one is false unless that family's gates were shut in between
     */
    boolean extend(long deadlineNanos) throws IOException;

    /** How often to poll {@link #isArmed} while it is false. Restoring the fence takes milliseconds, unless it is blocked. */
    Duration REARM_POLL = Duration.ofMillis(10);

    /** Whether gates can be opened now. False while the fence is being restored after another program has damaged it. */
    default boolean isArmed() {
        return true;
    }

    /** Why the fence could not be armed since the agent started; empty once it was. */
    default Optional<String> whyUnavailable() {
        return Optional.empty();
    }

    /** Why the fence is controlled by transactions, so that its calls may wait for other programs; normally empty. */
    default Optional<FenceFault> whyTransactions() {
        return Optional.empty();
    }

    /** @param sinceNanos when the failure was detected. All gates of the family are closed one lease later */
    record Failure(FenceFault cause, long sinceNanos) {}

    /** Why the family's gates can be neither opened nor kept open; empty unless a call has detected that. Never blocks. */
    default Optional<Failure> failure(AddressFamily family) {
        return Optional.empty();
    }

    /**
     * Opens and closes a gate for the family's {@linkplain AddressFamily#unused unused address}. No other gate is affected. Success
     * ends the family's {@link #failure}.
     *
     * @param deadlineNanos the deadline of the node's current lease
     * @return false if a step had no effect
     */
    default boolean rehearse(AddressFamily family, long deadlineNanos) throws IOException {
        return true;
    }

    /**
     * Creates a closed gate for each address. Addresses that are already granted stay granted.
     *
     * @return false if gates may be missing, because the fence is damaged. The addresses must not be bound in that case
     * @throws IOException also if the family of an address has {@linkplain #failure failed}
     */
    boolean guard(Collection<InetAddress> ips) throws IOException;

    /**
     * Opens the gates of guarded addresses together, for as long as the lease is valid.
     *
     * @return false if there is no valid lease, or another program has removed the gates. In that case, call {@link #begin}
     */
    boolean grant(Collection<InetAddress> ips) throws IOException;

    /** Closes the gates now. Gates that are already closed are ignored. */
    void shut(Collection<InetAddress> ips) throws IOException;

    /**
     * Removes the gates. A bound address without a gate is served, so call this only after the addresses have been removed from
     * the interface, or if they must be served without a lease.
     */
    void remove(Collection<InetAddress> ips) throws IOException;

    /**
     * The addresses of all VIPs, wherever they are held.
     *
     * @param vips the addresses that only their holder may serve
     * @param services the addresses of Kubernetes Services, which every node may translate
     */
    record Coverage(Set<InetAddress> vips, Set<InetAddress> services) {}

    /** Replaces the set of covered addresses. Returns immediately, and takes effect shortly afterwards. */
    default void cover(Coverage vips) {}

    /**
     * Replaces the set of covered addresses that keep a gate while they are not held here. If another program adds such an address
     * to an interface, it is not served. Returns immediately, and takes effect shortly afterwards.
     */
    default void block(Set<InetAddress> ips) {}

    /** Signals that the node has caught up with its cluster. Until then, addresses that a previous run covered stay covered. */
    default void coverageIsCurrent() {}

    /** Called when the agent exits. Removes the parts of the fence that no address still needs. */
    @Override
    default void close() {}
}
