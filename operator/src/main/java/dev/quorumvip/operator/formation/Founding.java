package dev.quorumvip.operator.formation;

import java.util.List;
import java.util.Optional;

/**
 * The record of the agents' cluster.
 *
 * @param founders the cluster addresses of the agents that found it, as {@code HOST:PORT}
 * @param clusterId empty until the cluster has been seen
 * @param members the cluster addresses of its last known members; empty in records from before 0.5.0
 */
public record Founding(List<String> founders, Optional<String> clusterId, List<String> members) {
    public Founding {
        founders = List.copyOf(founders);
        members = List.copyOf(members);
    }

    /** A record whose members are not known yet. */
    public Founding(List<String> founders, Optional<String> clusterId) {
        this(founders, clusterId, List.of());
    }

    /** The same record, with the cluster that was founded. */
    public Founding as(String cluster) {
        return new Founding(founders, Optional.of(cluster), members);
    }
}
