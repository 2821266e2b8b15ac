package dev.quorumvip.agent.runtime.metrics;

import dev.quorumvip.agent.model.protocol.Proof;
import java.util.Optional;
import java.util.function.Function;

/** The results of this node's rehearsals of a failover. The gauges are NaN until there are results. Thread-safe. */
final class ProofMetrics {
    private final Meters meters;
    private volatile Optional<Proof> proof = Optional.empty();

    ProofMetrics(Meters meters) {
        this.meters = meters;
        gauge(
                "quorumvip.proven",
                "1 while this node's rehearsals of a durable write and of its gates pass",
                own -> own.disk().isWritable() && own.gates() ? 1 : 0);
        gauge(
                "quorumvip.disk.sync.seconds",
                "Duration of one sync in the last rehearsed write",
                own -> own.sync().toNanos() / 1e9);
        gauge(
                "quorumvip.distant.voters",
                "Number of voters whose votes arrive too late for a failover to this node",
                own -> own.distantVoters().size());
    }

    private void gauge(String name, String description, Function<Proof, Number> value) {
        meters.gauge(name, description, () -> proof.map(value).orElse(Double.NaN));
    }

    void show(Proof own) {
        proof = Optional.of(own);
    }
}
