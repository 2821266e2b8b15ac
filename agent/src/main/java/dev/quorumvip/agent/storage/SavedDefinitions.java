package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.json.LeftOutWhenEmpty;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What users have set in a cluster, as one node knew it. No quorum confirms that it is current.
 *
 * @param logIndex the last entry of the log that it contains
 * @param level the cluster's feature level
 * @param keptEven how many VIPs may move at once to keep them spread evenly; 0 if that is off
 * @param vips sorted by name
 * @param voterSetVersion the version of the voters among {@code members}; 0 if it is not known
 * @param labels this node's labels, if they were set from outside its configuration
 * @param drained whether this node is drained
 * @param lastNumber the highest grant number or revision that this node has seen; empty if it is not known
 */
public record SavedDefinitions(
        UUID clusterId,
        long logIndex,
        int level,
        int keptEven,
        List<Vip> vips,
        long voterSetVersion,
        List<Member> members,
        Optional<Map<String, String>> labels,
        boolean drained,
        @LeftOutWhenEmpty Optional<Long> lastNumber) {
    /** A copy is not written again for each grant, so its {@code lastNumber} may be behind by so much. */
    private static final long NUMBER_LAG = 1_000;

    public SavedDefinitions {
        vips = List.copyOf(vips);
        members = List.copyOf(members);
    }

    /** @param spec the definition, as the JSON of the REST API */
    public record Vip(String name, long revision, String spec) {}

    public record Member(String name, ClusterAddress address, boolean voter) {}

    /** For a node that knows nothing of its cluster. */
    public static SavedDefinitions none(UUID clusterId) {
        return new SavedDefinitions(
                clusterId, 0, 1, 0, List.of(), 0, List.of(), Optional.empty(), false, Optional.empty());
    }

    /** Without what 0.3.0 cannot read, as long as the cluster may go back to that release. */
    public SavedDefinitions forItsLevel() {
        return level >= FeatureLevel.FOURTH.value() ? this : at(logIndex, Optional.empty());
    }

    /** Whether this has nothing that is worth replacing {@code other} on disk for. */
    public boolean hasSameContent(SavedDefinitions other) {
        return other.equals(at(other.logIndex, other.lastNumber))
                && lastNumber.orElse(0L) - other.lastNumber.orElse(0L) < NUMBER_LAG;
    }

    private SavedDefinitions at(long index, Optional<Long> number) {
        return new SavedDefinitions(
                clusterId, index, level, keptEven, vips, voterSetVersion, members, labels, drained, number);
    }

    /** Equal on two nodes that have the same definitions, also with different releases. */
    public long digest() {
        long digest = 0;
        for (Vip vip : vips) {
            digest = (digest * 1_000_003 + vip.name().hashCode()) * 1_000_003 + vip.revision();
        }
        return digest;
    }
}
