package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.definition.VipDefinition.LaterField;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.LaggingMember;
import java.time.Duration;
import java.util.Optional;

/** Messages about the feature level. Each says what the user can do. */
public final class FeatureLevelText {
    private static final String FINISH = "'quorumvip finish-upgrade'";

    private FeatureLevelText() {}

    public static String refusal(LaterField field, FeatureLevelStatus cluster) {
        String needs = "'" + field.name() + "' needs feature level " + field.level() + ", but the cluster is at level "
                + cluster.level() + ". ";
        return needs
                + obstacle(field.level(), cluster)
                        .map(why -> why + ". Then run " + FINISH)
                        .orElseGet(() -> "The level rises " + when(cluster)
                                + ". To raise it now, which makes a downgrade impossible, run " + FINISH);
    }

    /** Why the cluster cannot rise to this level; empty if only the downgrade window holds it back. */
    public static Optional<String> obstacle(FeatureLevel level, FeatureLevelStatus cluster) {
        // An older leader reports only on the levels that it knows.
        if (cluster.newest() < level.value()) {
            return Optional.of("The leader runs an older release. Upgrade all members");
        }
        return cluster.keptDownBy().stream()
                .map(FeatureLevelText::hindrance)
                .reduce((one, other) -> one + ". " + other);
    }

    private static String hindrance(LaggingMember member) {
        return "The level cannot rise while member " + member.name()
                + (member.reason().equals("SILENT")
                        ? " does not answer. Start its agent, or remove the member"
                        : " runs an older release. Upgrade that member");
    }

    /** When the downgrade window ends, such as "in 23 h 59 min". */
    public static String when(FeatureLevelStatus cluster) {
        Long millis = cluster.risesInMillis();
        if (millis == null) {
            return "soon";
        }
        Duration left = Duration.ofMillis(millis);
        return left.toMinutes() == 0
                ? "in " + (left.toSeconds() + 1) + " s"
                : "in " + (left.toHours() == 0 ? "" : left.toHours() + " h ") + left.toMinutesPart() + " min";
    }
}
