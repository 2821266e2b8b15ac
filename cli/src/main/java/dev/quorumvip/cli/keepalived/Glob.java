package dev.quorumvip.cli.keepalived;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the files of an {@code include}, as glob(3) does: any part of the path may have wildcards. */
final class Glob {
    private static final int MOST_MATCHES = 10_000;

    private Glob() {}

    /**
     * The regular files that match, sorted.
     *
     * @param from a relative pattern begins in this file's directory
     * @param place where the pattern stands, for messages
     */
    static List<Path> files(Path from, String pattern, String place) throws IOException {
        List<Path> paths = List.of(pattern.startsWith("/") ? Path.of("/") : from.resolveSibling(""));
        try {
            for (String part : pattern.split("/", -1)) {
                List<Path> next = new ArrayList<>();
                for (Path directory : paths) {
                    addMatches(directory, part, next);
                    if (next.size() > MOST_MATCHES) {
                        throw new IOException(place + ": " + pattern + " matches more than " + MOST_MATCHES + " files");
                    }
                }
                paths = next;
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(place + ": '" + pattern + "' is not a file name or a pattern for file names", e);
        } catch (AccessDeniedException e) {
            throw new IOException(place + ": " + e.getFile() + " cannot be read: permission denied", e);
        }
        return paths.stream().filter(Files::isRegularFile).sorted().toList();
    }

    private static void addMatches(Path directory, String part, List<Path> matches) throws IOException {
        if (part.chars().noneMatch(c -> "*?[{".indexOf(c) >= 0)) {
            matches.add(directory.resolve(part));
        } else if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, part)) {
                for (Path path : found) {
                    if (part.startsWith(".")
                            || !String.valueOf(path.getFileName()).startsWith(".")) {
                        matches.add(path);
                    }
                }
            }
        }
    }
}
