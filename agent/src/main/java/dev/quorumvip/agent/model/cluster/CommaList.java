package dev.quorumvip.agent.model.cluster;

import java.util.Collection;
import java.util.stream.Collectors;

/** Lists values in a message, without the brackets of Java's collections. */
public final class CommaList {
    private CommaList() {}

    public static String of(Collection<?> values) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
