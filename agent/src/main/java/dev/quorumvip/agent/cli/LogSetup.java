package dev.quorumvip.agent.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import dev.quorumvip.agent.app.config.LogFormat;
import dev.quorumvip.agent.app.warmup.WarmUp;
import dev.quorumvip.agent.runtime.MemberNames;
import dev.quorumvip.log.RepeatLimit;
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
    private static final String OURS = "dev.quorumvip";

    private static final String MESSAGE = "%logger{0} %msg %kvp%n";

    static final String TIME_FORMAT = "yyyy-MM-dd'T'HH:mm:ss.SSSXXX";
    private static final String TEXT_PATTERN = "%d{" + TIME_FORMAT + "} %-5level " + MESSAGE;

    /** The journal has its own time, and takes the level from a number at the beginning (sd-daemon(3)). */
    private static final String JOURNAL_PATTERN =
            "%replace(%replace(%replace(%replace(%level){'ERROR','<3>'}){'WARN','<4>'})"
                    + "{'INFO','<6>'}){'DEBUG|TRACE','<7>'}" + MESSAGE;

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
    static void setLevel(org.slf4j.event.Level level) {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).getLogger(OURS).setLevel(Level.convertAnSLF4JLevel(level));
    }

    /** Gives the last lines a second to be written. */
    static void drain() {
        LogQueue.STANDARD_ERROR.drain();
    }

    /** Ends the process after {@link #drain}, without shutdown hooks. */
    static void halt(int status) {
        try {
            drain();
        } finally {
            Runtime.getRuntime().halt(status);
        }
    }

    static void apply(LoggerContext context, LogFormat format, org.slf4j.event.Level level, OutputStream out) {
        context.reset();
        Encoder<ILoggingEvent> encoder = format == LogFormat.JSON ? json() : text();
        encoder.setContext(context);
        encoder.start();
        OutputStreamAppender<ILoggingEvent> stderr = new OutputStreamAppender<>();
        stderr.setName("stderr");
        stderr.setContext(context);
        stderr.setEncoder(encoder);
        stderr.setOutputStream(out);
        stderr.addFilter(new LineFilter());
        stderr.addFilter(new RepeatFilter(new RepeatLimit(System::nanoTime)));
        stderr.start();
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.addAppender(stderr);
        root.setLevel(Level.WARN);
        context.getLogger(OURS).setLevel(Level.convertAnSLF4JLevel(level));
        context.getLogger(ONLY_ERRORS).setLevel(Level.ERROR);
    }

    /** Drops noise, and replaces node ids with names. A filter is Logback's only hook that serves both text and JSON. */
    private static final class LineFilter extends Filter<ILoggingEvent> {
        private static final String NOT_READY = "org.apache.ratis.protocol.exceptions.ServerNotReadyException";

        @Override
        public FilterReply decide(ILoggingEvent event) {
            // The warm-up hands over virtual IPs that do not exist.
            if (WarmUp.UNHEARD_THREAD.equals(event.getThreadName()) || isFromClosingPeer(event)) {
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

    private static Encoder<ILoggingEvent> text() {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setPattern(
                isJournal(Path.of("/proc/self/fd/2"), System.getenv("JOURNAL_STREAM"))
                        ? JOURNAL_PATTERN
                        : TEXT_PATTERN);

        return encoder;
    }

    private static Encoder<ILoggingEvent> json() {
        JsonEncoder encoder = new JsonEncoder();
        encoder.setWithSequenceNumber(false);
        encoder.setWithNanoseconds(false);
        encoder.setWithContext(false);
        encoder.setWithMDC(false);
        encoder.setWithMessage(false);
        encoder.setWithArguments(false);
        encoder.setWithFormattedMessage(true);
        return encoder;
    }
}
