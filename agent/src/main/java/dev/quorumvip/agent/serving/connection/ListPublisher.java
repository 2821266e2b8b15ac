package dev.quorumvip.agent.serving.connection;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.protocol.ClientMessage;
import dev.quorumvip.agent.model.protocol.ClientMessage.ListPage;
import dev.quorumvip.agent.model.protocol.ClientMessage.ListStored;
import dev.quorumvip.agent.model.protocol.ClientPage;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Keeps the voters' copies of this node's list of clients current.
 *
 * <ul>
 *   <li>After a change, each voter gets all pages, until it confirms them.
 *   <li>After that it gets the first page now and then. A voter that has restarted does not confirm it, and gets all.
 * </ul>
 */
final class ListPublisher {
    static final Duration REFRESH = Duration.ofSeconds(3);
    private static final Duration FIRST_RETRY = Duration.ofMillis(500);
    private static final Duration LONGEST_RETRY = Duration.ofSeconds(8);

    private final long list;
    private final BiConsumer<ClusterAddress, ClientMessage> out;
    private final Map<ClusterAddress, Copy> copies = new HashMap<>();
    private List<ClientPage> pages = List.of();
    private long version;

    private record Copy(boolean confirmed, long dueNanos, long retryNanos) {}

    ListPublisher(long list, BiConsumer<ClusterAddress, ClientMessage> out) {
        this.list = list;
        this.out = out;
    }

    void update(List<ClientPage> now) {
        if (!now.equals(pages)) {
            pages = now;
            version++;
            copies.clear();
        }
    }

    /** Sends what is due. */
    void tick(Collection<ClusterAddress> voters, long now) {
        if (version == 0) {
            return;
        }
        copies.keySet().retainAll(voters);
        for (ClusterAddress voter : voters) {
            Copy copy = copies.getOrDefault(voter, new Copy(false, now, FIRST_RETRY.toNanos()));
            if (now - copy.dueNanos() >= 0 && !(copy.confirmed() && pages.isEmpty())) {
                send(voter, copy.confirmed() ? 1 : pages.size());
                long next = Math.min(2 * copy.retryNanos(), LONGEST_RETRY.toNanos());
                copies.put(voter, new Copy(false, now + copy.retryNanos(), next));
            }
        }
    }

    void stored(ClusterAddress voter, ListStored reply, long now) {
        if (reply.list() == list && reply.version() == version) {
            copies.put(voter, new Copy(true, now + REFRESH.toNanos(), FIRST_RETRY.toNanos()));
        }
    }

    private void send(ClusterAddress voter, int count) {
        if (pages.isEmpty()) {
            out.accept(voter, ListPage.empty(list, version));
            return;
        }
        for (int page = 0; page < count; page++) {
            out.accept(voter, new ListPage(list, version, page, pages.size(), pages.get(page)));
        }
    }
}
