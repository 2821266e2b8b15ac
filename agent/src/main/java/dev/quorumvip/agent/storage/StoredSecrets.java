package dev.quorumvip.agent.storage;

import java.util.List;

/**
 * The cluster secrets that this machine accepts. Earlier releases ignore the file.
 *
 * @param accepted in Base64: the agent's own, and during a rotation the former ones, newest first. An empty text stands for a
 *     cluster that had no secret
 */
public record StoredSecrets(List<String> accepted) {
    public StoredSecrets {
        accepted = List.copyOf(accepted);
    }

    /** The number only. */
    @Override
    public String toString() {
        return "StoredSecrets[" + accepted.size() + "]";
    }
}
