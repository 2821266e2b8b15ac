package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.serving.connection.ServedAddress;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The held addresses, for a slower reader. It skips intermediate states, but sees every address that was held, because even a
 * short hold can leave connections behind.
 *
 * @param gone released since the reader last looked
 */
record HeldAddresses(List<ServedAddress> held, List<ServedAddress> gone) {
    static final HeldAddresses NONE = new HeldAddresses(List.of(), List.of());

    HeldAddresses then(List<ServedAddress> now) {
        Map<InetAddress, ServedAddress> left = new LinkedHashMap<>();
        all().forEach(each -> left.put(each.ip(), each));
        now.forEach(each -> left.remove(each.ip()));
        return new HeldAddresses(now, List.copyOf(left.values()));
    }

    HeldAddresses seen() {
        return new HeldAddresses(held, List.of());
    }

    /** One or two states, in order. The last is the current one. */
    List<List<ServedAddress>> states() {
        return gone.isEmpty() ? List.of(held) : List.of(all().toList(), held);
    }

    private Stream<ServedAddress> all() {
        return Stream.concat(gone.stream(), held.stream());
    }
}
