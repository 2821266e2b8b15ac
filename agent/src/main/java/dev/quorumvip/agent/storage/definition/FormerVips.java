package dev.quorumvip.agent.storage.definition;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.api.SavedVips;
import dev.quorumvip.api.VipSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Saves the VIP definitions of a node before it is abandoned, because they may exist on no other machine. */
public final class FormerVips {
    private static final String HEADER = """
            # The virtual IPs of cluster %s, as node %s last knew them.
            # To compare them with a cluster: quorumvip apply --dry-run --prune -f FILE
            # To restore them: quorumvip apply -f FILE
            """;

    private FormerVips() {}

    /**
     * Writes the definitions into the data directory as a file for {@code quorumvip apply}. The caller must hold the directory's
     * lock.
     *
     * @return empty if there are no VIPs
     */
    public static Optional<SavedVips> save(Path directory, NodeId node, SavedDefinitions definitions) {
        Optional<SavedVips> saved = describe(directory, node, definitions);
        if (saved.isPresent()) {
            SortedMap<String, VipSpec> specs = new TreeMap<>();
            definitions.vips().forEach(vip -> specs.put(vip.name(), vip.parsed()));
            DataDirectory.saveFormerVips(
                    Path.of(saved.get().file()),
                    HEADER.formatted(definitions.clusterId(), node) + DefinitionFiles.text(specs));
        }
        return saved;
    }

    /** What {@link #save} returns for a node with these definitions. */
    public static Optional<SavedVips> describe(Path directory, NodeId node, SavedDefinitions definitions) {
        List<String> names =
                definitions.vips().stream().map(SavedDefinitions.Vip::name).toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new SavedVips(DataDirectory.formerVips(directory, node).toString(), names));
    }
}
