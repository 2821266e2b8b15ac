package dev.quorumvip.operator.vip;

import static dev.quorumvip.crd.ConditionType.ACCEPTED;
import static dev.quorumvip.crd.ConditionType.ADDRESS_CONFLICT;
import static dev.quorumvip.crd.ConditionType.FAULT_TOLERANT;
import static dev.quorumvip.crd.ConditionType.HEALTHY;
import static dev.quorumvip.crd.ConditionType.HOLDER_HEALTHY;
import static dev.quorumvip.crd.ConditionType.PROGRAMMED;
import static dev.quorumvip.crd.ConditionType.QUORUM_AVAILABLE;
import static dev.quorumvip.crd.ConditionType.READY;

import dev.quorumvip.crd.VirtualIP;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Creates conditions as Kubernetes defines them: their time is that of the last change of their status. */
public final class Conditions {
    public static final String TRUE = "True";
    public static final String FALSE = "False";
    static final String UNKNOWN = "Unknown";

    /** All types that a VirtualIP has, in the order of its status. */
    static final List<String> TYPES = List.of(
            ACCEPTED, PROGRAMMED, READY, QUORUM_AVAILABLE, HOLDER_HEALTHY, ADDRESS_CONFLICT, FAULT_TOLERANT, HEALTHY);

    /**
     * The content of a condition.
     *
     * @param status True, False or Unknown
     * @param reason one word in CamelCase
     * @param message a text for users; may be empty
     */
    public record Word(String status, String reason, String message) {
        public static Word yes(String reason, String message) {
            return new Word(TRUE, reason, message);
        }

        public static Word no(String reason, String message) {
            return new Word(FALSE, reason, message);
        }

        public static Word unknown(String reason, String message) {
            return new Word(UNKNOWN, reason, message);
        }
    }

    private Conditions() {}

    /**
     * The conditions of an object.
     *
     * @param types in their order
     * @param words the content of each type
     * @param before the earlier conditions, whose times are kept where the status is the same
     */
    public static List<Condition> of(
            List<String> types, Map<String, Word> words, List<Condition> before, long generation, Instant now) {
        Map<String, Condition> known =
                before.stream().collect(Collectors.toMap(Condition::getType, Function.identity(), (a, b) -> a));
        List<Condition> conditions = new ArrayList<>();
        for (String type : types) {
            Word word = words.getOrDefault(type, Word.unknown("Pending", ""));
            String since = Optional.ofNullable(known.get(type))
                    // The CRD's default condition has no generation, and no real time.
                    .filter(condition -> condition.getObservedGeneration() != null)
                    .filter(condition -> word.status().equals(condition.getStatus()))
                    .map(Condition::getLastTransitionTime)
                    .orElse(now.truncatedTo(ChronoUnit.SECONDS).toString());
            conditions.add(new ConditionBuilder()
                    .withType(type)
                    .withStatus(word.status())
                    .withReason(word.reason())
                    .withMessage(word.message())
                    .withObservedGeneration(generation)
                    .withLastTransitionTime(since)
                    .build());
        }
        return conditions;
    }

    /** The condition of that type, if it is about the current generation of the spec. */
    public static Optional<Condition> current(VirtualIP vip, String type) {
        return Statuses.condition(vip.getStatus(), type)
                .filter(condition -> Objects.equals(
                        condition.getObservedGeneration(), vip.getMetadata().getGeneration()));
    }

    static Optional<Condition> find(List<Condition> conditions, String type) {
        return conditions.stream().filter(c -> type.equals(c.getType())).findFirst();
    }
}
