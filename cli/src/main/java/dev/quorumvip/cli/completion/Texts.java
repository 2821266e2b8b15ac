package dev.quorumvip.cli.completion;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** What commands and options say of themselves, without the format of a terminal. */
final class Texts {
    private Texts() {}

    /** Those that help lists, in its order. */
    static SequencedMap<String, CommandSpec> commands(CommandSpec command) {
        return command.subcommands().entrySet().stream()
                .filter(sub -> !sub.getValue().getCommandSpec().usageMessage().hidden())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, sub -> sub.getValue().getCommandSpec(), (a, b) -> a, LinkedHashMap::new));
    }

    static List<OptionSpec> options(CommandSpec command) {
        return command.options().stream().filter(option -> !option.hidden()).toList();
    }

    static String of(CommandSpec command) {
        return plain(command.usageMessage().description());
    }

    static String of(ArgSpec argument) {
        return plain(argument.description());
    }

    /** As much of a text as has room beside a name: the first sentence. */
    static String first(String text) {
        return text.split("(?<=[^.])[.;:](?= |$)", 2)[0];
    }

    private static String plain(String[] description) {
        return Arrays.stream(description)
                .map(line -> line.replace("%n", " ").replace("%%", "%"))
                .map(line -> CommandLine.Help.Ansi.OFF.string(line))
                .collect(Collectors.joining(" "));
    }
}
