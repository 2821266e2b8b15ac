package dev.quorumvip.agent.raft;

import dev.quorumvip.files.WholeFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * Copies a directory before and after each sync of the peers in it, and derives what a power cut during each write would leave:
 * all earlier writes, and any prefix of that write.
 */
final class DiskImages {
    private static final ByteString EMPTY = ByteString.EMPTY;

    private final Path root;
    private final List<Image> images = new ArrayList<>();
    private final List<String> acknowledged = new ArrayList<>();

    /**
     * @param files by their relative paths. That of a directory ends with a slash
     * @param acknowledged what had been acknowledged at that moment
     */
    record Image(String moment, SortedMap<String, ByteString> files, List<String> acknowledged) {
        void writeTo(Path directory) throws IOException {
            for (Map.Entry<String, ByteString> file : files.entrySet()) {
                if (file.getKey().endsWith("/")) {
                    Files.createDirectories(directory.resolve(file.getKey()));
                } else {
                    Files.write(
                            directory.resolve(file.getKey()), file.getValue().toByteArray());
                }
            }
        }
    }

    DiskImages(Path root) {
        this.root = root;
    }

    /** Forgets the writes so far. */
    synchronized void restart() {
        images.clear();
        take();
    }

    synchronized void acknowledge(String what) {
        acknowledged.add(what);
    }

    /** Reads until two copies agree, because other threads write meanwhile. */
    synchronized void take() {
        Optional<SortedMap<String, ByteString>> files = read();
        for (var again = read(); files.isEmpty() || !files.equals(again); again = read()) {
            files = again;
        }
        if (images.isEmpty() || !images.getLast().files().equals(files.get())) {
            images.add(new Image("", files.get(), List.copyOf(acknowledged)));
        }
    }

    private Optional<SortedMap<String, ByteString>> read() {
        try {
            SortedMap<String, ByteString> files = new TreeMap<>();
            read(root.toFile(), "", files);
            return Optional.of(files);
        } catch (IOException renamedMeanwhile) {
            return Optional.empty();
        }
    }

    private static void read(File directory, String prefix, SortedMap<String, ByteString> files) throws IOException {
        for (File file : Optional.ofNullable(directory.listFiles()).orElseThrow(IOException::new)) {
            if (file.isDirectory()) {
                files.put(prefix + file.getName() + "/", EMPTY);
                read(file, prefix + file.getName() + "/", files);
            } else if (!file.getName().equals("in_use.lock")) {
                // Closing the lock file would release Ratis' lock.
                files.put(prefix + file.getName(), ByteString.copyFrom(Files.readAllBytes(file.toPath())));
            }
        }
    }

    /** For each write since {@link #restart}, an image from within it and one from after it. */
    synchronized List<Image> powerCuts(RandomGenerator random) {
        take();
        List<Image> cuts = new ArrayList<>();
        for (int i = 1; i < images.size(); i++) {
            Image after = images.get(i);
            SortedMap<String, ByteString> disk = new TreeMap<>(images.get(i - 1).files());
            after.files().forEach((name, content) -> {
                // A segment is closed by renaming it.
                ByteString renamed = name.matches(".*/log_\\d+-\\d+")
                        ? disk.remove(name.replaceFirst("log_(\\d+)-\\d+$", "log_inprogress_$1"))
                        : null;
                if (renamed == null && !name.endsWith("/") && !content.equals(disk.get(name))) {
                    cuts.add(new Image(
                            "while writing " + name, torn(disk, name, content, random), after.acknowledged()));
                }
                disk.put(name, content);
            });
            List<String> next = i + 1 < images.size() ? images.get(i + 1).acknowledged() : List.copyOf(acknowledged);
            cuts.add(new Image("after write " + i, after.files(), next));
        }
        return cuts;
    }

    /** Segments are appended to, in space that is already filled with zeros. Other files are replaced as a whole. */
    private static SortedMap<String, ByteString> torn(
            SortedMap<String, ByteString> disk, String name, ByteString content, RandomGenerator random) {
        byte[] whole = content.toByteArray();
        SortedMap<String, ByteString> torn = new TreeMap<>(disk);
        if (name.contains("/log_")) {
            int synced = withoutZeros(disk.getOrDefault(name, EMPTY).toByteArray());
            int end = random.nextInt(synced, Math.max(synced + 1, withoutZeros(whole)));
            torn.put(name, ByteString.copyFrom(Arrays.copyOf(Arrays.copyOf(whole, end), whole.length)));
        } else {
            String temporary = name.endsWith(".tmp")
                    ? name
                    : WholeFile.temporary(Path.of(name)).toString();
            torn.put(temporary, ByteString.copyFrom(Arrays.copyOf(whole, random.nextInt(whole.length + 1))));
        }
        return torn;
    }

    /** The length without trailing zeros. */
    private static int withoutZeros(byte[] bytes) {
        int length = bytes.length;
        while (length > 0 && bytes[length - 1] == 0) {
            length--;
        }
        return length;
    }
}
