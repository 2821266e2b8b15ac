package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.AddressTable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** VIPs whose address lifetimes are extended together. */
final class LifetimeBatch {
    private static final int CAPACITY = 100;

    private final List<Binding> members = new ArrayList<>();

    private long extendedAt;

    LifetimeBatch(Binding first) {
        members.add(first);
        extendedAt = first.what().boundAtNanos();
    }

    /** Returns false if the batch is full. */
    boolean offer(Binding holding) {
        return members.size() < CAPACITY && members.add(holding);
    }

    void remove(Binding holding) {
        members.remove(holding);
    }

    void replace(Binding before, Binding after) {
        members.set(members.indexOf(before), after);
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    static List<Binding> members(List<LifetimeBatch> batches) {
        return batches.stream().flatMap(batch -> batch.members.stream()).toList();
    }

    /** The nanoseconds since the oldest lifetime began. */
    long age(long now) {
        return now - extendedAt;
    }

    /**
     * Starts the lifetimes anew.
     *
     * @return the addresses that the kernel refused, with the reason
     */
    Map<AddressOnLink, IOException> extend(AddressTable table, Duration lifetime, long now) {
        extendedAt = now;
        return table.extendAll(Binding.addresses(members), lifetime);
    }
}
