package dev.quorumvip.agent.linux.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.linux.probe.HttpAnswerReader.HttpFormatException;
import dev.quorumvip.agent.testkit.ParserProperty;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpAnswerPropertyTest {
    private static final String CHUNKED = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

    private static final List<byte[]> VALID = Stream.of(
                    "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok",
                    "HTTP/1.0 302 Found\nLocation: /elsewhere\n\nuntil the end",
                    "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 204\r\n\r\n",
                    CHUNKED + "2;a=b\r\nok\r\nA\r\n0123456789\r\n0\r\nTrailer: x\r\n\r\n")
            .map(HttpAnswerPropertyTest::bytes)
            .toList();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anyAnswerGivesAValueOrARefusal(long seed) {
        ParserProperty.check(
                seed, VALID, e -> e instanceof HttpFormatException || e instanceof EOFException, answer -> {
                    int status = new HttpAnswerReader(new ByteArrayInputStream(answer))
                            .read(false)
                            .status();
                    assertThat(status).isBetween(100, 999);
                    return true;
                });
    }

    /** A server that repeats the part after the bar for ever. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "|x",
                "|HTTP/1.1 100 Continue\r\n\r\n",
                "HTTP/1.1 200 OK\r\n|A: b\r\n",
                "HTTP/1.1 200 OK\r\n\r\n|x",
                "HTTP/1.1 200 OK\r\nContent-Length: 999999999999999999\r\n\r\n|x",
                CHUNKED + "|1\r\nx\r\n",
                CHUNKED + "fffffffffffffff\r\n|x",
                CHUNKED + "0\r\n|A: b\r\n"
            })
    void anEndlessAnswerIsNotReadToItsEnd(String pattern) throws Exception {
        int bar = pattern.indexOf('|');
        InputStream endless = new ByteArrayInputStream(
                bytes(pattern.substring(0, bar) + pattern.substring(bar + 1).repeat(100_000)));

        try {
            assertThat(new HttpAnswerReader(endless).read(false).body()).hasSize(HttpAnswerReader.MAX_BODY);
        } catch (HttpFormatException refusal) {
            assertThat(refusal)
                    .hasMessageMatching("a line is longer.*|the server sent only interim.*|too many headers");
        }
        assertThat(endless.available()).isPositive();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
