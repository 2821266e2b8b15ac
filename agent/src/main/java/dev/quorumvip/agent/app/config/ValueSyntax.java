package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.model.cluster.NodeName;
import dev.quorumvip.agent.model.definition.NodeLabels;
import dev.quorumvip.agent.model.definition.ScalarText;
import dev.quorumvip.agent.serving.layer2.announcement.FrameBudget;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * How the settings that are neither addresses nor durations are read; all throw IllegalArgumentException with a reason.
 */
public final class ValueSyntax {
    /** IFNAMSIZ of linux/if.h without the terminating zero. */
    private static final int LONGEST_INTERFACE_NAME = 15;

    private ValueSyntax() {}

    static Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException("is not a path: " + e.getMessage(), e);
        }
    }

    /** A path that is a directory or does not exist yet. */
    static Path directory(String text) {
        Path path = path(text);
        if (Files.exists(path) && !Files.isDirectory(path)) {
            throw new IllegalArgumentException(path + " is a file, but must be a directory");
        }
        return path;
    }

    /** A name that the kernel takes: dev_valid_name() of net/core/dev.c. */
    static String interfaceName(String text) {
        boolean allowed = text.getBytes(StandardCharsets.UTF_8).length <= LONGEST_INTERFACE_NAME
                && !text.equals(".")
                && !text.equals("..")
                && text.chars().noneMatch(c -> c == '/' || c == ':' || Character.isWhitespace(c));
        if (!allowed) {
            throw new IllegalArgumentException("'" + text + "' is not an interface name: use at most "
                    + LONGEST_INTERFACE_NAME + " bytes, without '/', ':' or spaces");
        }
        return text;
    }

    /** As sched(7) has it for SCHED_RR; 0 for none. */
    static int realTimePriority(String text) {
        return number(text, 0, 99)
                .orElseThrow(() -> new IllegalArgumentException("'" + text
                        + "' is not a real-time priority: use 1 (low) to 99 (high), or 0 for normal scheduling"));
    }

    /** Frames a second; 0 for no limit. */
    static int frameLimit(String text) {
        return number(text, 0, Integer.MAX_VALUE)
                .filter(limit -> limit == FrameBudget.NO_LIMIT || limit >= FrameBudget.LOWEST_LIMIT)
                .orElseThrow(
                        () -> new IllegalArgumentException("'" + text + "' is not a number of frames per second: use "
                                + FrameBudget.LOWEST_LIMIT + " or more, or 0 for no limit"));
    }

    /** How many members may vote. */
    static int voters(String text) {
        return number(text, 1, 7)
                .filter(count -> count % 2 == 1)
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not one of 1, 3, 5 or 7"));
    }

    private static Optional<Integer> number(String text, int least, int most) {
        return ScalarText.wholeNumber(text)
                .filter(number -> number.bitLength() < Integer.SIZE)
                .map(BigInteger::intValue)
                .filter(number -> number >= least && number <= most);
    }

    static boolean flag(String text) {
        return ScalarText.truth(text)
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is neither true nor false"));
    }

    static String nodeName(String text) {
        if (!NodeName.isOne(text)) {
            throw new IllegalArgumentException("'" + text + "' is not a valid node name: " + NodeName.RULE);
        }
        return text;
    }

    /** A label's key. */
    static String labelKey(String text) {
        return label(text, "").getKey();
    }

    /** {@code KEY=VALUE} */
    static Map.Entry<String, String> label(String text) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            throw new IllegalArgumentException("'" + text + "' is not KEY=VALUE");
        }
        return label(ScalarText.trim(text.substring(0, equals)), ScalarText.trim(text.substring(equals + 1)));
    }

    private static Map.Entry<String, String> label(String key, String value) {
        NodeLabels.problemOf(key, value).ifPresent(problem -> {
            throw new IllegalArgumentException(problem);
        });
        return Map.entry(key, value);
    }

    /** The constant with this name, in any letter case. */
    public static <E extends Enum<E>> E oneOf(Class<E> type, String text) {
        List<String> names = Arrays.stream(type.getEnumConstants())
                .map(constant -> constant.name().toLowerCase(Locale.ROOT))
                .toList();
        int index = names.indexOf(ScalarText.word(text));
        if (index < 0) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not one of " + String.join(", ", names) + NearestName.suggestion(text, names));
        }
        return type.getEnumConstants()[index];
    }
}
