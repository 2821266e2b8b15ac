package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.linux.process.OneLine;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads one HTTP/1.x answer (RFC 9112). The size of each part is limited. */
final class HttpAnswerReader {
    /**
     * The parts of an answer that a check uses.
     *
     * @param location the {@code Location} header
     * @param body the first 64 KiB of the body. Bytes that are not UTF-8 are replaced
     * @param fromApiServer whether it has the header {@code Audit-Id}, which a Kubernetes API server adds to every answer
     */
    record HttpAnswer(int status, Optional<String> location, String body, boolean fromApiServer) {}

    /** The rest of a longer body is not read. */
    static final int MAX_BODY = 65_536;

    private static final int MAX_LINE = 8_192;
    private static final int MAX_HEADERS = 100;

    /** Answers such as 100 Continue and 103 Early Hints, which come before the final one. */
    private static final int MAX_INTERIM_ANSWERS = 10;

    /** RFC 9112 §4. Many servers leave out the reason phrase and the space before it. */
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] ([1-9][0-9]{2})( .*)?", Pattern.DOTALL);

    private static final Pattern HEADER = Pattern.compile("([^\\s:]+):(.*)", Pattern.DOTALL);
    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");
    private static final Pattern CHUNK_SIZE = Pattern.compile("([0-9A-Fa-f]{1,15})[ \\t]*(;.*)?", Pattern.DOTALL);

    private final InputStream in;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();

    /** @param in should be buffered, because it is read byte by byte */
    HttpAnswerReader(InputStream in) {
        this.in = in;
    }

    /**
     * Reads a complete answer, or up to the longest body.
     *
     * @param toHead whether this answers a HEAD request. It then has no body, whatever its headers say
     * @throws EOFException if the connection ends within the answer
     * @throws HttpFormatException if it is not an HTTP answer
     */
    HttpAnswer read(boolean toHead) throws IOException {
        int status = readStatus();
        Map<String, String> headers = readHeaders();
        for (int i = 0; isInterim(status); i++) {
            if (i == MAX_INTERIM_ANSWERS) {
                throw new HttpFormatException("the server sent only interim responses, the last with status " + status);
            }
            status = readStatus();
            headers = readHeaders();
        }
        // RFC 9112 §6.3
        if (!toHead && status >= 200 && status != 204 && status != 304) {
            readBody(headers);
        }
        return new HttpAnswer(
                status,
                Optional.ofNullable(headers.get("location")),
                body.toString(StandardCharsets.UTF_8),
                headers.containsKey("audit-id"));
    }

    private static boolean isInterim(int status) {
        return status < 200 && status != 101;
    }

    private int readStatus() throws IOException {
        String line = readLine();
        Matcher matcher = STATUS_LINE.matcher(line);
        if (!matcher.matches()) {
            throw new HttpFormatException("the response begins with '" + OneLine.of(line, 40) + "'");
        }
        return Integer.parseInt(matcher.group(1));
    }

    /** The headers by their name in lower case. The last one of a name counts. */
    private Map<String, String> readHeaders() throws IOException {
        Map<String, String> headers = new TreeMap<>();
        for (int i = 0; ; i++) {
            String line = readLine();
            if (line.isEmpty()) {
                return headers;
            }
            Matcher matcher = HEADER.matcher(line);
            if (i == MAX_HEADERS || !matcher.matches()) {
                throw new HttpFormatException(
                        i == MAX_HEADERS ? "too many headers" : "invalid header '" + OneLine.of(line, 40) + "'");
            }
            headers.put(
                    matcher.group(1).toLowerCase(Locale.ROOT), matcher.group(2).strip());
        }
    }

    private void readBody(Map<String, String> headers) throws IOException {
        String length = headers.get("content-length");
        if (headers.getOrDefault("transfer-encoding", "")
                .toLowerCase(Locale.ROOT)
                .contains("chunked")) {
            readChunks();
        } else if (length == null) {
            readUntilClosed();
        } else if (LENGTH.matcher(length).matches()) {
            readExactly(Long.parseLong(length));
        } else {
            throw new HttpFormatException("invalid Content-Length '" + OneLine.of(length, 40) + "'");
        }
    }

    /** A reset also ends such a body: the kernel sends one if the server exits without having read the request. */
    private void readUntilClosed() throws IOException {
        try {
            for (int c = in.read(); c >= 0; c = body.size() < MAX_BODY ? in.read() : -1) {
                body.write(c);
            }
        } catch (SocketException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
        }
    }

    /** RFC 9112 §7.1 */
    private void readChunks() throws IOException {
        while (true) {
            String line = readLine();
            Matcher matcher = CHUNK_SIZE.matcher(line);
            if (!matcher.matches()) {
                throw new HttpFormatException("invalid chunk size '" + OneLine.of(line, 40) + "'");
            }
            long size = Long.parseLong(matcher.group(1), 16);
            if (size == 0) {
                readHeaders(); // trailers
                return;
            }
            readExactly(size);
            if (body.size() == MAX_BODY) {
                return;
            }
            if (!readLine().isEmpty()) {
                throw new HttpFormatException("a chunk is longer than its declared size");
            }
        }
    }

    /** Reads this many bytes of the body, or less if the body gets too long. */
    private void readExactly(long length) throws IOException {
        int wanted = (int) Math.min(length, MAX_BODY - body.size());
        byte[] bytes = in.readNBytes(wanted);
        if (bytes.length < wanted) {
            throw new EOFException();
        }
        body.writeBytes(bytes);
    }

    /** Returns the line without its end. */
    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new EOFException();
            }
            if (line.length() == MAX_LINE) {
                throw new HttpFormatException("a line is longer than " + MAX_LINE + " characters");
            }
            line.append((char) c);
        }
        int end = line.length() - 1;
        return end >= 0 && line.charAt(end) == '\r' ? line.substring(0, end) : line.toString();
    }

    /** An answer is not valid HTTP. The message says why. */
    static final class HttpFormatException extends IOException {
        HttpFormatException(String message) {
            super(message);
        }
    }
}
