package dev.quorumvip.agent.app.config;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** What the systemd unit hides from checks and hooks, with {@code ProtectHome=} and {@code PrivateTmp=}. */
public final class ServiceSandbox {
    /** Follows a hidden path in a message. */
    public static final String HIDDEN =
            "is hidden from the quorumvip service, which cannot access home directories and has a private /tmp";

    /** What to do about it. */
    public static final String REMEDY = "move the file, for example to /usr/local/sbin or /run, and correct the path";

    private static final Pattern HIDDEN_PATH =
            Pattern.compile("(?<![\\w./:-])/(?:root|home|run/user|tmp|var/tmp)/[^\\s'\";|&)]*");

    private ServiceSandbox() {}

    /** The first path in a command that the service cannot see. */
    public static Optional<String> hiddenPath(List<String> command) {
        return command.stream()
                .flatMap(word -> HIDDEN_PATH.matcher(word).results())
                .map(MatchResult::group)
                .findFirst();
    }
}
