package dev.quorumvip.agent.status;

import java.util.Collection;
import java.util.stream.Collectors;

/** Names in the text of a finding, which stays short with a thousand VIPs. */
final class Names {
    private static final int SHOWN = 3;

    private Names() {}

    /** Such as {@code a, b, c and 7 more}. */
    static String listed(Collection<String> names) {
        return names.size() <= SHOWN + 1
                ? String.join(", ", names)
                : names.stream().limit(SHOWN).collect(Collectors.joining(", ")) + " and " + (names.size() - SHOWN)
                        + " more";
    }

    /** The names with the fitting form of a verb. */
    static String with(Collection<String> names, String singular, String plural) {
        return listed(names) + " " + (names.size() == 1 ? singular : plural);
    }

    /** Such as {@code node a} or {@code nodes a, b}. */
    static String nodes(Collection<String> names) {
        return (names.size() == 1 ? "node " : "nodes ") + listed(names);
    }

    /** Such as {@code virtual IP web} or {@code virtual IPs db, web}. */
    static String vips(Collection<String> names) {
        return (names.size() == 1 ? "virtual IP " : "virtual IPs ") + listed(names);
    }

    /** A predicate that begins with a verb in the singular, in the form that fits these names. */
    static String agreeing(Collection<String> names, String predicate) {
        String verb = predicate.split(" ", 2)[0];
        String plural = switch (verb) {
            case "is" -> "are";
            case "has" -> "have";
            case "does" -> "do";
            default -> verb.replaceFirst("s$", "");
        };
        return names.size() == 1 ? predicate : plural + predicate.substring(verb.length());
    }

    /** The argument of a command for these names: the only one, or a placeholder. */
    static String argument(Collection<String> names) {
        return names.size() == 1 ? names.iterator().next() : "NAME";
    }
}
