package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.json.StrictJson;
import dev.quorumvip.agent.model.json.ValueForm;
import dev.quorumvip.agent.model.json.WrongJsonException;
import dev.quorumvip.agent.storage.RecordFormat.Content;
import dev.quorumvip.agent.storage.RecordFormat.CorruptRecordException;
import dev.quorumvip.agent.storage.StorageException.What;
import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A value that is kept in a file of its own. The file is read only once, when the record is opened. A write first
 * replaces the file, and then the value in memory.
 *
 * <p>Safe for use by several threads.
 *
 * @param <T> a record that {@link StrictJson} can write
 */
public final class DurableRecord<T> {
    private static final StrictJson JSON = new StrictJson(
            ValueForm.text(UUID.class, UUID::toString, UUID::fromString),
            ValueForm.text(ClusterAddress.class, ClusterAddress::toString, ClusterAddress::parse),
            ValueForm.text(Instant.class, Instant::toString, Instant::parse),
            ValueForm.text(InetAddress.class, InetAddress::getHostAddress, InetAddress::ofLiteral));

    private final Path path;
    private final String name;
    private final int version;
    private final Object writing = new Object();
    private volatile Optional<T> value;

    private DurableRecord(Path path, String name, int version, Optional<T> value) {
        this.path = path;
        this.name = name;
        this.version = version;
        this.value = value;
    }

    /**
     * Opens {@code directory/name}, which need not exist. It leaves a temporary file alone: commands read the records of a running agent, which may be writing that file.
     *
     * @param name the name of the file and the record, of lower-case letters and hyphens
     * @param version the version of the JSON form of {@code type}, from 1
     */
    static <T> DurableRecord<T> open(Path directory, String name, int version, Class<T> type) {
        Path path = directory.resolve(name);
        Optional<T> value = read(path).map(bytes -> parse(path, bytes, name, version, type));
        return new DurableRecord<>(path, name, version, value);
    }

    /** The value that was last written; empty if there is none. */
    public Optional<T> value() {
        return value;
    }

    /**
     * Replaces the value. When this returns, {@code newValue} is on disk and survives a crash. When it throws, {@link
     * #value()} has not changed, but the disk may have either value. So do not rely on one of them, or write again.
     */
    public void write(T newValue) {
        synchronized (writing) {
            String body = new String(JSON.write(newValue), StandardCharsets.UTF_8) + "\n";
            try {
                DiskReserve.beside(path).cover(() -> WholeFile.replace(path, RecordFormat.encode(name, version, body)));
                WholeFile.sync(path.resolveSibling("."));
            } catch (IOException e) {
                throw StorageException.of(path, e);
            }
            value = Optional.of(newValue);
        }
    }

    /** Removes the value. When this returns, it cannot return after a crash. */
    void remove() {
        synchronized (writing) {
            delete(path);
            value = Optional.empty();
        }
    }

    public Path path() {
        return path;
    }

    /** Removes a record's file durably, without reading it. */
    static void delete(Path path) {
        try {
            Files.deleteIfExists(path);
            WholeFile.sync(path.resolveSibling("."));
        } catch (IOException e) {
            throw StorageException.of(path, e);
        }
    }

    private static Optional<byte[]> read(Path path) {
        try {
            return Optional.of(Files.readAllBytes(path));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw StorageException.of(path, e);
        }
    }

    private static <T> T parse(Path path, byte[] bytes, String name, int version, Class<T> type) {
        try {
            Content content = RecordFormat.decode(name, bytes);
            if (content.version() > version) {
                throw new StorageException(
                        path,
                        What.TOO_NEW,
                        "has version " + content.version() + ", but this release supports versions up to " + version
                                + ". Start the release that wrote the file, or a later release",
                        null);
            }
            return JSON.read(JSON.parse(content.body().getBytes(StandardCharsets.UTF_8)), type);
        } catch (CorruptRecordException | WrongJsonException e) {
            throw damaged(
                    path,
                    "is corrupt: "
                            + String.valueOf(e.getMessage()).lines().findFirst().orElse(""),
                    e);
        }
    }

    /** An exception for a fault that a restart does not repair. The message says what does. */
    static StorageException damaged(Path path, String found, @Nullable Throwable cause) {
        return new StorageException(
                path,
                What.CORRUPT,
                found
                        + ". Do not delete or restore individual files, because a VIP could then be on two machines."
                        + " Remove this node from the cluster (quorumvip members remove)."
                        + " Then start the node with an empty data directory, so that it joins as a new member",
                cause);
    }
}
