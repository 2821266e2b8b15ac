package dev.quorumvip.e2e.agent;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Very many virtual IPs of a cluster, each with one address of a run of consecutive ones. */
public final class Fleet {
    /** In a net of its own, so that no node's address is among them. */
    public static final String FIRST_ADDRESS = "10.78.0.0";

    /** As many as fit 10.78.0.0/16. */
    public static final int MOST = 1 << 16;

    /** As a person with a script would: some at a time. */
    private static final int TOGETHER = 16;

    private static final int BUSY = 503;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Cluster cluster;
    private final int size;

    /** @param size 1 to {@link #MOST} */
    public Fleet(Cluster cluster, int size) {
        if (size < 1 || size > MOST) {
            throw new IllegalArgumentException("size: 1 to " + MOST + ", not " + size);
        }
        this.cluster = cluster;
        this.size = size;
    }

    public int size() {
        return size;
    }

    /** The address of one of them, counted from 0, without prefix length. */
    public static String address(int index) {
        return "10.78." + index / 256 + "." + index % 256;
    }

    /**
     * Has the cluster's first node define all of them; when it returns, each is in the log. What takes too long is asked
     * for again.
     *
     * @throws IllegalStateException when one is refused
     */
    public void define() throws Exception {
        requestForEach("PUT", index -> "{\"address\":\"" + address(index) + "/32\"}", Set.of(202));
    }

    /** Deletes all of them in the same way. After a request that took too long, the VIP may be gone already. */
    public void delete() throws Exception {
        requestForEach("DELETE", index -> "", Set.of(202, 404));
    }

    private void requestForEach(String method, IntFunction<String> bodies, Set<Integer> expected) throws Exception {
        AgentRest door = cluster.rest(cluster.nodes().getFirst());
        try (ExecutorService workers = Executors.newFixedThreadPool(TOGETHER)) {
            List<Future<HttpReply>> replies = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                String path = "/v1/vips/v%04d".formatted(i);
                String body = bodies.apply(i);
                replies.add(workers.submit(() -> request(door, method, path, body)));
            }
            try {
                for (Future<HttpReply> reply : replies) {
                    HttpReply answer = reply.get(2 * PATIENCE.toSeconds(), TimeUnit.SECONDS);
                    if (!expected.contains(answer.status())) {
                        throw new IllegalStateException(method + " was refused: " + answer.body());
                    }
                }
            } finally {
                workers.shutdownNow();
            }
        }
    }

    /** Again after 503, as long as patience lasts: the cluster may be busy, and a repeated request does no harm. */
    private static HttpReply request(AgentRest door, String method, String path, String body) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        HttpReply reply = door.request(method, path, body);
        while (reply.status() == BUSY && System.nanoTime() - deadline < 0) {
            reply = door.request(method, path, body);
        }
        return reply;
    }
}
