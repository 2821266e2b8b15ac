package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.api.IpText;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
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

    private static final int THREADS = 4;
    private static final int MAX_WAITING = 64;
    private static final int IDLE_SECONDS = 60;

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_WAITING),
            Threads.worker("health-names").name("health-names-", 0).factory());

    private final InetAddress node;
    private final OtherFamilyAddress otherFamily;

    /** @param node the address of {@link #NODE} */
    NameLookup(InetAddress node, MonotonicClock clock) {
        this.node = node;
        this.otherFamily = new OtherFamilyAddress(node, clock);
        // An agent without host names in its checks needs no threads.
        threads.allowCoreThreadTimeOut(true);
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
        FutureTask<List<InetAddress>> task = new FutureTask<>(() -> List.of(InetAddress.getAllByName(host)));
        try {
            threads.execute(task);
            return task.get(Math.max(0, deadline.nanosLeft()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            task.cancel(false);
            throw (IOException) new SocketTimeoutException("no answer from the resolver").initCause(e);
        } catch (RejectedExecutionException e) {
            throw new IOException("too many host name lookups are pending", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
