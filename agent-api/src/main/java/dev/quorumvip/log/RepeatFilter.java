package dev.quorumvip.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.slf4j.event.KeyValuePair;

/** Applies the {@link RepeatLimit} to all warnings and errors, including those of libraries. */
final class RepeatFilter extends Filter<ILoggingEvent> {
    private final RepeatLimit limit;

    RepeatFilter(RepeatLimit limit) {
        this.limit = limit;
    }

    @Override
    public FilterReply decide(ILoggingEvent event) {
        if (!event.getLevel().isGreaterOrEqual(Level.WARN)) {
            return FilterReply.NEUTRAL;
        }
        List<KeyValuePair> pairs = new ArrayList<>(Objects.requireNonNullElse(event.getKeyValuePairs(), List.of()));
        IThrowableProxy cause = event.getThrowableProxy();
        String values =
                event.getFormattedMessage() + pairs + (cause == null ? "" : cause.getClassName() + cause.getMessage());
        OptionalLong dropped = limit.admit(event.getLoggerName(), String.valueOf(event.getMessage()), values);
        if (dropped.isEmpty()) {
            return FilterReply.DENY;
        }
        if (dropped.getAsLong() > 0 && event instanceof LoggingEvent line) {
            pairs.add(new KeyValuePair(RepeatLimit.SUPPRESSED, dropped.getAsLong()));
            line.setKeyValuePairs(pairs);
        }
        return FilterReply.NEUTRAL;
    }
}
