package dev.quorumvip.agent.storage;

import dev.quorumvip.files.StaticPodState;
import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps the records of the node that used a data directory before, in a separate directory, so that users can look at
 * them. Those of bound addresses, recoveries, rollbacks, secrets and hooks stay in place, because the next node needs them. So do the
 * VIP definitions that were saved for users.
 */
final class FormerNode {
    static final String VIPS_PREFIX = "former-vips-";

    static final String DIRECTORY = "former";

    /** A control plane's static Pod records there which Kubernetes cluster the directory belongs to. */
    private static final String KUBERNETES = "kubernetes";

    /** The static Pod moves the data of another Kubernetes cluster there. */
    static final String OTHER_CLUSTER_PREFIX = "other-cluster-";

    private static final Set<String> STAYS = Set.of(
            DIRECTORY,
            KUBERNETES,
            StaticPodState.DIRECTORY,
            DirectoryLock.FILE_NAME,
            DiskReserve.FILE_NAME,
            RecordSet.SUCCESSION,
            RecordSet.BOUND,
            RecordSet.RECOVERY,
            RecordSet.ROLLBACK,
            RecordSet.SECRETS,
            RecordSet.HOOKS);

    private FormerNode() {}

    /** Deletes the records of an even earlier node. */
    static void forget(Path directory) {
        Path former = directory.resolve(DIRECTORY);
        try {
            if (Files.exists(former)) {
                WholeFile.deleteTree(former);
                WholeFile.sync(directory);
            }
        } catch (IOException e) {
            throw StorageException.of(former, e);
        }
    }

    /**
     * Moves all records of a node into that directory. Records that are already there are kept: they are from before a
     * crash, and the present ones belong to a successor that never ran.
     */
    static void setAside(Path directory) {
        Path former = directory.resolve(DIRECTORY);
        try {
            Files.createDirectories(former);
            for (Path file : list(directory)) {
                Path target = former.resolve(file.getFileName());
                String name = file.getFileName().toString();
                if (STAYS.contains(name) || name.startsWith(VIPS_PREFIX) || name.startsWith(OTHER_CLUSTER_PREFIX)) {
                    continue;
                }
                if (Files.exists(target)) {
                    WholeFile.deleteTree(file);
                } else {
                    Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
                }
            }
            WholeFile.sync(former);
            WholeFile.sync(directory);
        } catch (IOException e) {
            throw StorageException.of(former, e);
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
