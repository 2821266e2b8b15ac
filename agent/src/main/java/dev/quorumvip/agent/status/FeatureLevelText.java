package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.definition.VipDefinition.LaterField;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.LaggingMember;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Messages about the feature level. Each says what the user can do. */
public final class FeatureLevelText {
    private FeatureLevelText() {}

    /** @param cluster null if the leader runs 0.1.0, which has no feature levels */
    public static String refusal(LaterField field, @Nullable FeatureLevelStatus cluster) {
        String needs = "'" + field.name() + "' needs feature level " + field.level() + ", but the cluster is at level "
                + (cluster == null ? 1 : cluster.level()) + ". ";
        // An older leader reports only on the levels that it knows.
        if (cluster == null || cluster.newest() < field.level().value()) {
            return needs + "The leader runs an older release. Upgrade the leader";
        }
        if (cluster.keptDownBy().isEmpty()) {
            return needs + "All members support the new level, so the level rises " + when(cluster)
                    + ". Try again then";
        }
        return needs
                + cluster.keptDownBy().stream().map(FeatureLevelText::hindrance).collect(Collectors.joining(". "));
    }

    private static String hindrance(LaggingMember member) {
        return "The level cannot rise while member " + member.name()
                + (member.reason().equals("SILENT")
                        ? " does not answer. Start its agent, or remove the member"
                        : " runs an older release. Upgrade that member");
    }

    private static String when(FeatureLevelStatus cluster) {
        Long millis = cluster.risesInMillis();
        return millis == null ? "soon" : "in " + (millis / 1000 + 1) + " s";
    }
}
