package dev.quorumvip.agent.quorum.nodes;

import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.protocol.Message.Abilities;
import dev.quorumvip.agent.model.protocol.Message.Inability;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A node's report of the VIPs that it cannot serve. A report may span several pages. */
public final class AbilityReport {
    /** How long recoveries are remembered. No definition has a longer preemption delay. */
    private static final Duration REMEMBERED = Duration.ofHours(24);

    private final long sequence;
    private final long upTo;
    private final long arrivedNanos;
    private final Set<Integer> pages = new HashSet<>();
    private final Map<DefinitionNumber, Inability> inabilities = new HashMap<>();
    private final Map<DefinitionNumber, InabilityReason> roles = new HashMap<>();
    private final Map<DefinitionNumber, Long> ableSince = new HashMap<>();

    AbilityReport(long sequence, long upTo, long arrivedNanos) {
        this.arrivedNanos = arrivedNanos;
        this.sequence = sequence;
        this.upTo = upTo;
    }

    /** Whether the node knew this definition. */
    public boolean covers(DefinitionNumber definition) {
        return upTo >= definition.value();
    }

    /** Why the node cannot serve the VIP, or can serve it only with a lower priority. */
    public Optional<Inability> inability(DefinitionNumber definition) {
        return Optional.ofNullable(inabilities.get(definition));
    }

    /** Why the node does not have the role of the VIP's role check; empty if it has, or if there is no such check. */
    public Optional<InabilityReason> lackOfRole(DefinitionNumber definition) {
        return Optional.ofNullable(roles.get(definition));
    }

    /** When the first page arrived for the first time. */
    public long arrivedNanos() {
        return arrivedNanos;
    }

    /** When the VIP's last inability ended; empty if it had none, or still has one. */
    public Optional<Long> ableSince(DefinitionNumber definition) {
        return Optional.ofNullable(ableSince.get(definition));
    }

    long sequence() {
        return sequence;
    }

    /** Adds a page. Returns whether all pages have arrived. */
    boolean add(Abilities page) {
        pages.add(page.page());
        for (Inability inability : page.inabilities()) {
            if (inability.reason().isAboutRole()) {
                roles.put(inability.definition(), inability.reason());
            } else {
                inabilities.put(inability.definition(), inability);
            }
        }
        return pages.size() >= page.pages();
    }

    /** Records which inabilities of the former report have ended. */
    void follow(AbilityReport former, long now) {
        former.ableSince.forEach((definition, since) -> {
            if (now - since < REMEMBERED.toNanos()) {
                ableSince.put(definition, since);
            }
        });
        former.inabilities.keySet().forEach(definition -> ableSince.put(definition, now));
        ableSince.keySet().removeAll(inabilities.keySet());
    }
}
