package dev.quorumvip.agent.net.control;

import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.model.state.StateSize;
import dev.quorumvip.agent.net.rest.ClusterUnavailableException;
import dev.quorumvip.agent.net.rest.ConflictException;
import dev.quorumvip.api.ProblemReason;
import java.util.Locale;

/** Words the log's refusals that a request has no text of its own for. It names the cause, and guesses none. */
final class OtherRefusals {
    private OtherRefusals() {}

    static String text(RefusalCause cause) {
        return switch (cause) {
            case NOT_FOUNDED -> "the cluster has not been created yet";
            case STATE_FULL ->
                "the cluster's definitions would exceed their limit of " + (StateSize.limit() >> 20)
                        + " MiB. Delete or shorten some, or give all agents a larger heap";
            case LEVEL_TOO_LOW ->
                "the change needs a higher feature level than the cluster has. Upgrade all members, then run 'quorumvip finish-upgrade'";
            default ->
                "the cluster refused the change ("
                        + cause.name().toLowerCase(Locale.ROOT).replace('_', ' ') + "). Nothing was changed";
        };
    }

    /** @throws ClusterUnavailableException if there is no cluster yet */
    static ConflictException conflict(String field, RefusalCause cause) throws ClusterUnavailableException {
        if (cause == RefusalCause.NOT_FOUNDED) {
            throw new ClusterUnavailableException(text(cause));
        }
        return new ConflictException(
                field,
                switch (cause) {
                    case LEVEL_TOO_LOW -> ProblemReason.FEATURE_LEVEL;
                    case STATE_FULL -> ProblemReason.STATE_FULL;
                    default -> ProblemReason.CONFLICT;
                },
                text(cause));
    }
}
