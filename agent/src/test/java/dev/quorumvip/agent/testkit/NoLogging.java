package dev.quorumvip.agent.testkit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.List;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Turns off the agent's log for a test class that would write thousands of lines. */
public final class NoLogging implements BeforeAllCallback, AfterAllCallback {
    private static final List<Logger> LOGGERS = List.of(
            (Logger) LoggerFactory.getLogger("dev.quorumvip"), (Logger) LoggerFactory.getLogger("io.micrometer"));

    @Override
    public void beforeAll(ExtensionContext context) {
        LOGGERS.forEach(logger -> logger.setLevel(Level.OFF));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        LOGGERS.forEach(logger -> logger.setLevel(null));
    }
}
