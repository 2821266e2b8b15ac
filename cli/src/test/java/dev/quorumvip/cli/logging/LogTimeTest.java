package dev.quorumvip.cli.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.core.util.CachingDateFormatter;
import dev.quorumvip.log.LogOutput;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogTimeTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-03-01T09:30:00.000Z",
                "2026-03-01T09:30:00.120+01:00",
                "2026-12-31T23:59:59.999-03:30",
                "1970-01-01T00:00:00.001Z"
            })
    void hasTheSameLengthWithEachTime(String text) {
        OffsetDateTime time = OffsetDateTime.parse(text);
        var formatter = new CachingDateFormatter(LogOutput.TIME_FORMAT, ZoneOffset.from(time));

        assertThat(formatter.format(time.toInstant().toEpochMilli())).isEqualTo(text);
    }
}
