package dev.quorumvip.agent.linux;

import com.sun.jna.Platform;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * JNA's own native library, which the build puts beside JNA's jar. Without that file, JNA unpacks it into a temporary
 * directory at each start. That fails if the directory is full, read-only or mounted with {@code noexec}.
 */
public final class JnaLibrary {
    private static final String DIRECTORY = "jna.boot.library.path";

    private JnaLibrary() {}

    /** Tells JNA where the file is, unless the user has. Call it before anything uses JNA. */
    public static void locate() {
        URL jar = Platform.class.getProtectionDomain().getCodeSource().getLocation();
        String name = "jnidispatch-" + Platform.ARCH;
        Path file = Path.of(URI.create(jar.toString())).resolveSibling(System.mapLibraryName(name));
        if (System.getProperty(DIRECTORY) == null && Files.isReadable(file)) {
            System.setProperty(DIRECTORY, String.valueOf(file.getParent()));
            System.setProperty("jna.boot.library.name", name);
            // Otherwise JNA still looks for its old files in the temporary directory, and warns if that is read-only.
            System.setProperty("jna.nounpack", "true");
        }
    }
}
