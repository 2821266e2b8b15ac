package dev.quorumvip.agent.linux.process;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.Libc;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the start of a program's output, and discards the rest.
 *
 * <p>The JDK closes its own pipes when a program exits, so that SIGPIPE kills the program's background processes at their
 * next write. This pipe stays readable for as long as any process can write to it.
 */
final class OutputPipe implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OutputPipe.class);

    /** The maximum number of bytes to read between two checks of the clock. */
    private static final int MOST_AT_ONCE = 1 << 20;

    private final int readEnd;
    private final int mostBytes;
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

    private final @Nullable Predicate<String> wantedLines;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private long skipped;

    private OutputPipe(int readEnd, int mostBytes, @Nullable Predicate<String> wantedLines) {
        this.wantedLines = wantedLines;
        this.mostBytes = mostBytes;
        this.readEnd = readEnd;
    }

    /** @param wantedLines keeps only the complete lines that it accepts; null keeps all output */
    static OutputPipe open(int mostBytes, @Nullable Predicate<String> wantedLines) throws IOException {
        int[] ends = new int[2];
        if (Libc.pipe2(ends, Libc.O_CLOEXEC | Libc.O_NONBLOCK) < 0) {
            throw new IOException("the program cannot be started: " + Errno.describe(Libc.errno()));
        }
        Libc.close(ends[1]);
        return new OutputPipe(ends[0], mostBytes, wantedLines);
    }

    /** Opening this file gives a new, blocking end of the pipe, for writing or for reading. */
    File file() {
        return new File("/proc/self/fd/" + readEnd);
    }

    /** Reads the available output without blocking. Returns whether more may come. */
    boolean drain() {
        byte[] part = new byte[8_192];
        for (int taken = 0; taken < MOST_AT_ONCE; ) {
            int read = (int) Libc.read(readEnd, part, part.length);
            if (read <= 0) {
                return read < 0;
            }
            if (wantedLines == null) {
                keep(part, read);
            } else {
                keepLines(part, read, wantedLines);
            }
            taken += read;
        }
        return true;
    }

    private void keep(byte[] bytes, int length) {
        kept.write(bytes, 0, Math.min(length, mostBytes - kept.size()));
    }

    private void keepLines(byte[] bytes, int length, Predicate<String> wanted) {
        int start = 0;
        for (int i = 0; i < length; i++) {
            if (bytes[i] == '\n') {
                line.write(bytes, start, i + 1 - start);
                start = i + 1;
                if (wanted.test(line.toString(StandardCharsets.UTF_8).stripTrailing())) {
                    keep(line.toByteArray(), line.size());
                } else {
                    skipped += line.size();
                }
                line.reset();
            }
        }
        line.write(bytes, start, Math.clamp(mostBytes - line.size(), 0, length - start));
    }

    /** The bytes that were kept, or skipped as unwanted lines. */
    long size() {
        return kept.size() + skipped;
    }

    String text() {
        return kept.toString(StandardCharsets.UTF_8).strip();
    }

    /** If background processes remain, a {@code cat} discards their output. It exits when they do, and may outlive the agent. */
    @Override
    public void close() {
        try {
            if (drain()) {
                ProcessBuilder sink = new ProcessBuilder("cat")
                        .directory(new File("/"))
                        .redirectInput(file())
                        .redirectOutput(Redirect.DISCARD)
                        .redirectError(Redirect.DISCARD);
                sink.environment().clear();
                sink.start();
            }
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .log("a program's background processes will be killed if they write output: redirect it");
        } finally {
            Libc.close(readEnd);
        }
    }
}
