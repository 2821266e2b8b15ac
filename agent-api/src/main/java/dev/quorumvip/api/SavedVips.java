package dev.quorumvip.api;

import java.util.List;

/**
 * The definitions that a node had in the cluster that it leaves.
 *
 * @param file where they are saved on the node's machine, for {@code quorumvip apply -f}
 * @param vips their names
 */
public record SavedVips(String file, List<String> vips) {
    public SavedVips {
        vips = List.copyOf(vips);
    }
}
