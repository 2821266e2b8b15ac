package dev.quorumvip.operator.runtime;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import dev.quorumvip.log.LogOutput;
import org.slf4j.LoggerFactory;

/** Sends the logs to standard error. The level is that of our own loggers; the libraries stay at WARN. */
public final class OperatorLogSetup {

    /** How logs are written. */
    public enum Format {
        /** For people. */
        text,
        /** A line of JSON each. */
        json
    }

    private OperatorLogSetup() {}

    public static void apply(Format format, org.slf4j.event.Level level) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        ConsoleAppender<ILoggingEvent> stderr = new ConsoleAppender<>();
        stderr.setTarget("System.err");
        LogOutput.install(
                context,
                stderr,
                format == Format.json ? LogOutput.json() : LogOutput.text(LogOutput.TEXT_PATTERN + "%ex"));
        // With the API server away it tells the stack of each attempt at each resource; that it is away is in other
        // logs.
        context.getLogger("io.javaoperatorsdk.operator.processing.event.EventProcessor")
                .setLevel(Level.ERROR);
        // The same of the Lease.
        context.getLogger("io.fabric8.kubernetes.client.extended.leaderelection")
                .setLevel(Level.ERROR);
        // That a version is an alpha one is ours to know.
        context.getLogger("io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils")
                .setLevel(Level.ERROR);
        LogOutput.setLevel(context, level);
    }
}
