package dev.quorumvip.agent.runtime;

import java.net.InetAddress;
import java.time.Duration;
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

    private record Problem(String warning, long atNanos) {}

    private final LongSupplier nanos;
    private final SequencedMap<InetAddress, Problem> problems = new LinkedHashMap<>();

    public PeerProblems(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** @param warning names the peer, the reason and the remedy */
    public synchronized void report(InetAddress peer, String warning) {
        problems.putLast(peer, new Problem(warning, nanos.getAsLong()));
        if (problems.size() > PEERS_MAX) {
            problems.pollFirstEntry();
        }
    }

    public synchronized void resolved(InetAddress peer) {
        problems.remove(peer);
    }

    public synchronized List<String> warnings() {
        long now = nanos.getAsLong();
        return problems.values().stream()
                .filter(problem -> now - problem.atNanos() < KEPT.toNanos())
                .map(Problem::warning)
                .sorted()
                .toList();
    }
}
