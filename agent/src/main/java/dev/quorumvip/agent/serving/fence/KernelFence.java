package dev.quorumvip.agent.serving.fence;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;

/**
 * Gates in the kernel, one for each guarded address. Packets to and from the address pass only while its gate is open.
 * A gate is open while the address is granted and the lease runs. There is one lease for all gates, and the kernel ends
 * it at its deadline, even if the agent is dead or suspended.
 *
 * <ul>
 *   <li>begin: starts a lease until a deadline, and revokes all earlier grants.
 *   <li>extend: extends the current lease to a later deadline. One that has expired cannot be extended.
 *   <li>guard: creates a closed gate, before the address is bound.
 *   <li>grant: opens the gate for as long as the lease runs, also before the address is bound.
 *   <li>shut: closes the gate at once.
 *   <li>remove: deletes the gate, because the address was removed or is to be kept without a lease.
 * </ul>
 *
 * <p>An address that is covered is not served without an open gate even while it is on no interface: packets for it may
 * be forwarded, but not translated or intercepted. That lasts after the agent has ended.
 *
 * <p>A grant has no deadline of its own. It is valid only under the lease that runs when the kernel gets it, not under
 * later ones: a new lease starts without any grants.
 *
 * <p>A deadline is a reading of the agent's clock, and must not be before the previous one. Even if the process is suspended
 * during a call, the lease never runs past its deadline. All methods throw {@link IOException} when the kernel refuses or does
 * not answer. Only {@link #close} waits for a lock that another program can hold. Not safe for use by several threads.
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
     * @return false if the lease has expired, was removed by another program, or cannot be extended in time. Call
     *     {@link #begin} then, and grant again
     */
    boolean extend(long deadlineNanos) throws IOException;

    /** How often to ask {@link #isArmed} while it is not. Restoring takes milliseconds, unless it has to wait. */
    Duration REARM_POLL = Duration.ofMillis(10);

    /** Whether gates can be opened now. Not so while the fence is being restored after another program has damaged it. */
    default boolean isArmed() {
        return true;
    }

    /**
     * Creates a closed gate for each address. Addresses that are already granted stay so.
     *
     * @return false if gates may be missing, because the fence is damaged. Do not bind the addresses then
     */
    boolean guard(Collection<InetAddress> ips) throws IOException;

    /**
     * Opens the gates of guarded addresses together, for as long as the lease runs.
     *
     * @return false if no lease runs, or another program has removed the gates. Call {@link #begin} then
     */
    boolean grant(Collection<InetAddress> ips) throws IOException;

    /** Closes the gates now. Closed ones are no error. */
    void shut(Collection<InetAddress> ips) throws IOException;

    /**
     * Removes the gates. Without a gate a bound address is served. So call it only when the addresses are off the interface, or
     * are to be served without a lease.
     */
    void remove(Collection<InetAddress> ips) throws IOException;

    /**
     * The addresses of all VIPs, wherever they are held.
     *
     * @param vips those that only their holder may serve
     * @param services those of Kubernetes Services, which every node may translate
     */
    record Coverage(Set<InetAddress> vips, Set<InetAddress> services) {}

    /** Covers these addresses, in place of the former ones. Returns at once, and it holds a moment later. */
    default void cover(Coverage vips) {}

    /** The node has caught up with its cluster. Until then, what an earlier run has covered stays covered. */
    default void coverageIsCurrent() {}

    /** The agent ends. Removes what no address needs any more. */
    @Override
    default void close() {}
}
