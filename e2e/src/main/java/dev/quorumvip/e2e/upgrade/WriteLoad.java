package dev.quorumvip.e2e.upgrade;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Changes a virtual IP that nobody watches, over and over, by one agent after the other. */
final class WriteLoad implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final Cluster cluster;
    private final AtomicInteger taken = new AtomicInteger();
    private final Thread thread;
    private volatile boolean closed;

    WriteLoad(Cluster cluster) {
        this.cluster = cluster;
        this.thread = Thread.ofPlatform().daemon().name("load").start(this::run);
    }

    /** How many changes were taken so far. */
    int taken() {
        return taken.get();
    }

    private void run() {
        try {
            for (int i = 0; !closed; i++) {
                List<Node> running = cluster.running();
                if (!running.isEmpty()) {
                    change(running.get(i % running.size()), 51 + i % 9);
                }
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** An agent that stops or starts takes nothing, which is as it should be. */
    private void change(Node node, int host) {
        try {
            int status = cluster.rest(node)
                    .request("PUT", "/v1/vips/load", "{\"address\":\"10.77.0." + host + "/24\"}")
                    .status();
            taken.addAndGet(status == 202 ? 1 : 0);
        } catch (UncheckedIOException ends) {
            // The next one takes the next.
        }
    }

    @Override
    public void close() {
        closed = true;
        try {
            thread.join(Duration.ofSeconds(15));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
