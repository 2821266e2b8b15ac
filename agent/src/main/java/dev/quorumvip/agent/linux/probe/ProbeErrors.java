package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.linux.probe.HttpAnswerReader.HttpFormatException;
import dev.quorumvip.agent.linux.process.OneLine;
import dev.quorumvip.log.RootCause;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.Locale;
import javax.net.ssl.SSLException;

/** Describes errors of network checks to users, in one short line. The text may contain parts of a server's answer. */
final class ProbeErrors {
    private static final int LONGEST = 200;

    /** Java 25.0.5 adds this to the kernel's reason, and 25.0.3 does not. */
    private static final String SYSTEM_CALL = " (connect failed)";

    private ProbeErrors() {}

    static String of(IOException failure) {
        return switch (failure) {
            case UnknownHostException e -> "unknown host " + OneLine.of(String.valueOf(e.getMessage()), LONGEST);
            case EOFException e -> "connection closed before the response was complete";
            case HttpFormatException e -> "not an HTTP response: " + e.getMessage();
            case SSLException e -> "TLS: " + OneLine.of(rootCause(e), LONGEST);
            default -> OneLine.of(uncapitalized(message(failure).replace(SYSTEM_CALL, "")), LONGEST);
        };
    }

    /** The message of the innermost exception. The outer ones often repeat it with a class name. */
    static String rootCause(Throwable failure) {
        return message(RootCause.of(failure));
    }

    private static String message(Throwable failure) {
        String message = failure.getMessage();
        return message == null || message.isBlank() ? failure.getClass().getSimpleName() : message;
    }

    private static String uncapitalized(String text) {
        boolean word = text.length() > 1 && Character.isLowerCase(text.charAt(1));
        return word ? text.substring(0, 1).toLowerCase(Locale.ROOT) + text.substring(1) : text;
    }
}
