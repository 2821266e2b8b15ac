package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.model.definition.FieldProblem;
import dev.quorumvip.agent.model.definition.ObjectFields;
import dev.quorumvip.agent.serving.provider.Provider;
import dev.quorumvip.api.ProblemReason;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** Reads the key {@code provider} of the agent's file. */
final class ProviderSetting {
    static final String KEY = "provider";

    private static final String COMMAND = "command";
    private static final String TIMEOUT = "timeout";
    private static final String CHECK_INTERVAL = "check-interval";
    private static final String GIVE_UP_AFTER = "give-up-after";
    static final List<String> FIELDS = List.of(COMMAND, TIMEOUT, CHECK_INTERVAL, GIVE_UP_AFTER);

    /** Of all three times. As an interval it is 120 checks an hour for each VIP; Hetzner Cloud allows 3,600 requests. */
    private static final Duration DEFAULT = Duration.ofSeconds(30);

    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private ProviderSetting() {}

    /** Empty if a field is wrong, which is then added to {@code wrong}. */
    static Optional<Provider> read(YamlValue.Mapping value, List<FieldProblem> wrong) {
        ObjectFields fields = ObjectFields.of(value.json(), "", new LinkedHashSet<>(FIELDS), wrong);
        if (!fields.has(COMMAND)) {
            fields.problem(
                    COMMAND, ProblemReason.MISSING_FIELD, "is missing: name the program, such as [/path/of/program]");
        }
        Provider provider = new Provider(
                fields.program(COMMAND),
                fields.duration(TIMEOUT, SHORTEST, LONGEST).orElse(DEFAULT),
                fields.duration(CHECK_INTERVAL, SHORTEST, LONGEST).orElse(DEFAULT),
                fields.duration(GIVE_UP_AFTER, SHORTEST, LONGEST).orElse(DEFAULT));
        return wrong.isEmpty() ? Optional.of(provider) : Optional.empty();
    }
}
