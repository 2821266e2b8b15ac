package dev.quorumvip.agent.runtime;

import dev.quorumvip.agent.model.cluster.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.event.KeyValuePair;

/**
 * The names of the cluster's members, for log lines. Code logs the id or the address that it has, and the log shows the name.
 * Like the log, it is global to the process.
 */
public final class MemberNames {
    /** @param address of its cluster port, as {@code IP:PORT} */
    public record Named(NodeId id, String name, String address) {}

    /** Ids are random, and have up to 16 digits. */
    private static final Pattern LONG_NUMBER = Pattern.compile("\\d{8,}");

    private static volatile List<Named> members = List.of();

    private MemberNames() {}

    public static void update(List<Named> now) {
        members = List.copyOf(now);
    }

    /** The key-values of a log line with names instead of ids, and beside addresses. A line that has a name keeps its id. */
    public static List<KeyValuePair> resolve(List<KeyValuePair> pairs) {
        if (pairs.stream().anyMatch(pair -> pair.key.equals("name"))) {
            return pairs;
        }
        boolean hasId = pairs.stream().anyMatch(pair -> pair.value instanceof NodeId);
        List<KeyValuePair> named = new ArrayList<>();
        for (KeyValuePair pair : pairs) {
            if (pair.value instanceof NodeId id) {
                named.add(new KeyValuePair(
                        pair.key, nameOf(member -> member.id.equals(id)).orElse(id.toString())));
            } else if (!hasId && (pair.key.equals("node") || pair.key.equals("address"))) {
                named.addAll(withName(pair));
            } else {
                named.add(withNamesInText(pair));
            }
        }
        return named;
    }

    /** For a value that has ids among other things, such as a step of a membership change. */
    private static KeyValuePair withNamesInText(KeyValuePair pair) {
        if (pair.value instanceof Number) {
            return pair;
        }
        String text = String.valueOf(pair.value);
        String named = LONG_NUMBER
                .matcher(text)
                .replaceAll(number -> nameOf(member -> member.id.toString().equals(number.group()))
                        .orElse(number.group()));
        return named.equals(text) ? pair : new KeyValuePair(pair.key, named);
    }

    private static List<KeyValuePair> withName(KeyValuePair pair) {
        String text = String.valueOf(pair.value);
        // A socket address begins with a slash.
        String address = text.startsWith("/") ? text.substring(1) : text;
        return nameOf(member -> member.address.equals(address))
                .map(name -> List.of(new KeyValuePair("node", name), new KeyValuePair("address", address)))
                .orElse(List.of(pair));
    }

    private static Optional<String> nameOf(Predicate<Named> which) {
        return members.stream().filter(which).map(Named::name).findFirst();
    }
}
