package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.model.cluster.Network;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Networks as the elements of a set of intervals, which must not overlap. */
final class Intervals {
    private Intervals() {}

    /** @param networks of one family */
    static List<Key> of(Collection<Network> networks) {
        List<Key> keys = new ArrayList<>();
        @Nullable Network last = null;
        for (Network network : new TreeSet<>(networks)) {
            if (last != null && last.contains(network)) {
                continue;
            }
            last = network;
            if (!keys.isEmpty() && keys.getLast().equals(Key.behind(network.ip().getAddress()))) {
                // The interval goes on.
                keys.removeLast();
            } else {
                keys.add(Key.of(network.ip()));
            }
            network.behind().map(Key::behind).ifPresent(keys::add);
        }
        return keys;
    }
}
