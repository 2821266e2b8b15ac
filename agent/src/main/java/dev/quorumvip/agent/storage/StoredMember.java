package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Where a member of a cluster keeps the VIP definitions.
 *
 * @param copy opens the copy that a node without a log keeps
 */
public record StoredMember(
        NodeId id, Membership membership, Path raftDirectory, Supplier<DurableRecord<SavedDefinitions>> copy) {
    /** The member in a data directory whose lock the caller holds; empty if its node is in no cluster. */
    public static Optional<StoredMember> in(Path directory) {
        RecordSet records = RecordSet.open(directory);
        return records.identity()
                .value()
                .flatMap(identity -> records.membership()
                        .value()
                        .map(membership -> new StoredMember(
                                identity.id(),
                                membership,
                                directory.resolve(DataDirectory.RAFT_DIRECTORY),
                                () -> RecordSet.definitions(directory))));
    }
}
