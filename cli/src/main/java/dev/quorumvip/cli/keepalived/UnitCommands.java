package dev.quorumvip.cli.keepalived;

import dev.quorumvip.agent.app.config.UnitSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes {@code notify} lines that do nothing but start or stop systemd units, directly or in a local shell script. */
final class UnitCommands {
    private static final String NAME = "\\w[\\w:.@-]*";

    private static final List<Pattern> FORMS = Stream.of(
                    "(?:/\\S*/)?systemctl(?: --no-block| --quiet| -q)* (?<verb>\\w+) (?<units>NAME(?: NAME)*)",
                    "(?:(?:/\\S*/)?service |/etc/init\\.d/)(?<units>NAME) (?<verb>\\w+)")
            .map(form -> Pattern.compile("(?:exec )?(?:(?:/\\S*/)?sudo )?" + form.replace("NAME", NAME)))
            .toList();

    private static final Pattern WITHOUT_EFFECT = Pattern.compile("|set -[eu]+|exit 0");

    private UnitCommands() {}

    /**
     * The units that {@code notify_master} starts. A restart counts only if another hook stops them, because they otherwise run on
     * the backups too.
     */
    static List<String> started(Map<String, Directive> hooks) {
        Directive master = hooks.get("master");
        if (master == null) {
            return List.of();
        }
        List<String> units = units(master, Set.of("start", "restart"));
        return units.equals(units(master, Set.of("start")))
                        || hooks.values().stream().anyMatch(line -> onlyStops(line, units))
                ? units
                : List.of();
    }

    /** Whether the line does nothing but stop some of these units. */
    static boolean onlyStops(Directive line, List<String> units) {
        List<String> stopped = units(line, Set.of("stop"));
        return !line.keyword().equals("notify") && !stopped.isEmpty() && units.containsAll(stopped);
    }

    /** Empty if the line does anything else. */
    private static List<String> units(Directive line, Set<String> verbs) {
        List<String> command = CommandText.split(line.word(1));
        String text = command.size() == 3
                        && command.get(0).endsWith("sh")
                        && command.get(1).equals("-c")
                ? command.get(2)
                : Optional.of(command)
                        .filter(words -> words.size() == 1)
                        .flatMap(words -> RootCommands.shellText(words.getFirst()))
                        .orElse(line.word(1));
        List<String> units = new ArrayList<>();
        for (String statement : text.split("[;\n]|&&", -1)) {
            String words = statement.strip().replaceAll("\\s+", " ");
            if (WITHOUT_EFFECT.matcher(words).matches()) {
                continue;
            }
            Optional<Matcher> form = FORMS.stream()
                    .map(each -> each.matcher(words))
                    .filter(each -> each.matches() && verbs.contains(each.group("verb")))
                    .findFirst();
            if (form.isEmpty()) {
                return List.of();
            }
            for (String given : form.get().group("units").split(" ", -1)) {
                Optional<String> name = UnitSettings.unitName(given);
                if (name.isEmpty()) {
                    return List.of();
                }
                units.add(name.get());
            }
        }
        return units.stream().distinct().toList();
    }
}
