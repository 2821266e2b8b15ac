package dev.quorumvip.cli.manifest;

import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A file to be put somewhere.
 *
 * @param path where it belongs, absolute; or its name alone, if a person is to put it somewhere
 * @param about what it is, in one line
 * @param text its content, with a line end
 */
public record ManifestFile(String path, String about, String text) {
    /**
     * Writes files below a directory, or prints them if there is none.
     *
     * @param separator what stands between files that are printed
     * @throws IOException if a file exists with different content, before anything is written, or if one cannot be written
     */
    public static void put(List<ManifestFile> files, @Nullable Path directory, String separator, PrintWriter out)
            throws IOException {
        if (directory == null) {
            out.print(files.stream().map(ManifestFile::commented).collect(Collectors.joining(separator)));
        } else {
            writeAll(files, directory, out);
        }
        out.flush();
    }

    /** The content, after a comment that says where it belongs. */
    private String commented() {
        return "# " + path + ": " + about + "\n" + text;
    }

    /** In this order, each at once: a kubelet starts what it sees. */
    private static void writeAll(List<ManifestFile> files, Path directory, PrintWriter out) throws IOException {
        List<String> others = new ArrayList<>();
        for (ManifestFile file : files) {
            Path target = file.below(directory);
            if (Files.exists(target) && !hasContent(target, file.commented().getBytes(StandardCharsets.UTF_8))) {
                others.add(target + " exists with different content");
            }
        }
        if (!others.isEmpty()) {
            throw new IOException(
                    "no file was written: " + String.join(", ", others) + ". Remove the existing files first");
        }
        for (ManifestFile file : files) {
            Path target = file.below(directory);
            Files.createDirectories(target.toAbsolutePath().getParent());
            WholeFile.write(target, file.commented());
            out.println("written: " + target);
        }
    }

    private Path below(Path directory) {
        return directory.resolve(path.replaceFirst("^/", ""));
    }

    private static boolean hasContent(Path file, byte[] content) throws IOException {
        return Files.size(file) == content.length && Arrays.equals(Files.readAllBytes(file), content);
    }
}
