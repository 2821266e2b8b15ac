package dev.quorumvip.cli.keepalived;

import dev.quorumvip.agent.app.config.ServiceSandbox;
import dev.quorumvip.cli.keepalived.Words.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the text of a script to a program with its arguments. */
final class CommandText {
    /** The kernel knows a process by so many characters of its name. */
    private static final int LONGEST_PROCESS_NAME = 15;

    /** An unquoted word that makes sense only to a shell. The {@code ?} and {@code &} of a URL are not among them. */
    private static final Pattern FOR_A_SHELL =
            Pattern.compile("\\[\\[?|!|if|exit|[0-9]?[|&;<>(].*|.*;|.*(?:\\$\\(|`|&&|\\||>/).*", Pattern.DOTALL);

    private static final Pattern FOR_BASH = Pattern.compile("\\[\\[|/dev/tcp/|/dev/udp/|&>");

    /** Signal 0 asks whether a signal may be sent, which only root may to others' processes. */
    private static final String SIGNAL_ZERO = "\\s+(?:-0|-s\\s*0|--signal[=\\s]+0)\\s+";

    private static final Pattern KILLALL =
            Pattern.compile("(?:\\S*/)?killall(?:\\s+-q)?" + SIGNAL_ZERO + "(?:-q\\s+)?([\\w./:+-]+)");

    /** pgrep selects by the same options. For pkill, {@code -s} is a session. */
    private static final Pattern PKILL = Pattern.compile(
            "(?:\\S*/)?pkill((?:\\s+-[xf])*)\\s+(?:-0|--signal[=\\s]+0)((?:\\s+-[xf])*\\s+\\w[\\w./:+-]*)");

    private static final Pattern KILL = Pattern.compile("(?:\\S*/)?kill" + SIGNAL_ZERO + "([1-9][0-9]*)");

    private CommandText() {}

    /** The command of a {@code script} or {@code notify} line; empty if it has none. */
    static List<String> of(Directive line, Notes notes) {
        String text = line.word(1);
        List<String> command = split(text);
        if (command.isEmpty()) {
            line.explain("no program is given");
            return command;
        }
        line.translated(0, 2);
        line.explain(
                line.keyword().equals("script")
                        ? "keepalived ignores arguments outside the quotes"
                        : Counterparts.USER);
        if (withoutSignal(text).isPresent()) {
            notes.add(line, "'" + text + "' needs root, so it was replaced with '" + String.join(" ", command) + "'");
        } else if (needsShell(text)) {
            notes.add(
                    line,
                    "quorum-vip runs the command '" + text + "' in a shell, because it uses shell syntax. "
                            + "keepalived 1.x does the same, but later versions do not");
        }
        warnOfHiddenPath(line, command, notes);
        if (withoutSignal(text).isEmpty()) {
            RootCommands.in(text)
                    .map(why -> "'" + text + "' " + why)
                    .or(() -> RootCommands.inScriptOf(command))
                    .ifPresent(why -> notes.warn(line, why));
        }
        return command;
    }

    static void warnOfHiddenPath(Directive line, List<String> command, Notes notes) {
        ServiceSandbox.hiddenPath(command)
                .ifPresent(path -> notes.warn(line, path + " " + ServiceSandbox.HIDDEN + ": " + ServiceSandbox.REMEDY));
    }

    /** The equivalent of a command that only tests for a process with signal 0. */
    private static Optional<List<String>> withoutSignal(String text) {
        Matcher killall = KILLALL.matcher(text.strip());
        Matcher pkill = PKILL.matcher(text.strip());
        Matcher kill = KILL.matcher(text.strip());
        if (killall.matches()) {
            return Optional.of(processRuns(killall.group(1)));
        } else if (pkill.matches()) {
            return Optional.of(List.of(("/usr/bin/pgrep" + pkill.group(1) + pkill.group(2)).split("\\s+", -1)));
        }
        return kill.matches()
                ? Optional.of(List.of("/usr/bin/test", "-d", "/proc/" + kill.group(1)))
                : Optional.empty();
    }

    static List<String> split(String text) {
        Optional<List<String>> converted = withoutSignal(text);
        if (converted.isPresent()) {
            return converted.get();
        }
        if (needsShell(text)) {
            return List.of(FOR_BASH.matcher(text).find() ? "/bin/bash" : "/bin/sh", "-c", text.strip());
        }
        List<String> words =
                new ArrayList<>(Words.split(text, "").stream().map(Word::text).toList());
        if (!words.isEmpty() && !words.getFirst().startsWith("/")) {
            words.addFirst("/usr/bin/env");
        }
        return words;
    }

    /** Succeeds if a process has this name. */
    static List<String> processRuns(String program) {
        String name = program.substring(program.lastIndexOf('/') + 1);
        String known = name.substring(0, Math.min(name.length(), LONGEST_PROCESS_NAME));
        return List.of("/usr/bin/pgrep", "-x", known.replaceAll("[\\[\\]\\\\(){}*+?^$|]", "\\\\$0"));
    }

    /** Succeeds if the command fails. */
    static List<String> inverted(List<String> command) {
        List<String> inverted = new ArrayList<>(List.of("/bin/sh", "-c", "! \"$@\"", "not"));
        inverted.addAll(command);
        return inverted;
    }

    private static boolean needsShell(String text) {
        List<Word> words = Words.split(text, "");
        // As arguments, '!' and the like mean something to programs such as test.
        return words.stream()
                .filter(word -> word.equals(words.getFirst()) || !word.text().matches("!|if|exit|\\[|\\("))
                .anyMatch(
                        word -> word.plain() && FOR_A_SHELL.matcher(word.text()).matches());
    }
}
