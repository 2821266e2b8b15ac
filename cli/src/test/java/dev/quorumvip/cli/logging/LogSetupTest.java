package dev.quorumvip.cli.logging;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorumvip.agent.app.config.LogFormat;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.runtime.MemberNames;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

@Timeout(120)
class LogSetupTest {
    private final PrintStream stderr = System.err;
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();

    @AfterEach
    void restoreLogging() {
        System.setErr(stderr);
        TestLogging.restore();
    }

    @Test
    void textEndsInKeyValues() {
        apply(LogFormat.TEXT, Level.INFO);

        ours().atInfo().addKeyValue("vip", "192.0.2.9").addKeyValue("epoch", 3).log("bound");

        assertThat(lines())
                .singleElement()
                .asString()
                .matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}\\S+ INFO  Lease bound"
                        + " vip=\"192.0.2.9\" epoch=\"3\"");
    }

    @Test
    void repeatedErrorsAreLimitedButTransitionsAreNot() {
        apply(LogFormat.TEXT, Level.INFO);

        for (int i = 0; i < 100; i++) {
            ours().atWarn().addKeyValue("vip", "web").log("cannot bind");
            ours().info("bound");
        }
        ours().atWarn().addKeyValue("vip", "db").log("cannot bind");

        List<String> lines = lines();
        assertThat(lines).filteredOn(line -> line.contains("vip=\"web\"")).hasSize(5);
        assertThat(lines).filteredOn(line -> line.contains(" INFO ")).hasSize(100);
        assertThat(lines.getLast()).endsWith("cannot bind vip=\"db\" suppressed=\"95\"");
    }

    @Test
    void membersAppearByName() {
        apply(LogFormat.TEXT, Level.INFO);
        NodeId known = new NodeId(7100000000000L);
        MemberNames.update(List.of(new MemberNames.Named(known, "db1", "192.0.2.1:8800")));
        try {
            ours().atInfo()
                    .addKeyValue("node", known)
                    .addKeyValue("voter", new NodeId(72))
                    .log("ids");
            ours().atInfo()
                    .addKeyValue("node", new InetSocketAddress("192.0.2.1", 8800))
                    .log("address");
            ours().atInfo()
                    .addKeyValue("node", known)
                    .addKeyValue("name", "db1")
                    .log("joined");
            ours().atInfo().addKeyValue("step", List.of(known, 12345678)).log("text");
        } finally {
            MemberNames.update(List.of());
        }

        assertThat(lines())
                .map(line -> line.substring(line.indexOf("Lease ")))
                .containsExactly(
                        "Lease ids node=\"db1\" voter=\"72\"",
                        "Lease address node=\"db1\" address=\"192.0.2.1:8800\"",
                        "Lease joined node=\"7100000000000\" name=\"db1\"",
                        "Lease text step=\"[db1, 12345678]\"");
    }

    @Test
    void aRequestThatReachesAClosingPeerIsNoError() {
        apply(LogFormat.TEXT, Level.INFO);
        Logger ratis = LoggerFactory.getLogger("org.apache.ratis.server.RaftServer$Division");

        ratis.error("Failed appendEntries", new ServerNotReadyException("current state is CLOSING"));
        assertThat(lines()).isEmpty();

        ratis.error("Failed appendEntries", new IOException("No space left on device"));
        ours().error("cannot start", new ServerNotReadyException("current state is CLOSED"));
        assertThat(lines()).filteredOn(line -> line.contains(" ERROR ")).hasSize(2);
    }

    @Test
    void jsonIsOneObjectALine() throws IOException {
        apply(LogFormat.JSON, Level.INFO);

        ours().atInfo().addKeyValue("vip", "192.0.2.9").log("two\nlines of {}", "text");
        ours().atWarn().setCause(new IllegalStateException("why")).log("failed");

        assertThat(lines()).hasSize(2);
        JsonNode first = new ObjectMapper().readTree(lines().getFirst());
        assertThat(first.path("level").asText()).isEqualTo("INFO");
        assertThat(first.path("formattedMessage").asText()).isEqualTo("two\nlines of text");
        assertThat(first.path("kvpList").toString()).contains("192.0.2.9");
        assertThat(first.path("timestamp").asLong()).isPositive();
        assertThat(new ObjectMapper()
                        .readTree(lines().get(1))
                        .path("throwable")
                        .path("message")
                        .asText())
                .isEqualTo("why");
    }

    @Test
    void levelIsThatOfOurOwnLoggersOnly() {
        apply(LogFormat.TEXT, Level.DEBUG);

        assertThat(ours().isDebugEnabled()).isTrue();
        assertThat(ours().isTraceEnabled()).isFalse();
        Logger noisy = LoggerFactory.getLogger("org.apache.ratis.grpc.server.GrpcLogAppender");
        assertThat(noisy.isErrorEnabled()).isTrue();
        assertThat(noisy.isWarnEnabled()).isFalse();
    }

    @Test
    void aReaderThatStallsHoldsNobodyUpAndLearnsWhatItMissed() {
        apply(LogFormat.TEXT, Level.INFO);
        String filler = "x".repeat(LogQueue.CAPACITY / 10);

        // Each write needs this lock.
        synchronized (written) {
            for (int number = 0; number < 25; number++) {
                ours().info("{} {}", filler, number);
            }
            assertThat(LogQueue.STANDARD_ERROR.drain()).isFalse();
        }
        awaitWritten(); // The warning is queued meanwhile.

        List<String> ends =
                lines().stream().map(line -> line.replace(filler, "")).toList();
        assertThat(ends).hasSize(11);
        assertThat(ends.get(9)).endsWith(" 9 ");
        assertThat(ends.getLast()).contains("log lines were dropped", "lines=\"15\"");
    }

    @Test
    void anInterruptedThreadWaitsForItsLastLine() {
        apply(LogFormat.TEXT, Level.INFO);
        ours().error("the end");
        Thread.currentThread().interrupt();

        awaitWritten();

        assertThat(Thread.interrupted()).isTrue();
    }

    /** One call waits only for a second. */
    private static void awaitWritten() {
        while (!LogQueue.STANDARD_ERROR.drain()) {
            Thread.onSpinWait();
        }
    }

    private void apply(LogFormat format, Level level) {
        System.setErr(new PrintStream(written, true, StandardCharsets.UTF_8));
        LogSetup.apply(format, level);
    }

    private static Logger ours() {
        return LoggerFactory.getLogger("dev.quorumvip.agent.Lease");
    }

    private List<String> lines() {
        awaitWritten();
        return written.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
