package dev.quorumvip.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Replaces a file as a whole. After a crash or a failed write it has either the old or the new content. Only one thread at a
 * time may replace a file.
 */
public final class WholeFile {
    private static final String PRIVATE = "rw-------";

    private WholeFile() {}

    /** Content that is too large to keep in memory. */
    @FunctionalInterface
    public interface Content {
        /** Must not close the stream. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** Sets the owner and mode of a new file, before it gets its name. Until then, only its creator can read it. */
    @FunctionalInterface
    public interface Access {
        void grant(PosixFileAttributeView file) throws IOException;

        /** @param mode such as {@code rw-r--r--} */
        static Access mode(String mode) {
            return file -> file.setPermissions(PosixFilePermissions.fromString(mode));
        }

        /** The owner, group and mode that {@code model} has. */
        static Access like(Path model) {
            return file -> {
                PosixFileAttributes wanted = Files.readAttributes(model, PosixFileAttributes.class);
                file.setOwner(wanted.owner());
                file.setGroup(wanted.group());
                file.setPermissions(wanted.permissions());
            };
        }
    }

    /** Writes a file with the permissions that the umask allows. The file and its name are on disk when this returns. */
    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8), "rw-rw-rw-", unchanged -> {});
    }

    /** Like {@link #write(Path, String)}, with a mode such as {@code rw-r--r--}. */
    public static void write(Path file, String text, String mode) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8), Access.mode(mode));
    }

    /** Like {@link #write(Path, String)}, with any owner and mode. */
    public static void write(Path file, byte[] content, Access access) throws IOException {
        write(file, content, PRIVATE, access);
    }

    private static void write(Path file, byte[] content, String firstMode, Access access) throws IOException {
        // Programs that watch a directory, such as the kubelet, ignore names that begin with a dot.
        replace(
                file,
                file.resolveSibling("." + file.getFileName() + ".tmp"),
                out -> out.write(content),
                firstMode,
                access);
        sync(file.resolveSibling("."));
    }

    /** Where {@link #replace} writes the new content first. A crash may leave this file. */
    public static Path temporary(Path file) {
        return file.resolveSibling(file.getFileName() + ".tmp");
    }

    /**
     * Writes a private file, for callers that {@linkplain #sync sync} the directory themselves. Until they do, a loss of power
     * can bring the old content back.
     */
    public static void replace(Path file, byte[] content) throws IOException {
        replace(file, out -> out.write(content));
    }

    /** Like {@link #replace(Path, byte[])}, with content that is streamed. */
    public static void replace(Path file, Content content) throws IOException {
        replace(file, temporary(file), content, PRIVATE, unchanged -> {});
    }

    private static void replace(Path file, Path temporary, Content content, String firstMode, Access access)
            throws IOException {
        // Creates a new file each time. After a failed fsync, Linux may discard the written pages of a file, and report
        // success for the next fsync.
        Files.deleteIfExists(temporary);
        try (FileChannel channel = FileChannel.open(
                temporary,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(firstMode)))) {
            content.writeTo(Channels.newOutputStream(channel));
            access.grant(Files.getFileAttributeView(temporary, PosixFileAttributeView.class));
            channel.force(true);
        } catch (IOException e) {
            // The part that was written takes room on a disk that may be full.
            var unused = temporary.toFile().delete();
            throw e;
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Writes a file, or the names in a directory, to disk. */
    public static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Deletes a file, or a directory with all its content. */
    public static void deleteTree(Path root) throws IOException {
        try (Stream<Path> tree = Files.walk(root)) {
            for (Path file : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
