package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.api.IpText;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Finds the addresses of a host before a deadline.
 *
 * <p>It looks names up on its own threads. The system's resolver cannot be interrupted, and blocks the carrier of a
 * virtual thread while it waits for a name server. After some such lookups, no virtual thread could run any more. The
 * JDK caches answers, by default for half a minute.
 */
final class NameLookup implements AutoCloseable {
    /** The host name for the node itself. Servers that do not listen on the loopback interface need it. */
    static final String NODE = "node.quorumvip";

    /** The node itself in one IP family, for servers that listen only in that family. */
    private static final Set<String> NODE_BY_FAMILY = Set.of("ipv4." + NODE, "ipv6." + NODE);

    /** Each name has at most one lookup, and no lookup waits for another. */
    private static final int MAX_THREADS = 128;

    private static final int IDLE_SECONDS = 60;

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            0,
            MAX_THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Threads.worker("health-names").name("health-names-", 0).factory());

    private final Map<String, Future<List<InetAddress>>> pending = new ConcurrentHashMap<>();
    private final InetAddress node;
    private final OtherFamilyAddress otherFamily;

    /** @param node the address of {@link #NODE} */
    NameLookup(InetAddress node, MonotonicClock clock) {
        this.node = node;
        this.otherFamily = new OtherFamilyAddress(node, clock);
    }

    /**
     * The addresses of a host, in the resolver's order.
     *
     * @throws IOException if it has none, or the name service does not answer in time
     */
    List<InetAddress> find(String host, Deadline deadline) throws IOException, InterruptedException {
        if (IpText.looksLikeAddress(host)) {
            return List.of(InetAddress.ofLiteral(host));
        }
        if (host.equals(NODE)) {
            return List.of(node);
        }
        if (NODE_BY_FAMILY.contains(host)) {
            return host.startsWith("ipv4.") == node instanceof Inet4Address ? List.of(node) : otherFamily.all();
        }
        try {
            return pending.computeIfAbsent(host, name -> threads.submit(() -> lookUp(name)))
                    .get(Math.max(0, deadline.nanosLeft()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {

            throw (IOException) new SocketTimeoutException("no answer from the resolver").initCause(e);
        } catch (RejectedExecutionException e) {
            throw new IOException("too many host name lookups are pending", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        }
    }

    private List<InetAddress> lookUp(String host) throws UnknownHostException {
        try {
            return List.of(InetAddress.getAllByName(host));
        } finally {
            // Unlike remove, this always waits for the thread that is adding the entry.
            pending.compute(host, (name, done) -> null);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
