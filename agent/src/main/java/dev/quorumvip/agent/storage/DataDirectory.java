package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.model.cluster.BoundRecord;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FenceRecord;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.recovery.Generations;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.RollbackRecord;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.runtime.HookMemory;
import dev.quorumvip.agent.storage.StorageException.What;
import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An agent's open and locked data directory.
 *
 * <p>In a new directory, {@link #open} writes the identity first, then all records that always exist, and the boot counter last.
 * After a crash in between, the next open completes the initialization. Once the boot counter exists, a missing record means that
 * it was deleted, and the directory is corrupt.
 *
 * <p>After {@link #giveUp}, the next open creates a new node in the directory.
 */
public final class DataDirectory implements AutoCloseable {
    static final String RAFT_DIRECTORY = "raft";
    private static final String REHEARSAL = "rehearsal";

    private static final long BOOTS_PER_SECOND = 1L << 30;

    /** In the year 2106. Whatever the clock says, half of the boot numbers remain. */
    private static final long LAST_BOOT_SECOND = 1L << 32;

    private final Path path;
    private final DirectoryLock lock;
    private final RecordSet records;
    private final DurableRecord<Succession> succession;
    private final DurableRecord<RecoveryRecord> recovery;
    private final SessionSequence sessionSequence;
    private final DurableRecord<FenceRecord> fenced;
    private @Nullable DurableRecord<SavedDefinitions> definitions;

    private DataDirectory(
            Path path,
            DirectoryLock lock,
            RecordSet records,
            DurableRecord<Succession> succession,
            DurableRecord<RecoveryRecord> recovery) {
        this.path = path;
        this.lock = lock;
        this.records = records;
        this.succession = succession;
        this.recovery = recovery;
        this.fenced = RecordSet.fenced(path);
        this.sessionSequence = new SessionSequence(records.sessionSequence());
    }

    /**
     * Opens the directory and raises the boot number. If the directory does not exist, it is created with its parents and
     * mode 0700. When this returns, the identity and the new boot number are on disk, and all records have been read.
     *
     * @param random generates the boot number and the identity of a new node. It must be cryptographically secure
     * @param clock the wall clock, for the boot number and the identity's date
     * @throws StorageException if another agent has the directory open ({@code LOCKED}), or the directory is unusable. The
     *     records are then unchanged
     */
    public static DataDirectory open(Path path, RandomGenerator random, InstantSource clock) {
        Path directory = create(path);
        DirectoryLock lock = DirectoryLock.take(directory);
        try {
            PrivateFiles.restrict(directory);
            DurableRecord<Succession> succession = RecordSet.succession(directory);
            boolean succeeds = succession.value().isPresent();
            if (succeeds) {
                FormerNode.setAside(directory);
            }
            RecordSet records = RecordSet.open(directory);
            DurableRecord<RecoveryRecord> recovery = RecordSet.recovery(directory);
            if (records.identity().value().isEmpty()) {
                if (!succeeds && (records.any() || hasRaftState(directory))) {
                    throw missing(records.identity());
                }
                records.identity().write(StoredIdentity.create(random, clock.instant()));
            }
            completeOrRefuse(directory, records, succeeds);
            long boots = records.bootCounter().value().map(StoredCounter::count).orElse(0L);
            records.bootCounter().write(new StoredCounter(nextBoot(boots, random, clock)));
            return new DataDirectory(directory, lock, records, succession, recovery);
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /**
     * The boot number selects the datagrams' key, and peers drop datagrams with a lower one than they have seen. After a rollback,
     * the time makes it higher than the forgotten ones. If the clock was set back too, the random part still makes it new.
     */
    private static long nextBoot(long last, RandomGenerator random, InstantSource clock) {
        long seconds = Math.clamp(clock.instant().getEpochSecond(), 0, LAST_BOOT_SECOND);
        return Math.addExact(Math.max(last, seconds * BOOTS_PER_SECOND), 1 + random.nextLong(BOOTS_PER_SECOND));
    }

    /** The process that has the directory at {@code path} open; empty if there is none. Does not open it. */
    public static OptionalLong holder(Path path) {
        try {
            return Files.isDirectory(path) ? DirectoryLock.holder(path.toRealPath()) : OptionalLong.empty();
        } catch (IOException e) {
            throw StorageException.of(path, e);
        }
    }

    /** Whether the node in the directory at {@code path} belongs to a cluster. Does not open the directory. */
    public static boolean hasMember(Path path) {
        return Files.isDirectory(path)
                && RecordSet.succession(path).value().isEmpty()
                && RecordSet.open(path).membership().value().isPresent();
    }

    /**
     * The addresses of a member and of its cluster's voters.
     *
     * @param own the member's cluster address; empty if unknown
     * @param voters the voters' cluster addresses, including the member's own if it votes
     */
    public record Whereabouts(Optional<ClusterAddress> own, List<ClusterAddress> voters) {
        public Whereabouts {
            voters = List.copyOf(voters);
        }
    }

    /**
     * Reads the cluster addresses stored in the directory at {@code path}; empty if its node is not in a cluster. Does not open
     * the directory.
     */
    public static Optional<Whereabouts> whereabouts(Path path) {
        if (!hasMember(path)) {
            return Optional.empty();
        }
        RecordSet records = RecordSet.open(path);
        return records.membership()
                .value()
                .map(member -> new Whereabouts(
                        records.machine().value().flatMap(MachineMarks::address),
                        member.contacts().stream().map(ClusterAddress::parse).toList()));
    }

    /** The address at which the agent of the directory at {@code path} last ran. Does not open the directory. */
    public static Optional<ClusterAddress> lastAddress(Path path) {
        return RecordSet.open(path).machine().value().flatMap(MachineMarks::address);
    }

    /** Whether a member has been given up in the directory at {@code path}. Does not open the directory. */
    public static boolean hasPredecessor(Path path) {
        return RecordSet.succession(path).value().isPresent()
                || RecordSet.open(path)
                        .incarnation()
                        .value()
                        .filter(node -> !node.former().isEmpty())
                        .isPresent();
    }

    /** The directory, absolute and without symbolic links. */
    public Path path() {
        return path;
    }

    /** The directory for Ratis' log. Ratis creates it. */
    public Path raftDirectory() {
        return path.resolve(RAFT_DIRECTORY);
    }

    public StoredIdentity identity() {
        return records.identity().value().orElseThrow();
    }

    /** The number of this start. It is higher than all earlier ones of this node. */
    public long boot() {
        return records.bootCounter().value().orElseThrow().count();
    }

    /** The cluster to which this node belongs; without a value until it has founded or joined one. */
    public DurableRecord<Membership> membership() {
        return records.membership();
    }

    public SessionSequence sessionSequence() {
        return sessionSequence;
    }

    /** What this node has promised as a voter. Always has a value. */
    public DurableRecord<VoterPromises> voterPromises() {
        return records.voterPromises();
    }

    /** What this node has promised during the founding of a cluster. Always has a value. */
    public DurableRecord<FoundingPromise> foundingPromise() {
        return records.foundingPromise();
    }

    /** The addresses that this agent may have bound. Always has a value. */
    public DurableRecord<BoundRecord> bound() {
        return records.bound();
    }

    DurableRecord<FenceRecord> fenced() {
        return fenced;
    }

    /** What the previous run fenced. Nothing unless this node is a member, because only its cluster can correct the record. */
    public FenceRecord stillFenced() {
        return fenced.value()
                .filter(record ->
                        membership().value().filter(member -> !member.removed()).isPresent())
                .orElse(FenceRecord.NONE);
    }

    /**
     * Replaces a file that nothing reads, as a record is replaced. The directory is not synced: that would prove nothing more,
     * and would double the wear and the time that a real write may have to wait.
     *
     * @return whether the disk is so full that writes need the reserve
     * @throws StorageException if that fails, or the Raft log would have no room
     */
    boolean rehearse() {
        try {
            boolean free = DiskRoom.seemsFree(path);
            if (!free && reserve().coversFailover()) {
                reserve().rehearse();
                return true;
            }
            if (!free) {
                DiskRoom.require(path);
            }
            try {
                WholeFile.replace(path.resolve(REHEARSAL), new byte[] {'\n'});
            } catch (IOException e) {
                // A disk with free blocks may have no free inode.
                if (!reserve().isFull(e) || !reserve().coversFailover()) {
                    throw e;
                }
                reserve().rehearse();
                return true;
            }
            return !reserve().isWhole();
        } catch (IOException e) {
            throw StorageException.of(path, e);
        }
    }

    DiskReserve reserve() {
        return DiskReserve.beside(raftDirectory());
    }

    /** The instruction to found or join a cluster; without a value until the node has received one. */
    public DurableRecord<StoredInstruction> instruction() {
        return records.instruction();
    }

    /** The recoveries that this machine has performed or learned of; without a value if there were none. */
    public DurableRecord<RecoveryRecord> recovery() {
        return recovery;
    }

    /** How far this disk and those of other members have come; without a value below feature level 6. */
    public DurableRecord<Generations> generations() {
        return records.generations();
    }

    /** The last rollback of this directory; without a value if none was detected. */
    public DurableRecord<RollbackRecord> rollback() {
        return records.rollback();
    }

    /** The copy of the definitions that a node without a log keeps. It may be large, so it is read lazily. */
    public synchronized DurableRecord<SavedDefinitions> savedDefinitions() {
        if (definitions == null) {
            definitions = RecordSet.definitions(path);
        }
        return definitions;
    }

    /** Reads the cluster secrets. They stay when a new node starts in the directory. Call only once. */
    public DurableRecord<StoredSecrets> secrets() {
        return RecordSet.secrets(path);
    }

    /** The cluster secrets in the directory at {@code path}. Does not open the directory. */
    public static Optional<StoredSecrets> secrets(Path path) {
        return RecordSet.secrets(path).value();
    }

    /** Whether the directory at {@code path} has a cluster secret. Reads nothing. */
    public static boolean hasSecrets(Path path) {
        return Files.exists(path.resolve(RecordSet.SECRETS));
    }

    /** Reads the state that was last passed to the hooks. Call only once. */
    public HookMemory hookMemory() {
        return new HookRecord(RecordSet.hooks(path));
    }

    /** The node that ran in this directory before, if it belonged to a cluster and was abandoned. */
    public Optional<NodeId> former() {
        return records.incarnation().value().map(Incarnation::former).stream()
                .flatMap(List::stream)
                .map(NodeId::new)
                .findFirst();
    }

    /** Whether the node of this directory first started at an address other than {@code address}. */
    public boolean hasMovedTo(ClusterAddress address) {
        return birthplace().filter(birthplace -> !birthplace.equals(address)).isPresent();
    }

    /** The cluster address at which this node first started; empty in a directory that predates this record. */
    public Optional<ClusterAddress> birthplace() {
        return records.incarnation().value().map(i -> ClusterAddress.parse(i.address()));
    }

    /** Whether this seems to be the machine on which the agent last ran. */
    public boolean knows(MachineMarks machine) {
        return records.machine()
                .value()
                .filter(last -> !last.agreeWith(machine))
                .isEmpty();
    }

    /** Records that the agent now runs on this machine and at this address. */
    public void runsOn(MachineMarks machine, ClusterAddress address) {
        MachineMarks all = machine.at(address).after(records.machine().value().orElse(MachineMarks.NONE));
        if (!records.machine().value().equals(Optional.of(all))) {
            records.machine().write(all);
        }
    }

    /** The address at which the agent last ran; empty if that was an earlier release, which did not record it. */
    public Optional<ClusterAddress> lastAddress() {
        return records.machine().value().flatMap(MachineMarks::address);
    }

    /**
     * Records that this node starts for the first time, at {@code address}, unless it has started before. Call before this node
     * does anything. Until then, the successor of a former node does not count as existing.
     */
    public void settleAt(ClusterAddress address) {
        if (records.incarnation().value().isEmpty()) {
            List<Long> former = succession.value().map(Succession::former).orElse(List.of());
            records.incarnation().write(new Incarnation(address.toString(), former));
        }
        if (succession.value().isPresent()) {
            succession.remove();
        }
    }

    /**
     * Abandons this directory's node. Its records are archived, and the next {@link #open} creates a new node, which must remove
     * the addresses that this node may have bound. Close the directory afterwards.
     */
    public void giveUp() {
        FormerNode.forget(path);
        succession.write(Succession.of(records));
    }

    /**
     * Abandons the node in the directory at {@code path}, without opening it. Any user with write access can do this: the files
     * still belong to the directory's owner. Also deletes the records of recoveries and rollbacks, so that the new node
     * may join any cluster.
     *
     * @param first runs under the lock, before anything is changed. Its result is returned
     * @throws StorageException if an agent is using the directory, no agent has ever used it, or it cannot be read or written
     */
    @SuppressWarnings("try") // the lock is only held, never referenced
    public static <T> T reset(Path path, Function<Path, T> first) {
        // Other programs' directories have a file named "lock" too.
        if (!Files.exists(path.resolve(DirectoryLock.FILE_NAME)) || !RecordSet.areIn(path)) {
            throw new StorageException(path, What.NOT_A_DIRECTORY, "is not the data directory of an agent", null);
        }
        try (DirectoryLock lock = DirectoryLock.take(path.toRealPath())) {
            T result = first.apply(path.toRealPath());
            DurableRecord<Succession> succession = RecordSet.succession(path);
            // An unfinished succession already names the former node, whose records may have been moved in part.
            if (succession.value().isEmpty()) {
                Succession next = Succession.of(RecordSet.open(path));
                FormerNode.forget(path);
                succession.write(next);
            }
            Files.setOwner(succession.path(), Files.getOwner(path));
            DurableRecord.delete(path.resolve(RecordSet.RECOVERY));
            DurableRecord.delete(path.resolve(RecordSet.ROLLBACK));
            return result;
        } catch (IOException e) {
            throw StorageException.of(path, e);
        }
    }

    /** The file for the VIP definitions of an abandoned node. No later node moves or deletes it. */
    public static Path formerVips(Path directory, NodeId node) {
        return directory.resolve(FormerNode.VIPS_PREFIX + node + ".yaml");
    }

    /** Writes {@link #formerVips} durably. */
    public static void saveFormerVips(Path file, String text) {
        try {
            WholeFile.write(file, text, "rw-------");
        } catch (IOException e) {
            throw StorageException.of(file, e);
        }
    }

    /** Releases the lock. The records must not be written after that. */
    @Override
    public void close() {
        lock.close();
    }

    private static Path create(Path path) {
        try {
            Path absolute = path.toAbsolutePath().normalize();
            List<Path> missing = new ArrayList<>();
            for (Path at = absolute; at != null && !Files.exists(at); at = at.getParent()) {
                missing.add(at);
            }
            Files.createDirectories(
                    absolute, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            for (Path made : missing) {
                Path parent = made.getParent();
                if (parent != null) {
                    WholeFile.sync(parent);
                }
            }
            return absolute.toRealPath();
        } catch (FileAlreadyExistsException e) {
            throw new StorageException(path, What.NOT_A_DIRECTORY, "is not a directory", e);
        } catch (IOException e) {
            throw StorageException.of(path, e);
        }
    }

    private static boolean hasRaftState(Path directory) {
        Path raft = directory.resolve(RAFT_DIRECTORY);
        if (!Files.isDirectory(raft)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(raft)) {
            return entries.findAny().isPresent();
        } catch (IOException e) {
            throw StorageException.of(raft, e);
        }
    }

    /**
     * Creates missing records, or fails. Before the first boot was counted, no record can have been used, so missing
     * ones never existed.
     */
    private static void completeOrRefuse(Path directory, RecordSet records, boolean succeeds) {
        if (records.bootCounter().value().isPresent()) {
            records.firstMissing().ifPresent(record -> {
                throw missing(record);
            });
        } else if (!succeeds && (records.used() || hasRaftState(directory))) {
            throw missing(records.bootCounter());
        } else {
            records.writeInitial();
        }
    }

    private static StorageException missing(DurableRecord<?> record) {
        return DurableRecord.damaged(record.path(), "is missing, but other files of this node exist", null);
    }
}
