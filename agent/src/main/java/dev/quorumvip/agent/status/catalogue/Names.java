package dev.quorumvip.agent.status.catalogue;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Names in the text of a finding, which stays short with a thousand VIPs. */
public final class Names {
    private static final int SHOWN = 3;

    private Names() {}

    /** Such as {@code a, b, c and 7 more}. */
    public static String listed(Collection<String> names) {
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

    /** Such as {@code virtual IP web} or {@code virtual IPs db, web}. Without names it stands for any. */
    static String vips(Collection<String> names) {
        return names.isEmpty() ? "a virtual IP" : (names.size() == 1 ? "virtual IP " : "virtual IPs ") + listed(names);
    }

    static String capitalized(String sentence) {
        return Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1);
    }

    /** What follows a command that takes only the first of these names. */
    static String andTheOthers(List<String> names) {
        return names.size() == 1 ? "" : " (and the same for " + listed(names.subList(1, names.size())) + ")";
    }
}
