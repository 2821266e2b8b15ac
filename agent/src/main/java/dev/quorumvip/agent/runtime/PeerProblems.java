package dev.quorumvip.agent.runtime;

import dev.quorumvip.agent.model.finding.Diagnostic;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/** Why other machines were refused lately, for the status. Safe for use by several threads. */
public final class PeerProblems {
    /** A peer that still has the problem tries again much sooner. */
    private static final Duration KEPT = Duration.ofSeconds(30);

    /** Anybody can cause a problem, from any number of addresses. The oldest is dropped. */
    private static final int PEERS_MAX = 8;

    private record Problem(Diagnostic finding, long sinceNanos, long atNanos) {}

    private final LongSupplier nanos;
    private final SequencedMap<InetAddress, Problem> problems = new LinkedHashMap<>();

    public PeerProblems(LongSupplier nanos) {
        this.nanos = nanos;
    }

    public synchronized void report(InetAddress peer, Diagnostic finding) {
        long now = nanos.getAsLong();
        problems.putLast(peer, new Problem(finding, now - lasted(peer, now), now));
        if (problems.size() > PEERS_MAX) {
            problems.pollFirstEntry();
        }
    }

    /** For how long this peer has had problems without a break. */
    public synchronized Duration duration(InetAddress peer) {
        return Duration.ofNanos(lasted(peer, nanos.getAsLong()));
    }

    private long lasted(InetAddress peer, long now) {
        Problem known = problems.get(peer);
        return known == null || now - known.atNanos() >= KEPT.toNanos() ? 0 : now - known.sinceNanos();
    }

    public synchronized void resolved(InetAddress peer) {
        problems.remove(peer);
    }

    public synchronized List<Diagnostic> recent() {
        long now = nanos.getAsLong();
        return problems.values().stream()
                .filter(problem -> now - problem.atNanos() < KEPT.toNanos())
                .map(Problem::finding)
                .sorted(Comparator.comparing(Diagnostic::toString))
                .toList();
    }
}
