package dev.quorumvip.elect.consul;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.quorumvip.agent.testkit.Ports;
import dev.quorumvip.elect.config.ConsulTlsFiles;
import dev.quorumvip.elect.config.TokenSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class HttpConsulPortTest {
    private static final byte[] NOTHING = {};
    private static final ConsulTlsFiles PLAIN = new ConsulTlsFiles(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), true);

    private final ServerSocket server;
    private final URI endpoint;
    private final HttpConsulPort port;

    HttpConsulPortTest() throws IOException {
        server = new ServerSocket(Ports.free(), 5, InetAddress.getLoopbackAddress());
        endpoint = URI.create("http://127.0.0.1:" + server.getLocalPort());
        port = new HttpConsulPort(List.of(endpoint), new TokenSource.None(), Optional.empty(), PLAIN);
    }

    @AfterEach
    void close() throws IOException {
        port.close();
        server.close();
    }

    @Test
    void returnsStatusIndexAndBody() throws Exception {
        answer("HTTP/1.1 404 Not Found\r\nX-Consul-Index: 7\r\nContent-Length: 4\r\n\r\nnone");
        assertThat(port.send(endpoint, "GET", "/v1/kv/k", NOTHING, Duration.ofSeconds(20)))
                .isEqualTo(new ConsulPort.Reply(404, 7, "none"));
    }

    @Test
    void limitsTheTimeForTheBodyToo() {
        answer("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n[{");
        assertThat(asking(Duration.ofMillis(300)).text()).contains("no answer within 300 ms");
    }

    @Test
    void limitsTheSizeOfTheBody() {
        answer("HTTP/1.1 200 OK\r\nContent-Length: 20000000\r\n\r\n" + " ".repeat(4 << 20));
        assertThat(asking(Duration.ofSeconds(20)).text()).contains("exceeds", "3145728");
    }

    @Test
    void reportsThatNobodyListens() throws IOException {
        server.close();
        assertThat(asking(Duration.ofSeconds(20)).text()).contains("connection refused. Check that Consul");
    }

    @Test
    void saysWhyAFileCannotBeRead(@TempDir Path directory) throws IOException {
        Path none = directory.resolve("none");
        Path file = Files.createFile(directory.resolve("file"));
        ConsulTlsFiles tls = new ConsulTlsFiles(
                Optional.empty(), Optional.of(file), Optional.empty(), Optional.empty(), Optional.empty(), true);
        URI secure = URI.create("https://127.0.0.1:" + server.getLocalPort());
        Duration limit = Duration.ofSeconds(20);
        try (HttpConsulPort broken =
                new HttpConsulPort(List.of(endpoint, secure), new TokenSource.InFile(none), Optional.empty(), tls)) {
            assertThat(catchThrowableOfType(
                                    ConsulException.class, () -> broken.send(endpoint, "GET", "/", NOTHING, limit))
                            .text())
                    .isEqualTo("the token file cannot be read: " + none + ": no such file or directory");
            assertThat(catchThrowableOfType(
                                    ConsulException.class, () -> broken.send(secure, "GET", "/", NOTHING, limit))
                            .text())
                    .isEqualTo("a TLS certificate or key cannot be read: " + file + ": not a directory");
        }
    }

    private ConsulException asking(Duration limit) {
        ConsulException refused = catchThrowableOfType(
                ConsulException.class, () -> port.send(endpoint, "GET", "/v1/kv/k", NOTHING, limit));
        assertThat(refused.trouble()).isEqualTo(ConsulTrouble.UNREACHABLE);
        return refused;
    }

    /** Sends this to the first client, and keeps the connection open until the client closes it. */
    private void answer(String text) {
        Thread.ofVirtual().start(() -> {
            try (Socket socket = server.accept()) {
                socket.getOutputStream().write(text.getBytes(US_ASCII));
                while (socket.getInputStream().read() >= 0) {
                    // The request makes no difference.
                }
            } catch (IOException e) {
                // The test is over.
            }
        });
    }
}
