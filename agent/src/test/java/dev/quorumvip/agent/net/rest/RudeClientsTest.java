package dev.quorumvip.agent.net.rest;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Clients that are slow, greedy, broken or hostile. The server answers or drops each of them in time, and keeps serving the
 * others.
 */
@Timeout(120)
class RudeClientsTest {
    /** Far less than is sent, but enough to read the rest quickly. */
    private static final int SMALL = 64 * 1024;

    RunningServer server = newServer(RunningServer.PATIENCE);

    RunningServer newServer(Duration writing) {
        return new RunningServer(RunningServer.PATIENCE, writing);
    }

    int hugeMegabytes() {
        return 20;
    }

    private void dropSlowReadersSoon() {
        server.close();
        server = newServer(Duration.ofSeconds(4));
    }

    @AfterEach
    void othersAreStillServed() throws Exception {
        assertThat(server.get("/livez").statusCode()).isEqualTo(200);
        assertThat(server.plane.specs).isEmpty();
        server.close();
    }

    @Test
    void refusesABodyThatIsTooLarge() throws Exception {
        String body = "{\"vip\":\"" + " ".repeat(HttpLimits.BODY_BYTES) + "\"}";

        assertThat(server.put("/vip", body).statusCode()).isEqualTo(413);
        assertThat(server.put("/vip", body).body()).contains("BODY_TOO_LARGE");
    }

    @Test
    void answersAClientThatSendsAllOfAHugeBodyBeforeItReads() throws Exception {
        try (Socket socket = server.connect()) {
            OutputStream out = socket.getOutputStream();
            out.write(("PUT /vip HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + hugeMegabytes() + "000000\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            for (int megabytes = 0; megabytes < hugeMegabytes(); megabytes++) {
                out.write(new byte[1_000_000]);
            }

            assertThat(socket.getInputStream().readNBytes(12))
                    .asString(StandardCharsets.US_ASCII)
                    .isEqualTo("HTTP/1.1 413");
        }
    }

    @Test
    void acceptsABodyOfExactlyTheLimit() throws Exception {
        String body = "{\"vip\":\"\"}";

        assertThat(server.put("/vip", body + " ".repeat(HttpLimits.BODY_BYTES - body.length()))
                        .statusCode())
                .isEqualTo(202);
        assertThat(server.put("/vip", body + " ".repeat(HttpLimits.BODY_BYTES - body.length() + 1))
                        .statusCode())
                .isEqualTo(413);
    }

    @Test
    void theSenderOfAMegabyteCanReadTheError() throws Exception {
        assertThat(server.put("/vip", "x".repeat(1 << 20)).statusCode()).isEqualTo(413);
    }

    @Test
    void refusesAnEndlessChunkedBody() throws Exception {
        try (Socket socket = server.connect()) {
            write(socket, "PUT /vip HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n");
            String chunk = "1000\r\n" + "x".repeat(0x1000) + "\r\n";
            try {
                while (true) {
                    write(socket, chunk);
                }
            } catch (SocketException dropped) {
                // Only the server ends this loop.
            }
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void dropsAClientThatSendsNothing() throws Exception {
        try (Socket socket = server.connect()) {
            assertThat(answer(socket)).isEmpty();
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void dropsAClientThatSendsHalfTheHeaders() throws Exception {
        try (Socket socket = server.connect()) {
            write(socket, "GET /status HTTP/1.1\r\nHost:");
            assertThat(answer(socket)).isEmpty();
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void dropsAClientThatSendsHalfTheBody() throws Exception {
        try (Socket socket = server.connect()) {
            write(socket, "PUT /vip HTTP/1.1\r\nHost: x\r\nContent-Length: 20\r\n\r\n{\"vip\":");
            assertThat(answer(socket)).isEmpty();
        }
    }

    @Test
    void ignoresABodyThatIsShorterThanAnnounced() throws Exception {
        try (Socket socket = server.connect()) {
            // The JSON is complete, but the body should be longer.
            write(socket, "PUT /vip HTTP/1.1\r\nHost: x\r\nContent-Length: 40\r\n\r\n{\"vip\":\"10.0.0.5/24\"}");
            socket.shutdownOutput();
            assertThat(answer(socket)).isEmpty();
        }
    }

    @Test
    void answersAClientThatHasClosedItsSide() throws Exception {
        try (Socket socket = server.connect()) {
            write(socket, "GET /status HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
            socket.shutdownOutput();
            assertThat(answer(socket)).startsWith("HTTP/1.1 200 ").contains("\"leader_id\":12");
        }
    }

    @Test
    void dropsEndlessHeaders() throws Exception {
        try (Socket socket = server.connect()) {
            try {
                write(socket, "GET /status HTTP/1.1\r\n");
                for (int i = 0; i < 1000; i++) {
                    write(socket, "X-" + i + ": " + "x".repeat(100) + "\r\n");
                }
                write(socket, "\r\n");
                assertThat(answer(socket)).isEmpty();
            } catch (SocketException dropped) {
                // The server may close the connection before everything is written.
            }
        }
    }

    @Test
    void servesOthersDespiteManyUnfinishedRequests() throws Exception {
        List<Socket> halfOpen = new ArrayList<>();
        try {
            for (int i = 0; i < 100; i++) {
                Socket socket = server.connect();
                halfOpen.add(socket);
                write(socket, "PUT /vip HTTP/1.1\r\nContent-Le");
            }
            assertThat(server.get("/status").statusCode()).isEqualTo(200);
        } finally {
            for (Socket socket : halfOpen) {
                socket.close();
            }
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void dropsAClientThatDoesNotReadItsAnswer() throws Exception {
        dropSlowReadersSoon();
        fillEvents(40, 300_000);
        try (Socket socket = server.connect()) {
            socket.setReceiveBufferSize(SMALL);
            write(socket, "GET /v1/events?follow=false HTTP/1.1\r\nHost: x\r\n\r\n");
            stopReadingAt(socket, "xxx");
            assertThat(longAnswer(socket).endsWith("]}")).as("all of it").isFalse();
        }
    }

    @Test
    void refusesLargeResponsesWhileTooMuchIsUnread() throws Exception {
        fillEvents(40, 300_000);
        server.plane.moved(41, "db", "x".repeat(HttpLimits.WRITE_BYTES));
        String large = "/v1/events?follow=false&vip=db";
        assertThat(server.get(large).statusCode()).isEqualTo(200);
        try (Socket socket = server.connect()) {
            socket.setReceiveBufferSize(SMALL);
            write(socket, "GET /v1/events?follow=false HTTP/1.1\r\nHost: x\r\n\r\n");
            assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");

            assertThat(server.get(large).body()).contains("\"reason\":\"BUSY\"", "still reading");
            assertThat(server.get("/status").statusCode()).isEqualTo(200);
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void dropsAnEventStreamThatIsNotRead() throws Exception {
        dropSlowReadersSoon();
        try (Socket socket = server.connect()) {
            socket.setReceiveBufferSize(SMALL);
            fillEvents(40, 300_000);
            write(socket, "GET /v1/events HTTP/1.0\r\n\r\n");
            stopReadingAt(socket, "xxx");
            assertThat(longAnswer(socket).length()).as("not all of it").isLessThan(40 * 300_000 - 3);
        }
    }

    /** Reads up to this text, and then nothing until the server has closed the connection. */
    private static void stopReadingAt(Socket socket, String text) throws Exception {
        StringBuilder read = new StringBuilder();
        while (read.indexOf(text) < 0) {
            int next = socket.getInputStream().read();
            assertThat(next).as("after " + read).isNotNegative();
            read.append((char) next);
        }
        assertThatExceptionOfType(SocketException.class).isThrownBy(() -> {
            while (true) {
                write(socket, " ");
                Thread.sleep(100);
            }
        });
    }

    @Test
    void reusesThePlacesOfClosedStreams() throws Exception {
        List<EventReader> readers = new ArrayList<>();
        for (int i = 0; i < HttpLimits.STREAMS; i++) {
            readers.add(EventReader.open(server, "/v1/events"));
            readers.getLast().next();
        }
        try (EventReader oneTooMany = EventReader.open(server, "/v1/events")) {
            assertThat(oneTooMany.statusLine).isEqualTo("HTTP/1.1 503 Service Unavailable");
            assertThat(oneTooMany.headers).contains("Retry-after: 1");
            assertThat(oneTooMany.rest()).contains("\"reason\":\"BUSY\"", "32 streams");
        }
        assertThat(server.get("/v1/events?follow=false").statusCode())
                .as("a list takes no place")
                .isEqualTo(200);
        for (EventReader reader : readers) {
            reader.close();
        }
        for (int i = 0; i < HttpLimits.STREAMS; i++) {
            readers.set(i, reopened());
        }
        for (EventReader reader : readers) {
            reader.close();
        }
    }

    /** The server sees that a stream was closed when it writes to it. */
    private EventReader reopened() throws Exception {
        EventReader reader = EventReader.open(server, "/v1/events");
        while (!reader.statusLine.equals("HTTP/1.1 200 OK")) {
            reader.close();
            Thread.sleep(50);
            reader = EventReader.open(server, "/v1/events");
        }
        return reader;
    }

    @Test
    void servesOthersDespiteClientsThatDoNotRead() throws Exception {
        List<Socket> idle = new ArrayList<>();
        try {
            for (int i = 0; i < HttpLimits.STREAMS; i++) {
                Socket socket = server.connect();
                idle.add(socket);
                socket.setReceiveBufferSize(SMALL);
                write(socket, "GET /v1/events HTTP/1.0\r\n\r\n");
            }
            fillEvents(10, 100_000);
            for (int i = 0; i < 50; i++) {
                assertThat(server.get("/status").statusCode()).isEqualTo(200);
            }
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    private void fillEvents(int count, int size) {
        for (int i = 1; i <= count; i++) {
            server.plane.moved(i, "web", "x".repeat(size));
        }
    }

    @Test
    void survivesGarbage() throws Exception {
        RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(7);
        for (int round = 0; round < 50; round++) {
            byte[] garbage = new byte[random.nextInt(1, 400)];
            random.nextBytes(garbage);
            try (Socket socket = server.connect()) {
                socket.getOutputStream().write(garbage);
                socket.getOutputStream().write("\r\n\r\n".getBytes(US_ASCII));
                socket.shutdownOutput();
                assertThat(answer(socket)).doesNotContain("200 OK");
            } catch (SocketException dropped) {
                // The server may close the connection before everything is written.
            }
        }
    }

    static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(US_ASCII));
        socket.getOutputStream().flush();
    }

    /** The same for some megabytes. */
    private static String longAnswer(Socket socket) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        try {
            socket.getInputStream().transferTo(answer);
        } catch (SocketException reset) {
            return answer.toString(US_ASCII);
        }
        return answer.toString(US_ASCII);
    }

    /** Everything until the server closes or resets the connection. */
    static String answer(Socket socket) throws IOException {
        InputStream in = socket.getInputStream();
        StringBuilder answer = new StringBuilder();
        try {
            for (int next = in.read(); next >= 0; next = in.read()) {
                answer.append((char) next);
            }
        } catch (SocketException reset) {
            return answer.toString();
        }
        return answer.toString();
    }
}
