package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.runtime.HookMemory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the hooks' state in the data directory. Earlier releases ignore the file. */
final class HookRecord implements HookMemory {
    private static final Logger LOG = LoggerFactory.getLogger(HookRecord.class);

    record Content(Map<String, Entry> vips) {}

    record Entry(int priority, List<String> addresses) {}

    private final DurableRecord<Content> record;

    HookRecord(DurableRecord<Content> record) {
        this.record = record;
    }

    @Override
    public Optional<Values> recall(String vip) {
        return Optional.ofNullable(entries().get(vip))
                .map(entry -> new Values(
                        entry.priority(),
                        entry.addresses().stream().map(VipAddress::parse).toList()));
    }

    @Override
    public void remember(String vip, int priority, List<VipAddress> addresses) {
        Entry entry =
                new Entry(priority, addresses.stream().map(VipAddress::toString).toList());
        if (!entry.equals(entries().get(vip))) {
            write(vip, entry);
        }
    }

    private synchronized void write(String vip, Entry entry) {
        Map<String, Entry> all = new HashMap<>(entries());
        all.put(vip, entry);
        try {
            record.write(new Content(all));
        } catch (StorageException e) {
            LOG.atWarn()
                    .addKeyValue("vip", vip)
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot store the VIP's addresses: after a restart, its hooks may get older ones");
        }
    }

    private Map<String, Entry> entries() {
        return record.value().map(Content::vips).orElse(Map.of());
    }
}
