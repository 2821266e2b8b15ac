package dev.quorumvip.cli.doctor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The kernel's files under /proc and /sys.
 *
 * @param root {@code /}, or a directory of a test that looks like it
 */
record HostFiles(Path root) {

    /** The content without white space at the ends; empty if there is no such file or it cannot be read. */
    Optional<String> read(String path) {
        try {
            return Optional.of(Files.readString(resolve(path)).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The lines; none if there is no such file or it cannot be read. */
    List<String> lines(String path) {
        return read(path).stream().flatMap(String::lines).toList();
    }

    /** Whether a line contains the text; false if the file cannot be read. */
    boolean mentions(String path, String text) {
        try {
            return !requiredLines(path, line -> line.contains(text)).isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    /** The wanted lines of a file of any size, for a check that would take none for a good result. */
    List<String> requiredLines(String path, Predicate<String> wanted) throws IOException {
        try (Stream<String> lines = Files.lines(resolve(path))) {
            return lines.filter(wanted).toList();
        } catch (IOException | UncheckedIOException e) {
            throw new IOException(path + " cannot be read", e);
        }
    }

    /** The number in a file that holds one; empty if there is none. */
    Optional<Integer> number(String path) {
        return read(path).filter(text -> text.matches("-?[0-9]{1,9}")).map(Integer::valueOf);
    }

    boolean exists(String path) {
        return Files.exists(resolve(path));
    }

    private Path resolve(String path) {
        return root.resolve(path.substring(1));
    }
}
