package dev.quorumvip.cli.completion;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The commands and options as fish(1) takes them: a line for each, with the words that must stand before it. */
final class FishCompletion {
    private final StringBuilder lines = new StringBuilder("complete -c quorumvip -f\n");

    private FishCompletion() {}

    static String of(CommandSpec program) {
        FishCompletion completion = new FishCompletion();
        completion.add(program, List.of());
        return completion.lines.toString();
    }

    /** @param path the command's own words, without the program's */
    private void add(CommandSpec command, List<String> path) {
        String condition = condition(command, path);
        Texts.commands(command).forEach((name, sub) -> line(condition, "-a " + name, Texts.first(Texts.of(sub))));
        for (OptionSpec option : Texts.options(command)) {
            String names = Arrays.stream(option.names())
                    .map(name -> name.startsWith("--") ? "-l " + name.substring(2) : "-s " + name.substring(1))
                    .collect(Collectors.joining(" "));
            boolean takesFile =
                    option.paramLabel().equals("FILE") || option.paramLabel().equals("DIR");
            line(
                    condition,
                    names + (option.arity().min() > 0 ? takesFile ? " -r -F" : " -x" : ""),
                    Texts.first(Texts.of(option)));
        }
        Texts.commands(command).forEach((name, sub) -> {
            List<String> longer = new ArrayList<>(path);
            longer.add(name);
            add(sub, longer);
        });
    }

    /** All of the command's words are there, and none of what it could be followed by. */
    private static String condition(CommandSpec command, List<String> path) {
        List<String> words = new ArrayList<>();
        path.forEach(word -> words.add("__fish_seen_subcommand_from " + word));
        if (!command.subcommands().isEmpty()) {
            words.add("not __fish_seen_subcommand_from "
                    + String.join(" ", Texts.commands(command).keySet()));
        }
        return String.join("; and ", words);
    }

    private void line(String condition, String what, String description) {
        lines.append("complete -c quorumvip -n '")
                .append(condition)
                .append("' ")
                .append(what)
                .append(" -d '")
                .append(description.replace("\\", "\\\\").replace("'", "\\'"))
                .append("'\n");
    }
}
