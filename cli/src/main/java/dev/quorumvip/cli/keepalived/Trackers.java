package dev.quorumvip.cli.keepalived;

import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.ProcessCheck;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.cli.keepalived.MachineVip.Check;
import dev.quorumvip.cli.keepalived.Tracker.Kind;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads what instances and groups track, and converts it to health checks. */
final class Trackers {
    /** keepalived takes 254 for this. */
    private static final int HEAVIEST = 253;

    private static final int MOST_IN_A_ROW = 100;
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(1);
    private static final Duration LONGEST_TIMEOUT = Duration.ofMinutes(1);

    /** For what keepalived watches without a program: a busy machine must not fail the check. */
    private static final Duration QUICK_TIMEOUT = Duration.ofSeconds(10);

    /** What timeout(1) gets to end a script, before the check itself times out. */
    private static final Duration TO_END_A_SCRIPT = Duration.ofSeconds(2);

    /** A file that begins with a number other than zero, as strtol(3) reads it. */
    private static final String NOT_ZERO = "^[[:space:]]*[-+]?(0[xX]0*[1-9a-fA-F]|0*[1-9])";

    private final Notes notes;
    private final Numbers numbers;
    private final Map<List<String>, Directive> definitions = new HashMap<>();

    Trackers(Notes notes) {
        this.notes = notes;
        this.numbers = new Numbers(notes);
    }

    /** A script, a file or a process that later lines may track. */
    void define(Directive definition) {
        String keyword = definition.keyword().replace("vrrp_track_file", "track_file");
        if (definitions.putIfAbsent(List.of(keyword, definition.word(1)), definition) != null) {
            definition.explain("this name is defined twice, and only the first definition is used");
        }
    }

    /** What an instance or a group tracks. Like keepalived, this knows only the definitions above it. */
    List<Tracker> of(Directive owner) {
        List<Tracker> trackers = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            for (Directive list : owner.all(kind.list)) {
                list.translated(0, 1);
                list.block().forEach(line -> read(kind, line, trackers));
            }
        }
        return trackers;
    }

    private void read(Kind kind, Directive line, List<Tracker> trackers) {
        int from = 0;
        do {
            boolean weighted = line.word(from + 1).equals("weight")
                    && from + 2 < line.words().size();
            boolean directed = weighted && line.word(from + 3).matches("(no)?reverse");
            int to = from + (directed ? 4 : weighted ? 3 : 1);
            if (!weighted && !line.inline() && line.words().size() > 1) {
                line.explain("keepalived ignores this line: only 'weight N [reverse]' may follow the name");
                return;
            }
            entry(kind, line, from, to).ifPresent(tracker -> {
                if (trackers.stream().anyMatch(tracker::tracksTheSameAs)) {
                    line.explain("this item is tracked twice, and only the first entry is used");
                } else {
                    trackers.add(tracker);
                }
            });
            from = to;
        } while (line.inline() && from < line.words().size());
    }

    private Optional<Tracker> entry(Kind kind, Directive line, int from, int to) {
        Directive definition =
                kind == Kind.INTERFACE ? line : definitions.get(List.of(kind.definition, line.word(from)));
        if (definition == null) {
            line.explain("there is no " + kind.definition + " '" + line.word(from)
                    + "' above this line, so keepalived ignores the line");
            return Optional.empty();
        }
        Optional<Directive> usual = definition.last("weight");
        int weight = usual.flatMap(given -> weight(given, 1)).orElse(kind.defaultWeight);
        boolean reverse = usual.filter(given -> given.word(2).equals("reverse")).isPresent();
        if (to - from >= 3) {
            weight = weight(line, from + 2).orElse(weight);
        }
        if (to - from == 4) {
            reverse = line.word(from + 3).equals("reverse");
        }
        return Optional.of(new Tracker(kind, line, from, to, definition, weight, reverse));
    }

    private Optional<Integer> weight(Directive line, int index) {
        Optional<Integer> weight = Numbers.integer(line.word(index), -HEAVIEST - 1, HEAVIEST + 1);
        if (weight.isEmpty()) {
            notes.add(
                    line, "the weight '" + line.word(index) + "' is not between -253 and 253, so the default applies");
        }
        return weight.map(value -> Math.clamp(value, -HEAVIEST, HEAVIEST));
    }

    /** The health check that gives the same verdict; empty if there is none. */
    Optional<Check> check(Tracker tracker) {
        Optional<Map<String, Object>> fields = switch (tracker.kind()) {
            case SCRIPT -> script(tracker.definition(), tracker.reverse());
            case INTERFACE -> Optional.of(quick(hasCarrier(tracker.name()), tracker.reverse()));
            case FILE -> file(tracker);
            case PROCESS -> process(tracker);
        };
        return fields.map(found -> {
            tracker.line().translated(tracker.from(), tracker.to());
            if (tracker.kind() != Kind.INTERFACE) {
                tracker.definition().translated(0, 2);
                tracker.definition()
                        .last("weight")
                        .ifPresent(line -> line.translated(0, line.word(2).equals("reverse") ? 3 : 2));
            }
            int change = tracker.reverse() ? -tracker.weight() : tracker.weight();
            if (change != 0) {
                found.put("weight", -Math.abs(change));
            }
            // What keepalived adds while the check passes is added for good, and a failure subtracts it.
            return new Check(
                    (tracker.kind() == Kind.INTERFACE ? "interface-" : "") + tracker.name(),
                    found,
                    Math.max(change, 0));
        });
    }

    /** The check for an interface that must be up. */
    static Check interfaceIsUp(String name) {
        return new Check("interface-" + name, quick(hasCarrier(name), false), 0);
    }

    private static List<String> hasCarrier(String name) {
        return List.of("/bin/grep", "-qsx", "1", "/sys/class/net/" + name + "/carrier");
    }

    private Optional<Map<String, Object>> script(Directive script, boolean reverse) {
        List<String> command =
                script.last("script").map(line -> CommandText.of(line, notes)).orElse(List.of());
        if (command.isEmpty()) {
            script.explain("this block has no script to run");
            return Optional.empty();
        }
        Duration interval = script.last("interval")
                .flatMap(line -> numbers.seconds(line, Duration.ofMillis(100), Duration.ofHours(1)))
                .orElse(DEFAULT_INTERVAL);
        Duration least = Duration.ofMillis(10);
        Duration most = reverse ? LONGEST_TIMEOUT.minus(TO_END_A_SCRIPT) : LONGEST_TIMEOUT;
        Duration timeout = script.last("timeout")
                .flatMap(line -> numbers.seconds(line, least, most))
                .orElseGet(() -> numbers.within(script, "timeout", interval, least, most));
        int fall = script.last("fall")
                .flatMap(line -> numbers.count(line, MOST_IN_A_ROW))
                .orElse(1);
        int rise = script.last("rise")
                .flatMap(line -> numbers.count(line, MOST_IN_A_ROW))
                .orElse(1);
        if (!reverse) {
            return Optional.of(fields(command, interval, timeout, fall, rise));
        }
        // A script that times out has failed, so the reversed check has passed.
        String seconds =
                BigDecimal.valueOf(timeout.toMillis(), 3).stripTrailingZeros().toPlainString();
        List<String> limited = new ArrayList<>(List.of("/usr/bin/timeout", "-k", "1", seconds));
        limited.addAll(command);
        return Optional.of(fields(CommandText.inverted(limited), interval, timeout.plus(TO_END_A_SCRIPT), rise, fall));
    }

    private Optional<Map<String, Object>> file(Tracker tracker) {
        Optional<Directive> file =
                tracker.definition().last("file").filter(line -> !line.word(1).isEmpty());
        if (file.isEmpty() || tracker.weight() != 0) {
            String why = file.isEmpty()
                    ? "it names no file"
                    : "its weight is not 0. quorum-vip cannot read a priority adjustment from a file";
            tracker.line().explain("track_file '" + tracker.name() + "' is not imported, because " + why);
            return Optional.empty();
        }
        List<String> command = List.of("/bin/grep", "-qsE", NOT_ZERO, file.get().takeValue());
        CommandText.warnOfHiddenPath(file.get(), command, notes);
        return Optional.of(quick(command, !tracker.reverse()));
    }

    private Optional<Map<String, Object>> process(Tracker tracker) {
        Directive definition = tracker.definition();
        Optional<Directive> process =
                definition.last("process").filter(line -> line.words().size() == 2);
        Optional<Directive> quorum = definition.last("quorum");
        if (process.isEmpty()
                || quorum.filter(line -> !line.word(1).equals("1")).isPresent()
                || !definition.all("quorum_max", "full_command", "param_match").isEmpty()) {
            tracker.line()
                    .explain("vrrp_track_process '" + tracker.name() + "' is not imported. The import needs "
                            + "a 'process' line without arguments, and cannot convert 'quorum_max', "
                            + "'full_command', 'param_match' or a 'quorum' other than 1. "
                            + "Write a health check with pgrep instead");
            return Optional.empty();
        }
        quorum.ifPresent(line -> line.translated(0, 2));
        String program = process.get().takeValue();
        String name = program.substring(program.lastIndexOf('/') + 1).strip();
        if (tracker.reverse() || !ProcessCheck.isName(name)) {
            return Optional.of(quick(CommandText.processRuns(program), tracker.reverse()));
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("process", Map.of("name", name));
        Duration down = delay(definition, "terminate_delay");
        Duration up = delay(definition, "fork_delay");
        Duration usual = CheckTiming.KERNEL_DEFAULT.interval();
        long millis =
                Math.max(usual.toMillis(), Math.ceilDiv(Math.max(down.toMillis(), up.toMillis()), MOST_IN_A_ROW - 1));
        if (millis != usual.toMillis()) {
            fields.put("interval", DurationText.of(Duration.ofMillis(millis)));
        }
        // The first result of a row comes at the start of the delay.
        fields.put("failures", 1 + (int) Math.ceilDiv(down.toMillis(), millis));
        fields.put("successes", 1 + (int) Math.ceilDiv(up.toMillis(), millis));
        return Optional.of(fields);
    }

    /** {@code delay} sets both delays of a tracked process, and the last line counts. */
    private Duration delay(Directive process, String keyword) {
        Duration delay = Duration.ZERO;
        for (Directive line : process.block()) {
            if (line.keyword().equals(keyword) || line.keyword().equals("delay")) {
                delay = numbers.seconds(line, Duration.ZERO, Duration.ofHours(1))
                        .orElse(Duration.ZERO);
            }
        }
        return delay;
    }

    /** keepalived sees these changes at once, so one result counts. */
    private static Map<String, Object> quick(List<String> command, boolean invert) {
        return fields(invert ? CommandText.inverted(command) : command, DEFAULT_INTERVAL, QUICK_TIMEOUT, 1, 1);
    }

    private static Map<String, Object> fields(
            List<String> command, Duration interval, Duration timeout, int failures, int successes) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("exec", Map.of("command", command));
        fields.put("interval", DurationText.of(interval));
        fields.put("timeout", DurationText.of(timeout));
        fields.put("failures", failures);
        fields.put("successes", successes);
        return fields;
    }
}
