package dev.quorumvip.agent.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A small tmpfs, mounted on a directory of the test until it is closed. Tests run as root, whose writes only
 * fail on a full or read-only file system.
 */
public final class TinyFileSystem implements AutoCloseable {
    private final Path directory;

    private TinyFileSystem(Path directory) {
        this.directory = directory;
    }

    public static TinyFileSystem mount(Path directory) throws IOException {
        return mount(directory, "64k");
    }

    public static TinyFileSystem mount(Path directory, String size) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can mount");
        Files.createDirectories(directory);
        run("mount", "-t", "tmpfs", "-o", "size=" + size, "tmpfs", directory.toString());
        return new TinyFileSystem(directory);
    }

    public void makeReadOnly() throws IOException {
        run("mount", "-o", "remount,ro", directory.toString());
    }

    public void makeWritable() throws IOException {
        run("mount", "-o", "remount,rw", directory.toString());
    }

    /** Fills the file system completely. */
    public void fill() throws IOException {
        try (var out = Files.newOutputStream(filler(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            byte[] page = new byte[4096];
            while (true) {
                out.write(page);
            }
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("No space left");
        }
    }

    /** Takes every free inode. Mount it with a size such as {@code 8m,nr_inodes=200}. */
    public void useUpInodes() {
        try {
            while (true) {
                Files.createTempFile(directory, "empty", "");
            }
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("No space left");
        }
    }

    /** Creates the reserve of a data directory. */
    public static void setAside(Path dataDirectory) {
        DiskReserve.beside(dataDirectory.resolve("raft")).refill();
    }

    public void makeRoom() throws IOException {
        Files.delete(filler());
    }

    @Override
    public void close() throws IOException {
        run("umount", directory.toString());
    }

    private Path filler() {
        return directory.resolve("filler");
    }

    private static void run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(output).isZero();
    }
}
