package dev.quorumvip.agent.raft.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeaderBlockTest {
    private static Map<String, String> read(String hex) throws Http2Exception {
        return HeaderBlock.read(ByteBuffer.wrap(HexFormat.of().parseHex(hex.replaceAll("\\s", ""))));
    }

    @Test
    void readsWhatItWrites() throws Exception {
        String long1 = "x".repeat(126);
        String long2 = "y".repeat(127);
        String long3 = "z".repeat(70_000);

        byte[] block = HeaderBlock.write(":path", "/a/b", "one", long1, "two", long2, "three", long3, "empty", "");

        assertThat(HeaderBlock.read(ByteBuffer.wrap(block)))
                .isEqualTo(Map.of(":path", "/a/b", "one", long1, "two", long2, "three", long3, "empty", ""));
    }

    @Test
    void readsFieldsInEachForm() throws Exception {
        assertThat(read(
                        "82 86" // :method: POST is of no interest here, and neither is :scheme: http
                                + "44 05 2f612f62 63" // :path with its name by number, for the table
                                + "0f 10 04 67 7a 69 70" // accept-encoding by number 31, for no table
                                + "00 03 666f6f 03 626172" // foo: bar
                                + "10 01 61 01 62" // a: b, which is never to go into a table
                                + "40 01 63 01 64" // c: d, for the table
                                + "3f e1 1f")) // how large that table is
                .isEqualTo(Map.of(":path", "/a/bc", "foo", "bar", "a", "b", "c", "d"));
    }

    @Test
    void readsStatus() throws Exception {
        assertThat(read("88")).isEqualTo(Map.of(":status", "200"));
        assertThat(read("8d")).isEqualTo(Map.of(":status", "404"));
        assertThat(read("08 03 353033")).isEqualTo(Map.of(":status", "503"));
    }

    /** RFC 7541 appendix C.4.1: www.example.com in 12 bytes. */
    @Test
    void leavesOutValuesInHuffmansCode() throws Exception {
        assertThat(read("41 8c f1e3c2e5f23a6ba0ab90f4ff 00 01 61 01 62")).isEqualTo(Map.of("a", "b"));
    }

    @ParameterizedTest
    @CsvSource({
        "80, field 0",
        "be, field 62",
        "7f 00, field 63",
        "00 03 66, ends too early",
        "00 7f, ends too early",
        "00 7f ff ff ff ff ff 7f, more than 28 bits",
    })
    void refusesWhatIsNoHeader(String hex, String reason) {
        assertThatThrownBy(() -> read(hex)).isInstanceOf(Http2Exception.class).hasMessageContaining(reason);
    }
}
