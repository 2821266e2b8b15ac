package dev.quorumvip.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;

/** The Logback setup that all programs share. */
public final class LogOutput {
    public static final String TIME_FORMAT = "yyyy-MM-dd'T'HH:mm:ss.SSSXXX";
    public static final String MESSAGE = "%logger{0} %msg %kvp%n";
    public static final String TEXT_PATTERN = "%d{" + TIME_FORMAT + "} %-5level " + MESSAGE;

    private LogOutput() {}

    /** Replaces the context's setup. All lines go to the appender, within the {@link RepeatLimit}. Libraries stay at WARN. */
    public static void install(
            LoggerContext context, OutputStreamAppender<ILoggingEvent> appender, Encoder<ILoggingEvent> encoder) {
        context.reset();
        encoder.setContext(context);
        encoder.start();
        appender.setName("stderr");
        appender.setContext(context);
        appender.setEncoder(encoder);
        appender.addFilter(new RepeatFilter(new RepeatLimit(System::nanoTime)));
        appender.start();
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.addAppender(appender);
        root.setLevel(Level.WARN);
    }

    /** Sets the level of this project's loggers. */
    public static void setLevel(LoggerContext context, org.slf4j.event.Level level) {
        context.getLogger("dev.quorumvip").setLevel(Level.convertAnSLF4JLevel(level));
    }

    public static Encoder<ILoggingEvent> text(String pattern) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setPattern(pattern);
        return encoder;
    }

    public static Encoder<ILoggingEvent> json() {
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
