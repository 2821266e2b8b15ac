package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.model.cluster.BoundRecord;
import dev.quorumvip.agent.model.cluster.FenceRecord;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.recovery.Generations;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.RollbackRecord;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The records of a data directory, each in the file of its name. */
record RecordSet(
        DurableRecord<StoredIdentity> identity,
        DurableRecord<StoredCounter> bootCounter,
        DurableRecord<Membership> membership,
        DurableRecord<StoredCounter> sessionSequence,
        DurableRecord<VoterPromises> voterPromises,
        DurableRecord<FoundingPromise> foundingPromise,
        DurableRecord<BoundRecord> bound,
        DurableRecord<StoredInstruction> instruction,
        DurableRecord<Incarnation> incarnation,
        DurableRecord<MachineMarks> machine,
        DurableRecord<Generations> generations,
        DurableRecord<RollbackRecord> rollback) {
    static final String BOUND = "bound";
    static final String SUCCESSION = "succession";
    static final String RECOVERY = "recovery";
    static final String ROLLBACK = "rollback";
    static final String SECRETS = "secrets";
    static final String HOOKS = "hook-calls";
    static final String DEFINITIONS = "definitions";

    private static final StoredCounter UNCOUNTED = new StoredCounter(0);

    /**
     * Reads all records.
     *
     * @throws StorageException at the first that is corrupt
     */
    static RecordSet open(Path directory) {
        return new RecordSet(
                DurableRecord.open(directory, "identity", 1, StoredIdentity.class),
                DurableRecord.open(directory, "boot-counter", 1, StoredCounter.class),
                DurableRecord.open(directory, "membership", 1, Membership.class),
                DurableRecord.open(directory, "session-sequence", 1, StoredCounter.class),
                DurableRecord.open(directory, "voter-promises", 1, VoterPromises.class),
                DurableRecord.open(directory, "founding-promise", 1, FoundingPromise.class),
                DurableRecord.open(directory, BOUND, 1, BoundRecord.class),
                DurableRecord.open(directory, "instruction", 1, StoredInstruction.class),
                DurableRecord.open(directory, "incarnation", 1, Incarnation.class),
                DurableRecord.open(directory, "machine", 1, MachineMarks.class),
                DurableRecord.open(directory, "generations", 1, Generations.class),
                DurableRecord.open(directory, ROLLBACK, 1, RollbackRecord.class));
    }

    /** Whether an agent has written to the directory. */
    static boolean areIn(Path directory) {
        return Stream.of("identity", "boot-counter", SUCCESSION)
                .map(directory::resolve)
                .anyMatch(Files::exists);
    }

    static DurableRecord<Succession> succession(Path directory) {
        return DurableRecord.open(directory, SUCCESSION, 1, Succession.class);
    }

    static DurableRecord<RecoveryRecord> recovery(Path directory) {
        return DurableRecord.open(directory, RECOVERY, 1, RecoveryRecord.class);
    }

    static DurableRecord<StoredSecrets> secrets(Path directory) {
        return DurableRecord.open(directory, SECRETS, 1, StoredSecrets.class);
    }

    static DurableRecord<SavedDefinitions> definitions(Path directory) {
        return openCopy(directory, DEFINITIONS, SavedDefinitions.class);
    }

    static DurableRecord<HookRecord.Content> hooks(Path directory) {
        return openCopy(directory, HOOKS, HookRecord.Content.class);
    }

    static DurableRecord<FenceRecord> fenced(Path directory) {
        return openCopy(directory, "fenced", FenceRecord.class);
    }

    /** It is only a copy, so a corrupt one is removed. */
    private static <T> DurableRecord<T> openCopy(Path directory, String name, Class<T> type) {
        try {
            return DurableRecord.open(directory, name, 1, type);
        } catch (StorageException e) {
            if (e.what() != StorageException.What.CORRUPT) {
                throw e;
            }
            DurableRecord.delete(directory.resolve(name));
            return DurableRecord.open(directory, name, 1, type);
        }
    }

    boolean any() {
        return Stream.concat(Stream.of(identity, bootCounter, membership, instruction, incarnation), always())
                .anyMatch(record -> record.value().isPresent());
    }

    /** Whether any record has another value than in a new directory. */
    boolean used() {
        return membership.value().isPresent()
                || instruction.value().isPresent()
                || isUsed(sessionSequence, UNCOUNTED)
                || isUsed(voterPromises, VoterPromises.NONE)
                || isUsed(foundingPromise, FoundingPromise.NONE)
                || isUsed(bound, BoundRecord.NONE);
    }

    /** A record that is missing here but exists in every complete directory. */
    Optional<DurableRecord<?>> firstMissing() {
        return always().filter(record -> record.value().isEmpty()).findFirst();
    }

    /**
     * Writes the records of a new directory, except identity and boot counter. The record of bound addresses is kept if
     * it exists, because it belongs to the former node.
     */
    void writeInitial() {
        sessionSequence.write(UNCOUNTED);
        voterPromises.write(VoterPromises.NONE);
        foundingPromise.write(FoundingPromise.NONE);
        if (bound.value().isEmpty()) {
            bound.write(BoundRecord.NONE);
        }
    }

    /** The records that exist after the first boot. */
    private Stream<DurableRecord<?>> always() {
        return Stream.of(sessionSequence, voterPromises, foundingPromise, bound);
    }

    private static <T> boolean isUsed(DurableRecord<T> record, T initial) {
        return record.value().isPresent() && !record.value().get().equals(initial);
    }
}
