package dev.quorumvip.cli.keepalived;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the usual commands that work under keepalived, which runs as root, and fail as the agent's user. Commands that need
 * only the agent's capabilities, such as {@code ip} and {@code nft}, are not among them.
 */
final class RootCommands {
    private static final int LONGEST_SCRIPT = 1 << 16;

    /** Where a shell, or a program that runs another, expects a command. */
    private static final String BEFORE = "(?:^|[;&|(`{!]|\\s-c\\s)[\\s'\"]*"
            + "(?:(?:\\S*/)?(?:if|elif|then|else|do|while|until|exec|env|nice|nohup|xargs|timeout)\\s+(?:[-\\d]\\S*\\s+)*)*"
            + "(?:/\\S*/)?";

    private static final String CHANGES =
            "(?:start|stop|restart|reload|try-\\S+|reload-\\S+|force-\\S+|kill|enable|disable)";
    private static final String AS_UNIT =
            "Put it into a systemd unit, and list that under 'services': see 'A service that runs only on the holder' in the manual";

    private record Rule(Pattern command, String advice) {
        Rule(String command, String advice) {
            this(Pattern.compile(BEFORE + "(" + command + ")(?![\\w.=/-])", Pattern.MULTILINE), advice);
        }
    }

    private static final List<Rule> RULES = List.of(
            new Rule(
                    "kill|pkill|killall|skill",
                    "Only root can signal another user's process, even with signal 0. To test for a process, use "
                            + "'pgrep -x NAME' or 'pgrep -F PIDFILE'"),
            new Rule(
                    "sudo|su|runuser|doas|pkexec",
                    "The agent's service cannot change its user. Run the command directly"),
            new Rule(
                    "systemctl(?:\\s+-\\S+)*\\s+" + CHANGES + "|(?:service\\s+|invoke-rc\\.d\\s+|init\\.d/)\\S+\\s+"
                            + CHANGES,
                    AS_UNIT),
            new Rule(
                    "mount|umount|reboot|shutdown|poweroff|modprobe|drbdadm|exportfs|sysctl\\s+-[wp]|nginx\\s+-[st]|apache2?ctl",
                    AS_UNIT),
            new Rule(
                    "docker|podman|nerdctl|crictl|ctr|virsh|supervisorctl|monit|birdc|vtysh|conntrackd|pcs|crm_mon|firewall-cmd"
                            + "|iptables-legacy|ip6tables-legacy|socat\\s[^;|&\\n]*(?:\\.sock|/run/)\\S*",
                    "Give the user quorumvip access to its socket or files, or use an HTTP or TCP check"),
            new Rule(
                    "lsof|fuser|(?:ss|netstat)(?:\\s+-\\S+)*?\\s+-[a-z]*p[a-z]*",
                    "Only root sees which process owns another user's socket. Use a TCP or process check"));

    private RootCommands() {}

    /** Why a line of shell text needs root, as the end of a sentence about it; empty if nothing shows that it does. */
    static Optional<String> in(String text) {
        for (Rule rule : RULES) {
            Matcher found = rule.command().matcher(text);
            if (found.find()) {
                return Optional.of("runs '" + found.group(1)
                        + "', which needs root. The agent runs it as the user quorumvip. " + rule.advice());
            }
        }
        return Optional.empty();
    }

    /** The same for a script that the command names, if that is on this machine. */
    static Optional<String> inScriptOf(List<String> command) {
        return command.stream()
                .filter(word -> word.startsWith("/"))
                .flatMap(file -> shellText(file).flatMap(RootCommands::in).map(why -> file + " " + why).stream())
                .findFirst();
    }

    /** A local shell script without its comments. */
    static Optional<String> shellText(String name) {
        try {
            Path file = Path.of(name);
            if (!Files.isRegularFile(file) || Files.size(file) > LONGEST_SCRIPT) {
                return Optional.empty();
            }
            return Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .filter(text -> name.endsWith(".sh") || text.matches("(?s)#![^\\n]*sh\\b.*"))
                    .map(text -> text.replaceAll("(?m)(^|\\s)#.*$", ""));
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }
}
