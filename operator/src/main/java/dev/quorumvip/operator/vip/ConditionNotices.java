package dev.quorumvip.operator.vip;

import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPStatus;
import dev.quorumvip.operator.events.Notice;
import dev.quorumvip.operator.runtime.Cause;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Creates Events for conditions that got worse. Events about moves of a VIP come from the agents ({@code
 * operator.events}).
 */
final class ConditionNotices {
    private static final List<String> TYPES =
            List.of(ConditionType.ACCEPTED, ConditionType.QUORUM_AVAILABLE, ConditionType.READY);

    /** Reasons that need no Event, because they soon pass by themselves. */
    private static final Set<String> TEMPORARY = Set.of("Pending", "Binding", "Moving", "Unassigned", "NotAccepted");

    /**
     * Several conditions can have the same reason. Only the one named here then gets an Event. A conflict gets none,
     * because the agents report it.
     */
    private static final Map<String, String> REPORTED_BY =
            Map.of("QuorumLost", ConditionType.QUORUM_AVAILABLE, "AddressConflict", "");

    /** Kubernetes forgets Events after an hour. */
    private static final Duration REPEAT = Duration.ofMinutes(30);

    private ConditionNotices() {}

    /** The Events for a new status, compared with the VirtualIP's current one. */
    static List<Notice> of(VirtualIP vip, VirtualIPStatus now, Instant at) {
        return TYPES.stream()
                .flatMap(type -> Conditions.find(now.conditions(), type)
                        .filter(condition -> isNews(vip, type, condition) && isWorthAnEvent(type, condition))
                        .map(condition -> notice(vip, type, condition, at))
                        .stream())
                .toList();
    }

    /** The Events for the causes that keep a VirtualIP from being served. Within half an hour, each reason gets one. */
    static List<Notice> ofCauses(VirtualIP vip, List<Cause> causes, Instant at) {
        String key = "cause/" + at.getEpochSecond() / REPEAT.toSeconds();
        return causes.stream()
                .filter(Cause::warning)
                .map(cause -> new Notice(
                        vip.getMetadata().getName(), key, true, cause.reason(), "Reconcile", cause.message(), at))
                .toList();
    }

    private static boolean isNews(VirtualIP vip, String type, Condition condition) {
        Optional<Condition> before = Statuses.condition(vip.getStatus(), type);
        return before.filter(was -> condition.getReason().equals(was.getReason()))
                .isEmpty();
    }

    private static boolean isWorthAnEvent(String type, Condition condition) {
        boolean unknown = Conditions.UNKNOWN.equals(condition.getStatus());
        return !Conditions.TRUE.equals(condition.getStatus())
                && !TEMPORARY.contains(condition.getReason())
                && REPORTED_BY.getOrDefault(condition.getReason(), type).equals(type)
                && !(type.equals(ConditionType.READY) && unknown);
    }

    /**
     * The key of an Event, which depends on the old condition. If the new status cannot be written, the next attempt
     * gets the same key, and so no second Event.
     */
    private static String key(VirtualIP vip, String type) {
        String before = Statuses.condition(vip.getStatus(), type)
                .map(was -> was.getReason() + " since " + was.getLastTransitionTime())
                .orElse("new");
        return type + "/" + vip.getMetadata().getGeneration() + "/" + before;
    }

    private static Notice notice(VirtualIP vip, String type, Condition condition, Instant at) {
        String message =
                condition.getMessage().isEmpty() ? type + " is " + condition.getStatus() : condition.getMessage();
        return new Notice(
                vip.getMetadata().getName(), key(vip, type), true, condition.getReason(), "Reconcile", message, at);
    }
}
