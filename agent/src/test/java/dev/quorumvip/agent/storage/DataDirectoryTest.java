package dev.quorumvip.agent.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.quorumvip.agent.model.cluster.BoundRecord;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.storage.StorageException.What;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataDirectoryTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    private final Path temp;
    private final Path path;

    DataDirectoryTest(@TempDir Path temp) throws IOException {
        this.temp = temp.toRealPath();
        this.path = this.temp.resolve("var/agent");
    }

    @Test
    void bootNumbersRiseWhateverTheClockSays() {
        long last = 0;
        for (Instant now : List.of(NOW, NOW, Instant.MIN, Instant.MAX, Instant.MAX, NOW)) {
            long boot = boot(1, now);
            assertThat(boot).isGreaterThan(last);
            last = boot;
        }
    }

    @Test
    void aRollbackRepeatsNoBootNumber() throws IOException {
        boot(1, NOW);
        Path counter = path.resolve("boot-counter");
        byte[] snapshot = Files.readAllBytes(counter);
        long forgotten = boot(2, NOW.plusSeconds(60));

        Files.write(counter, snapshot);
        assertThat(boot(3, NOW.plusSeconds(120))).as("peers accept it").isGreaterThan(forgotten);
        Files.write(counter, snapshot);
        assertThat(boot(4, NOW.plusSeconds(60))).as("with the clock set back").isNotEqualTo(forgotten);
    }

    private long boot(long seed, Instant now) {
        try (DataDirectory directory = DataDirectory.open(path, new Random(seed), () -> now)) {
            return directory.boot();
        }
    }

    @Test
    void closesLogsAndDefinitionsInADirectoryThatOthersCanRead() throws IOException {
        open().close();
        List<Path> exposed = List.of(
                Files.createDirectories(path.resolve("raft")),
                Files.createDirectories(path.resolve("former/raft")),
                Files.createDirectories(path.resolve("other-cluster-1/raft")),
                Files.createFile(path.resolve("former-vips-1.yaml")));
        for (Path file : exposed) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxrwxrwx"));

        open().close();

        for (Path file : exposed) {
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }
        assertThat(Files.getPosixFilePermissions(path)).isEqualTo(PosixFilePermissions.fromString("rwxrwxr-x"));
    }

    @Test
    void createsADirectoryForItsOwnerOnly() throws IOException {
        try (DataDirectory directory = open()) {
            assertThat(directory.path()).isEqualTo(path);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                    .isEqualTo("rwx------");
            assertThat(directory.identity().nodeId()).isBetween(1L, (1L << 53) - 1);
            assertThat(directory.identity().createdAt()).isEqualTo(NOW);
            assertThat(directory.boot()).isPositive();
            assertThat(directory.membership().value()).isEmpty();
            assertThat(directory.sessionSequence().last()).isZero();
            assertThat(directory.voterPromises().value()).contains(VoterPromises.NONE);
            assertThat(directory.foundingPromise().value()).contains(FoundingPromise.NONE);
            assertThat(directory.bound().value()).contains(BoundRecord.NONE);
            assertThat(directory.raftDirectory())
                    .isEqualTo(path.resolve("raft"))
                    .doesNotExist();
        }
    }

    @Test
    void keepsAllRecordsAndCountsBoots() {
        Membership membership = new Membership(new UUID(1, 2), List.of("192.0.2.1:8800"), 1, false);
        VoterPromises promises = new VoterPromises(Map.of(5L, 6L), 1, 2);
        FoundingPromise founding = new FoundingPromise("value");
        BoundRecord bound =
                new BoundRecord(Set.of(new BoundRecord.Entry("eth0", InetAddress.ofLiteral("192.0.2.9"), 32)));
        long nodeId;
        try (DataDirectory directory = open()) {
            nodeId = directory.identity().nodeId();
            directory.membership().write(membership);
            directory.voterPromises().write(promises);
            directory.foundingPromise().write(founding);
            directory.bound().write(bound);
            assertThat(directory.sessionSequence().next()).isEqualTo(1);
            assertThat(directory.sessionSequence().next()).isEqualTo(2);
        }

        try (DataDirectory directory = DataDirectory.open(path, new Random(), () -> NOW.plusSeconds(9))) {
            assertThat(directory.identity()).isEqualTo(new StoredIdentity(nodeId, NOW));
            assertThat(directory.boot()).isPositive();
            assertThat(directory.membership().value()).contains(membership);
            assertThat(directory.voterPromises().value()).contains(promises);
            assertThat(directory.foundingPromise().value()).contains(founding);
            assertThat(directory.bound().value()).contains(bound);
            assertThat(directory.sessionSequence().next()).isEqualTo(3);
        }
    }

    @Test
    void wipedDirectoryIsAnotherNode() throws IOException {
        long before;
        try (DataDirectory directory = open()) {
            before = directory.identity().nodeId();
        }
        try (var files = Files.list(path)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }

        try (DataDirectory directory = DataDirectory.open(path, new Random(2), InstantSource.system())) {
            assertThat(directory.identity().nodeId()).isNotEqualTo(before);
            assertThat(directory.boot()).isPositive();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity", "session-sequence", "voter-promises", "founding-promise", "bound"})
    void refusesDirectoryWithADeletedRecord(String name) throws IOException {
        open().close();
        Files.delete(path.resolve(name));

        StorageException e = refused();

        assertThat(e.what()).isEqualTo(What.CORRUPT);
        assertThat(e.path()).isEqualTo(path.resolve(name));
        assertThat(e).hasMessageStartingWith(e.path() + " is missing, but other files of this node exist");
        assertThat(path.resolve(name)).doesNotExist();
    }

    @Test
    void refusesUsedDirectoryWithADeletedBootCounter() throws IOException {
        try (DataDirectory directory = open()) {
            directory.sessionSequence().next();
        }
        Files.delete(path.resolve("boot-counter"));

        assertThat(refused().path()).isEqualTo(path.resolve("boot-counter"));
    }

    @Test
    void refusesRaftStateWithoutIdentity() throws IOException {
        Files.createDirectories(path.resolve("raft/group"));

        StorageException e = refused();

        assertThat(e.what()).isEqualTo(What.CORRUPT);
        assertThat(e.path()).isEqualTo(path.resolve("identity"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "identity",
                "boot-counter",
                "membership",
                "session-sequence",
                "voter-promises",
                "founding-promise",
                "bound"
            })
    void refusesEveryCorruptRecordAndChangesNothing(String name) throws IOException {
        try (DataDirectory directory = open()) {
            directory.membership().write(new Membership(new UUID(1, 2), List.of(), 1, false));
        }
        byte[] bytes = Files.readAllBytes(path.resolve(name));
        bytes[bytes.length / 2] ^= 1;
        Files.write(path.resolve(name), bytes);
        byte[] boots = Files.readAllBytes(path.resolve("boot-counter"));

        StorageException e = refused();

        assertThat(e.what()).isEqualTo(What.CORRUPT);
        assertThat(e.path()).isEqualTo(path.resolve(name));
        assertThat(Files.readAllBytes(path.resolve("boot-counter"))).isEqualTo(boots);
        assertThat(Files.readAllBytes(path.resolve(name))).isEqualTo(bytes);
    }

    @Test
    void completesAFirstStartThatCrashed() throws IOException {
        StoredIdentity identity;
        try (DataDirectory directory = open()) {
            identity = directory.identity();
        }
        // The reverse of the order of writing: each round is a crash one write earlier.
        for (String name : List.of("boot-counter", "bound", "founding-promise", "voter-promises", "session-sequence")) {
            Files.delete(path.resolve("boot-counter"));
            Files.deleteIfExists(path.resolve(name));
            Files.writeString(path.resolve(name + ".tmp"), "quorum");

            try (DataDirectory directory = open()) {
                assertThat(directory.identity()).isEqualTo(identity);
                assertThat(directory.boot()).isPositive();
                assertThat(path.resolve(name + ".tmp")).doesNotExist();
            }
        }
    }

    @Test
    void secondHolderInTheSameProcessIsRefusedAndTheFirstKeepsItsLock() throws Exception {
        try (DataDirectory directory = open()) {
            assertThat(refused())
                    .hasMessageContaining("process " + ProcessHandle.current().pid() + ".");
            assertThat(DataDirectory.holder(path))
                    .hasValue(ProcessHandle.current().pid());
            assertThat(directory.path()).isEqualTo(path);
            assertThatIOException().isThrownBy(() -> LockHolder.start(path));
        }
        open().close();
    }

    @Test
    void secondHolderInAnotherProcessIsNamed() throws Exception {
        try (LockHolder other = LockHolder.start(path)) {
            StorageException e = refused();

            assertThat(e.what()).isEqualTo(What.LOCKED);
            assertThat(e)
                    .hasMessage(path + " is locked by another agent, process " + other.pid()
                            + ". Stop the other agent, or use a different data directory");
            assertThat(DataDirectory.holder(path)).hasValue(other.pid());
        }
        assertThat(DataDirectory.holder(path)).isEmpty();
        try (DataDirectory directory = open()) {
            assertThat(directory.boot()).isPositive();
        }
    }

    @Test
    void refusedOpenDropsTheLock() throws IOException {
        open().close();
        byte[] bound = Files.readAllBytes(path.resolve("bound"));
        Files.writeString(path.resolve("bound"), "x");
        assertThat(refused().what()).isEqualTo(What.CORRUPT);
        Files.write(path.resolve("bound"), bound);

        open().close();
    }

    @Test
    void refusesPathThatIsAFile() throws IOException {
        Path file = Files.writeString(temp.resolve("file"), "x");

        assertThat(refused(file).what()).isEqualTo(What.NOT_A_DIRECTORY);
        assertThat(refused(file.resolve("below")).what()).isEqualTo(What.NOT_A_DIRECTORY);
    }

    @Test
    void refusesAReadOnlyFileSystemForOldAndNewDirectories() throws Exception {
        Path mounted = temp.resolve("tiny");
        try (TinyFileSystem tiny = TinyFileSystem.mount(mounted)) {
            open(mounted.resolve("old")).close();
            tiny.makeReadOnly();

            assertThat(refused(mounted.resolve("old")).what()).isEqualTo(What.READ_ONLY);
            assertThat(refused(mounted.resolve("new")).what()).isEqualTo(What.READ_ONLY);
        }
    }

    @Test
    void fullFileSystemLosesNothing() throws Exception {
        Path mounted = temp.resolve("tiny");
        try (TinyFileSystem tiny = TinyFileSystem.mount(mounted)) {
            long nodeId;
            try (DataDirectory directory = open(mounted.resolve("old"))) {
                nodeId = directory.identity().nodeId();
            }
            tiny.fill();

            assertThat(refused(mounted.resolve("old")).what()).isEqualTo(What.FULL);

            tiny.makeRoom();
            try (DataDirectory directory = open(mounted.resolve("old"))) {
                assertThat(directory.identity().nodeId()).isEqualTo(nodeId);
                assertThat(directory.boot()).isPositive();
            }
        }
    }

    private DataDirectory open() {
        return open(path);
    }

    private static DataDirectory open(Path path) {
        return DataDirectory.open(path, new Random(1), InstantSource.fixed(NOW));
    }

    private StorageException refused() {
        return refused(path);
    }

    private static StorageException refused(Path path) {
        return catchThrowableOfType(StorageException.class, () -> open(path));
    }
}
