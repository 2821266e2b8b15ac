package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.model.definition.ObjectFields;
import dev.quorumvip.agent.serving.unit.UnitGroup;
import dev.quorumvip.api.ProblemReason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;

/** Reads the section {@code services} of the configuration file: the systemd units of each VIP. */
public final class UnitSettings {
    public static final String KEY = "services";
    public static final String UNITS = "units";

    private static final String STOP_TIME = "stop-time";
    static final List<String> FIELDS = List.of(UNITS, STOP_TIME);

    private static final int MOST_UNITS = 32;

    /** systemd.unit(5), without templates. The length leaves room for the directory of drop-ins. */
    private static final Pattern NAME = Pattern.compile("\\w[\\w:.\\\\-]{0,119}(@[\\w:.@\\\\-]{1,119})?\\.[a-z]+");

    private static final Pattern RUNNABLE = Pattern.compile(".*\\.(service|socket|mount|timer|path)");
    private static final Pattern OTHER_TYPE = Pattern.compile(".*\\.(target|slice|scope|device|swap|automount)");

    private final Set<String> listed = new HashSet<>();

    UnitSettings() {}

    /**
     * The units in a file, by the name of their VIP.
     *
     * @throws IOException if the file cannot be read or has an error
     */
    public static SortedMap<String, UnitGroup> of(Path file) throws IOException {
        List<ConfigProblem> problems = new ArrayList<>();
        YamlSettings yaml = new YamlSettings(file, new EnumMap<>(ConfigKey.class), problems);
        yaml.read();
        if (!problems.isEmpty()) {
            throw new IOException(problems.getFirst().toString());
        }
        return yaml.units();
    }

    /** The unit's full name, as systemctl completes it; empty if it cannot be listed. */
    public static Optional<String> unitName(String given) {
        String name = RUNNABLE.matcher(given).matches() ? given : given + ".service";
        return Optional.of(name)
                .filter(any -> NAME.matcher(name).matches()
                        && !OTHER_TYPE.matcher(given).matches()
                        && !name.matches("quorumvip(-units|-fence|-elect)?[.@].*"));
    }

    /** The reason for refusing {@code units} or {@code stop-time} in another place of the file. */
    static String misplaced(String vip) {
        return "belongs in the section 'services', as in 'services: {" + vip + ": {units: [nginx.service]}}'";
    }

    UnitGroup read(ObjectFields fields) {
        if (!fields.has(UNITS) || fields.isEmptyList(UNITS)) {
            fields.problem(UNITS, ProblemReason.MISSING_FIELD, "is missing: list the units, such as [dnsmasq.service]");
        }
        List<String> units = new ArrayList<>();
        fields.texts(UNITS, MOST_UNITS).forEach((index, given) -> {
            String field = UNITS + "[" + index + "]";
            Optional<String> name = unitName(given);
            if (name.isEmpty()) {
                fields.problem(
                        field,
                        ProblemReason.INVALID_NAME,
                        ObjectFields.shown(given) + " must be the name of a service, socket, mount, timer or path unit,"
                                + " such as dnsmasq.service, and none of quorum-vip's own");
            } else if (!listed.add(name.get())) {
                fields.problem(
                        field,
                        ProblemReason.INVALID_NAME,
                        name.get() + " is listed twice: a unit follows one virtual IP");
            }
            name.ifPresent(units::add);
        });
        return new UnitGroup(
                units,
                fields.duration(STOP_TIME, UnitGroup.SHORTEST_STOP_TIME, UnitGroup.LONGEST_STOP_TIME)
                        .orElse(UnitGroup.DEFAULT_STOP_TIME));
    }
}
