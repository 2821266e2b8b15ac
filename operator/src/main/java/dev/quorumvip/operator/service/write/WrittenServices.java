package dev.quorumvip.operator.service.write;

import dev.quorumvip.operator.service.observe.ResourceReader;
import dev.quorumvip.operator.service.observe.ServiceSnapshot;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The operator's writes to Services that the informer has not seen yet. A plan for such a Service would repeat them. */
final class WrittenServices {
    /** After a restore of etcd, the informer may never see a write. */
    static final Duration SEEN_WITHIN = Duration.ofSeconds(30);

    private record Write(long version, long at) {}

    private final Map<ServiceKey, Write> unseen = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    WrittenServices(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Records the API server's reply to a write. The reply may be empty if the write completed a deletion. */
    void add(@Nullable Service reply) {
        if (reply != null) {
            unseen.put(ResourceReader.key(reply), new Write(ResourceReader.version(reply), nanos.getAsLong()));
        }
    }

    /** Forgets the writes that this snapshot includes, and those that are too old. */
    void forgetSeen(ServiceSnapshot snapshot) {
        long now = nanos.getAsLong();
        unseen.entrySet()
                .removeIf(write -> now - write.getValue().at() > SEEN_WITHIN.toNanos()
                        || snapshot.service(write.getKey())
                                .map(service -> ResourceReader.version(service)
                                        >= write.getValue().version())
                                .orElse(true));
    }

    boolean isStale(ServiceKey key) {
        return unseen.containsKey(key);
    }
}
