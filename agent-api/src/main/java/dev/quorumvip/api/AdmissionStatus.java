package dev.quorumvip.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node that asks to join a cluster has heard so far.
 *
 * @param lastAnswer Why a member has not admitted the node. Null if no member has answered.
 * @param otherSecret The IP addresses of agents that have another cluster secret.
 */
public record AdmissionStatus(@Nullable String lastAnswer, List<String> otherSecret) {
    public AdmissionStatus {
        otherSecret = List.copyOf(otherSecret);
    }
}
