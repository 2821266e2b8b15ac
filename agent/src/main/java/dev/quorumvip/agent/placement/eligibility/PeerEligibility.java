package dev.quorumvip.agent.placement.eligibility;

import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message.Abilities;
import dev.quorumvip.agent.model.protocol.Message.Inability;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Which VIPs each node cannot serve, by its own reports. A report in several pages counts once all pages are here;
 * until then the one before it does.
 */
public final class PeerEligibility {
    /**
     * How long recoveries are remembered. No definition has a longer delay, {@link
     * dev.quorumvip.agent.model.definition.Preemption.After}.
     */
    private static final Duration REMEMBERED = Duration.ofHours(24);

    private final Map<NodeId, Statements> byNode = new HashMap<>();

    private final PeerSegments segments = new PeerSegments();

    private static final class Statements {
        private SessionId session;
        private Optional<Statement> complete = Optional.empty();
        private Statement partial;

        private Statements(SessionId session) {
            this.session = session;
            this.partial = new Statement(0, 0);
        }
    }

    private static final class Statement {
        private final long sequence;
        private final long upTo;
        private final Set<Integer> pages = new HashSet<>();
        private final Map<DefinitionNumber, Inability> inabilities = new HashMap<>();
        private final Map<DefinitionNumber, Long> ableSince = new HashMap<>();

        private Statement(long sequence, long upTo) {
            this.sequence = sequence;
            this.upTo = upTo;
        }

        private void follow(Statement former, long nowNanos) {
            former.ableSince.forEach((definition, since) -> {
                if (nowNanos - since < REMEMBERED.toNanos()) {
                    ableSince.put(definition, since);
                }
            });
            former.inabilities.keySet().forEach(definition -> ableSince.put(definition, nowNanos));
            ableSince.keySet().removeAll(inabilities.keySet());
        }
    }

    /** Which nodes reach the segments of VIPs. */
    public PeerSegments segments() {
        return segments;
    }

    /** Stores a report. Returns true if the valid statement has changed. */
    public boolean heard(Abilities abilities, long nowNanos) {
        NodeId node = abilities.session().node();
        Statements of = byNode.computeIfAbsent(node, n -> new Statements(abilities.session()));
        if (abilities.session().epoch() < of.session.epoch()) {
            return false;
        }
        if (!abilities.session().equals(of.session)) {
            of = new Statements(abilities.session());
            byNode.put(node, of);
        }
        long sequence = abilities.sequence();
        boolean known = of.complete.filter(c -> c.sequence >= sequence).isPresent();
        if (known || sequence < of.partial.sequence) {
            return false;
        }
        if (sequence > of.partial.sequence) {
            of.partial = new Statement(sequence, abilities.upTo());
        }
        of.partial.pages.add(abilities.page());
        for (Inability inability : abilities.inabilities()) {
            of.partial.inabilities.put(inability.definition(), inability);
        }
        if (of.partial.pages.size() < abilities.pages()) {
            return false;
        }
        Statement next = of.partial;
        of.complete.ifPresent(former -> next.follow(former, nowNanos));
        of.complete = Optional.of(next);
        return true;
    }

    /** Whether the node has reported on that definition in its current session. */
    public boolean spokeOf(NodeId node, DefinitionNumber definition) {
        return statement(node).filter(s -> s.upTo >= definition.value()).isPresent();
    }

    /** Why the node cannot serve a VIP; empty if it can, or has not reported. */
    public Optional<InabilityReason> inability(NodeId node, DefinitionNumber definition) {
        return said(node, definition).map(Inability::reason).filter(why -> why != InabilityReason.LOWERED);
    }

    /** By how much the node's priority for a VIP is lower than defined, because of checks that fail there. */
    public int loweredBy(NodeId node, DefinitionNumber definition) {
        return said(node, definition).map(Inability::loweredBy).orElse(0);
    }

    private Optional<Inability> said(NodeId node, DefinitionNumber definition) {
        return statement(node).flatMap(s -> Optional.ofNullable(s.inabilities.get(definition)));
    }

    /**
     * Since when the node can serve a VIP again that it could not serve, or only with a lower priority, as a reading of
     * the clock that {@link #heard} gets.
     */
    public Optional<Long> ableSince(NodeId node, DefinitionNumber definition) {
        return statement(node).flatMap(s -> Optional.ofNullable(s.ableSince.get(definition)));
    }

    public void retain(Set<NodeId> members) {
        byNode.keySet().retainAll(members);
    }

    private Optional<Statement> statement(NodeId node) {
        return Optional.ofNullable(byNode.get(node)).flatMap(s -> s.complete);
    }
}
