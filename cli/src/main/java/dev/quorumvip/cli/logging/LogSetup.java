package dev.quorumvip.cli.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import dev.quorumvip.agent.app.config.LogFormat;
import dev.quorumvip.agent.runtime.MemberNames;
import dev.quorumvip.log.LogOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Sends the logs to standard error, as text or as JSON lines. The level given is that of our own loggers; the libraries
 * stay at WARN, Ratis at ERROR.
 */
public final class LogSetup {

    /** The journal has its own time, and takes the level from a number at the beginning (sd-daemon(3)). */
    private static final String JOURNAL_PATTERN =
            "%replace(%replace(%replace(%replace(%level){'ERROR','<3>'}){'WARN','<4>'})"
                    + "{'INFO','<6>'}){'DEBUG|TRACE','<7>'}" + LogOutput.MESSAGE;

    /**
     * It warns of each attempt to reach a peer that is down, several a second; who is down, and what fails for good, is
     * in our own logs.
     */
    private static final String ONLY_ERRORS = "org.apache.ratis";

    private LogSetup() {}

    /**
     * Replaces whatever logging was set up before, for a process that runs for long. It never waits for standard error, so
     * it has to call {@link #drain} before it ends.
     */
    public static void apply(LogFormat format, org.slf4j.event.Level level) {
        apply((LoggerContext) LoggerFactory.getILoggerFactory(), format, level, LogQueue.STANDARD_ERROR);
    }

    /** Changes the level of the agent's own loggers. */
    public static void setLevel(org.slf4j.event.Level level) {
        LogOutput.setLevel((LoggerContext) LoggerFactory.getILoggerFactory(), level);
    }

    /** Gives the last lines a second to be written. */
    public static void drain() {
        LogQueue.STANDARD_ERROR.drain();
    }

    /** Ends the process after {@link #drain}, without shutdown hooks. */
    public static void halt(int status) {
        try {
            drain();
        } finally {
            Runtime.getRuntime().halt(status);
        }
    }

    public static void apply(LoggerContext context, LogFormat format, org.slf4j.event.Level level, OutputStream out) {
        OutputStreamAppender<ILoggingEvent> stderr = new OutputStreamAppender<>();
        stderr.setOutputStream(out);
        stderr.addFilter(new LineFilter());
        boolean journal = isJournal(Path.of("/proc/self/fd/2"), System.getenv("JOURNAL_STREAM"));
        LogOutput.install(
                context,
                stderr,
                format == LogFormat.JSON
                        ? LogOutput.json()
                        : LogOutput.text(journal ? JOURNAL_PATTERN : LogOutput.TEXT_PATTERN));
        LogOutput.setLevel(context, level);
        context.getLogger(ONLY_ERRORS).setLevel(Level.ERROR);
    }

    /** Drops noise, and replaces node ids with names. A filter is Logback's only hook that serves both text and JSON. */
    private static final class LineFilter extends Filter<ILoggingEvent> {
        private static final String NOT_READY = "org.apache.ratis.protocol.exceptions.ServerNotReadyException";

        @Override
        public FilterReply decide(ILoggingEvent event) {
            if (isFromClosingPeer(event)) {
                return FilterReply.DENY;
            }
            if (event instanceof LoggingEvent line && line.getKeyValuePairs() != null) {
                line.setKeyValuePairs(MemberNames.resolve(line.getKeyValuePairs()));
            }
            return FilterReply.NEUTRAL;
        }

        /** Ratis logs an error when a request reaches a peer that is closing. That is a part of any normal stop. */
        private static boolean isFromClosingPeer(ILoggingEvent event) {
            IThrowableProxy cause = event.getThrowableProxy();
            return cause != null
                    && cause.getClassName().equals(NOT_READY)
                    && event.getLoggerName().startsWith(ONLY_ERRORS);
        }
    }

    /**
     * Whether this file is systemd's journal. It is not if the output was redirected.
     *
     * @param stream device and inode of the journal's, as systemd.exec(5) has it
     */
    static boolean isJournal(Path file, @Nullable String stream) {
        if (stream == null) {
            return false;
        }
        try {
            return stream.equals(Files.getAttribute(file, "unix:dev") + ":" + Files.getAttribute(file, "unix:ino"));
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }
}
