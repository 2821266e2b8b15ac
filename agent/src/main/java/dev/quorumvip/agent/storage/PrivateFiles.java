package dev.quorumvip.agent.storage;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes what may hold a credential to other users. A data directory that the agent did not create is often readable by all, and
 * stays so, because it may have other uses.
 */
final class PrivateFiles {
    private static final Logger LOG = LoggerFactory.getLogger(PrivateFiles.class);

    private static final String MODE = "unix:mode";
    private static final int GROUP_AND_OTHERS = 0077;
    private static final int OTHERS_WRITE = 0002;
    private static final int STICKY = 01000;

    private static final String CREDENTIALS = "{" + DataDirectory.RAFT_DIRECTORY + "," + RecordSet.SECRETS + ","
            + RecordSet.DEFINITIONS + "," + FormerNode.VIPS_PREFIX + "*}";
    private static final String ARCHIVES = "{" + FormerNode.DIRECTORY + "," + FormerNode.OTHER_CLUSTER_PREFIX + "*}";

    private PrivateFiles() {}

    /** Only warns of a failure, because the agent may not own the files. */
    static void restrict(Path directory) {
        try {
            restrictIn(directory);
            // Whoever can write to the directory can replace the secret.
            if ((mode(directory) & STICKY) == 0) {
                remove(directory, OTHERS_WRITE);
            }
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot protect the data directory from other users: run 'chmod o-rwx {}'", directory);
        }
    }

    private static void restrictIn(Path directory) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, CREDENTIALS);
                DirectoryStream<Path> archives = Files.newDirectoryStream(directory, ARCHIVES)) {
            for (Path file : files) {
                remove(file, GROUP_AND_OTHERS);
            }
            for (Path archive : archives) {
                if (Files.isDirectory(archive)) {
                    restrictIn(archive);
                }
            }
        }
    }

    private static void remove(Path file, int bits) throws IOException {
        int mode = mode(file);
        if ((mode & bits) != 0) {
            Files.setAttribute(file, MODE, mode & ~bits);
        }
    }

    private static int mode(Path file) throws IOException {
        return (int) Files.getAttribute(file, MODE) & 07777;
    }
}
