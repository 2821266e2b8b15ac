package dev.quorumvip.agent.placement.eligibility;

import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.definition.VipDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** What a definition requires of a node's configuration. A reload and {@code apply} are checked with it from either side. */
public final class Requirements {
    /** A requirement that a node does not meet. */
    public sealed interface Unmet {
        /** {@code nodes} or {@code nodeSelector} excludes the node. */
        record NotSelected() implements Unmet {}

        /** The node does not run this check, which then fails. */
        record CheckRefused(String check, String why) implements Unmet {}
    }

    private Requirements() {}

    public static List<Unmet> unmet(VipDefinition vip, SortedMap<String, String> labels, CheckPolicy policy) {
        List<Unmet> unmet = new ArrayList<>();
        if (!vip.selects(policy.node(), labels)) {
            unmet.add(new Unmet.NotSelected());
        }
        for (HealthCheck check : vip.healthChecks()) {
            if (policy.appliesTo(check)) {
                policy.refusal(check).ifPresent(why -> unmet.add(new Unmet.CheckRefused(check.name(), why)));
            }
        }
        return unmet;
    }
}
