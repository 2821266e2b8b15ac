package dev.quorumvip.agent.net.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DatagramLogsTest {
    private static final ClusterAddress NEAR = ClusterAddress.parse("192.0.2.1:8800");
    private static final ClusterAddress FAR = ClusterAddress.parse("192.0.2.2:8800");

    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final Logger log = new LoggerContext().getLogger("datagrams");

    @BeforeEach
    void listen() {
        lines.start();
        log.addAppender(lines);
    }

    @Test
    void logsARefusalOnceUntilItChanges() {
        SendLog sendLog = new SendLog(log);
        sendLog.sent(NEAR);
        assertThat(lines.list).isEmpty();
        for (int i = 0; i < 10; i++) {
            sendLog.failed(NEAR, "Network is unreachable");
        }
        assertThat(lines.list).hasSize(1);
        sendLog.failed(FAR, "Network is unreachable");
        sendLog.failed(NEAR, "Operation not permitted");
        assertThat(lines.list).hasSize(3);
        for (int i = 0; i <= SendLog.RECOVERED_AFTER; i++) {
            sendLog.sent(NEAR);
        }
        assertThat(lines.list).hasSize(4);
        sendLog.failed(NEAR, "Operation not permitted");
        assertThat(lines.list).hasSize(5);
    }

    @Test
    void logsOnceIfOnlySomeDatagramsAreRefused() {
        SendLog sendLog = new SendLog(log);
        for (int i = 0; i < 2 * SendLog.RECOVERED_AFTER; i++) {
            sendLog.failed(NEAR, "Operation not permitted");
            sendLog.sent(NEAR);
        }
        assertThat(lines.list).hasSize(1);
    }
}
