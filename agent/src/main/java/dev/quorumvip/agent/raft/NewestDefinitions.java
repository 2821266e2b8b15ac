package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.storage.DurableRecord;
import dev.quorumvip.agent.storage.StorageException;
import dev.quorumvip.agent.storage.StoredMember;
import dev.quorumvip.agent.storage.definition.FormerVips;
import dev.quorumvip.api.SavedVips;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest definitions on this node's disk. A voter has them in its Raft log. Any other member saves a copy of what
 * the leader sends it. Any thread may use this class; the disk is used on a thread of its own.
 */
public final class NewestDefinitions {
    private static final Logger LOG = LoggerFactory.getLogger(NewestDefinitions.class);

    private final NodeId self;
    private final Path raftDirectory;
    private final Supplier<DurableRecord<SavedDefinitions>> copy;
    private final Executor disk;
    private final AtomicReference<@Nullable Applied> unsaved = new AtomicReference<>();
    private boolean saveFailed;

    /**
     * @param copy opens the record of the copy
     * @param disk runs one task at a time, in order
     */
    public NewestDefinitions(
            NodeId self, Path raftDirectory, Supplier<DurableRecord<SavedDefinitions>> copy, Executor disk) {
        this.self = self;
        this.raftDirectory = raftDirectory;
        this.copy = copy;
        this.disk = disk;
    }

    /**
     * Saves a copy from the leader, or the state of a replica that is about to be deleted. Of those that wait for the disk, only
     * the last is written.
     */
    public void save(UUID clusterId, Applied applied) {
        if (!applied.state().founded()) {
            return;
        }
        unsaved.set(applied);
        disk.execute(() -> {
            Applied last = unsaved.getAndSet(null);
            if (last != null) {
                write(SavedDefinitions.of(clusterId, self, last));
            }
        });
    }

    private void write(SavedDefinitions now) {
        try {
            DurableRecord<SavedDefinitions> record = copy.get();
            if (record.value().filter(now::hasSameContent).isEmpty()) {
                record.write(now);
            }
            saveFailed = false;
        } catch (StorageException e) {
            if (!saveFailed) {
                LOG.atWarn()
                        .addKeyValue("reason", e.getMessage())
                        .log(
                                "cannot save a copy of the VIP definitions: a recovery on this node would use outdated definitions");
            }
            saveFailed = true;
        }
    }

    /** Reads the log and the copy, and returns the newer of the two; empty if there is neither. */
    public CompletableFuture<Optional<SavedDefinitions>> read(Membership membership) {
        return CompletableFuture.supplyAsync(() -> read(new StoredMember(self, membership, raftDirectory, copy)), disk);
    }

    /** Saves the newest definitions in a data directory as {@link FormerVips}; empty if there are none. */
    public static Optional<SavedVips> saveAsFormer(Path directory) {
        return StoredMember.in(directory)
                .flatMap(member ->
                        read(member).flatMap(definitions -> FormerVips.save(directory, member.id(), definitions)));
    }

    /** The newest definitions in a data directory; empty if there are none. */
    public static Optional<SavedDefinitions> in(Path directory) {
        return StoredMember.in(directory).flatMap(NewestDefinitions::read);
    }

    private static Optional<SavedDefinitions> read(StoredMember member) {
        return SavedDefinitions.newest(member.membership().clusterId(), member.id(), fromLog(member), fromCopy(member));
    }

    private static Optional<Applied> fromLog(StoredMember member) {
        Membership membership = member.membership();
        try {
            return Optional.of(
                    StoredLog.read(member.raftDirectory(), membership.raftIncarnation(), membership.clusterId()));
        } catch (IOException | IllegalStateException e) {
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .setCause(e)
                    .log("cannot read the VIP definitions in the Raft log");
            return Optional.empty();
        }
    }

    private static Optional<SavedDefinitions> fromCopy(StoredMember member) {
        try {
            return member.copy().get().value();
        } catch (StorageException e) {
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot read this node's saved copy of the VIP definitions");
            return Optional.empty();
        }
    }
}
