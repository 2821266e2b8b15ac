package dev.quorumvip.api;

import java.util.List;

/**
 * The definitions that a node gives up when it rejoins. Absent if it has none or has rejoined before.
 *
 * @param file Where they are saved on the node's machine, for `quorumvip apply -f`.
 * @param vips Their names.
 */
public record SavedVips(String file, List<String> vips) {
    public SavedVips {
        vips = List.copyOf(vips);
    }
}
