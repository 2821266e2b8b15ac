package dev.quorumvip.agent.serving.connection;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.ClientMessage.ListPage;
import dev.quorumvip.agent.model.protocol.ClientPage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A voter's copies of the other nodes' lists of clients. A version is kept until the next one is complete. */
final class ListStore {
    /** About 4.5 MiB. */
    static final int MOST_PAGES = 4_096;

    /** A list outlasts its node by this long, because the VIP may have no successor at first. */
    static final Duration KEPT = Duration.ofMinutes(10);

    /** After this long a list may have to make room for those of running nodes. */
    private static final Duration SILENT = Duration.ofSeconds(30);

    enum Outcome {
        INCOMPLETE,
        COMPLETE,
        NO_ROOM
    }

    private record Key(NodeId node, long list) {}

    private static final class Copy {
        private final Map<Integer, ClientPage> newest = new TreeMap<>();
        private List<ClientPage> former = List.of();
        private long version;
        private boolean complete;
        private long heardNanos;
    }

    private final Map<Key, Copy> copies = new HashMap<>();

    Outcome store(NodeId sender, ListPage page, long now) {
        Copy copy = copies.computeIfAbsent(new Key(sender, page.list()), key -> new Copy());
        copy.heardNanos = now;
        if (page.version() < copy.version) {
            return Outcome.INCOMPLETE;
        }
        if (page.version() > copy.version) {
            if (copy.complete) {
                copy.former = List.copyOf(copy.newest.values());
            }
            copy.newest.clear();
            copy.version = page.version();
            copy.complete = false;
        }
        if (!copy.newest.containsKey(page.page()) && !makeRoom(copy, now)) {
            return Outcome.NO_ROOM;
        }
        copy.newest.put(page.page(), page.content());
        copy.complete = copy.newest.size() == page.pages();
        if (copy.complete) {
            copy.former = List.of();
        }
        return copy.complete ? Outcome.COMPLETE : Outcome.INCOMPLETE;
    }

    private boolean makeRoom(Copy growing, long now) {
        if (size() >= MOST_PAGES) {
            forget(SILENT, now);
        }
        if (size() >= MOST_PAGES) {
            growing.former = List.of();
        }
        return size() < MOST_PAGES;
    }

    private int size() {
        int pages = 0;
        for (Copy copy : copies.values()) {
            pages += copy.newest.size() + copy.former.size();
        }
        return pages;
    }

    void expire(long now) {
        forget(KEPT, now);
    }

    private void forget(Duration silence, long now) {
        copies.values().removeIf(copy -> now - copy.heardNanos > silence.toNanos());
    }

    /** The pages of all lists but one. */
    List<ClientPage> pagesExcept(NodeId node, long list) {
        Key excluded = new Key(node, list);
        return copies.entrySet().stream()
                .filter(each -> !each.getKey().equals(excluded))
                .map(Map.Entry::getValue)
                .flatMap(copy -> Stream.concat(copy.newest.values().stream(), copy.former.stream()))
                .toList();
    }
}
