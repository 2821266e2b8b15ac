package dev.quorumvip.cli.terminal;

import java.io.Console;
import java.util.Optional;
import java.util.regex.Pattern;

/** Where a person reads what commands print, and types. */
public final class Terminal {
    private static final Pattern HEADINGS = Pattern.compile("(?m)^[A-Z][A-Z ]+ {2,}[A-Z][A-Z ]+.*$");
    private static final Pattern WELL =
            Pattern.compile("((?<= )(?:HELD|CONFIRMED|OPEN|yes)(?= |$|,)|^OK(?=:))", Pattern.MULTILINE);
    private static final Pattern BAD = Pattern.compile(
            "((?<= )(?:UNASSIGNED|UNKNOWN|LOST|no|NOT armed)(?= {2}|$|,|:)|^CRITICAL)", Pattern.MULTILINE);
    private static final Pattern WARNING = Pattern.compile("(?m)^(WARNING|ADDRESSCONFLICT)\\b");

    private Terminal() {}

    /** Empty where input or output goes elsewhere. Java has none at all there, in a runtime without the module jdk.internal.le. */
    @SuppressWarnings("SystemConsoleNull")
    static Optional<Console> ofThisProcess() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal);
    }

    /**
     * Marks in a table for people what is well and what is not (ECMA-48 SGR), if there is a terminal and NO_COLOR
     * (no-color.org) says nothing.
     */
    public static String coloured(String text) {
        String no = System.getenv("NO_COLOR");
        if (ofThisProcess().isEmpty() || (no != null && !no.isEmpty())) {
            return text;
        }
        String headed = HEADINGS.matcher(text).replaceAll("\u001b[1m$0\u001b[0m");
        String well = WELL.matcher(headed).replaceAll("\u001b[32m$1\u001b[0m");
        String bad = BAD.matcher(well).replaceAll("\u001b[31m$1\u001b[0m");
        return WARNING.matcher(bad).replaceAll("\u001b[33m$1\u001b[0m");
    }
}
