package dev.quorumvip.agent.linux;

import com.sun.jna.Platform;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * JNA's own native library, which the build puts beside JNA's jar. Without that file, JNA unpacks it into a temporary
 * directory at each start. That fails if the directory is full, read-only or mounted with {@code noexec}.
 */
public final class JnaLibrary {
    private static final String DIRECTORY = "jna.boot.library.path";

    private JnaLibrary() {}

    /** Tells JNA where the file is, unless the user has. Call it before anything uses JNA. */
    public static void locate() {
        if (System.getProperty(DIRECTORY) != null) {
            return;
        }
        String name = "jnidispatch-" + Platform.ARCH;
        directoryWith(System.mapLibraryName(name)).ifPresent(directory -> {
            System.setProperty(DIRECTORY, directory.toString());
            System.setProperty("jna.boot.library.name", name);
            // Otherwise JNA still looks for its old files in the temporary directory, and warns if that is read-only.
            System.setProperty("jna.nounpack", "true");
        });
    }

    /**
     * Searches beside the class path's jars, and in {@code ../lib} for the image, whose only entry is {@code bin/quorumvip}.
     * A class's code source is of no use: from an ahead-of-time cache it is the path at build time, or null.
     */
    private static Optional<Path> directoryWith(String file) {
        return Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath())
                .map(entry -> entry.resolveSibling(entry.endsWith("bin/quorumvip") ? "../lib" : "."))
                .filter(directory -> Files.isReadable(directory.resolve(file)))
                .findFirst();
    }
}
