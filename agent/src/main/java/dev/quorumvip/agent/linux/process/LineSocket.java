package dev.quorumvip.agent.linux.process;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** A connection to a Unix socket that carries lines of text. Only reading waits. One thread may read while another writes. */
final class LineSocket implements AutoCloseable {
    private final SocketChannel channel;

    private LineSocket(SocketChannel channel) {
        this.channel = channel;
    }

    /** Connects, and sends the first line. */
    static LineSocket open(Path path, String request) throws IOException {
        LineSocket socket = new LineSocket(SocketChannel.open(StandardProtocolFamily.UNIX));
        try {
            socket.channel.configureBlocking(false);
            if (!socket.channel.connect(UnixDomainSocketAddress.of(path)) && !socket.channel.finishConnect()) {
                throw new IOException("the socket is busy");
            }
            socket.send(request);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Drops the line if the peer's buffer is full. */
    void send(String line) throws IOException {
        channel.write(StandardCharsets.UTF_8.encode(line + "\n"));
    }

    /** The peer reads the end of its input, and can still answer. */
    void endOutput() throws IOException {
        channel.shutdownOutput();
    }

    /**
     * The next line; empty when the peer has closed the connection.
     *
     * @param timeout zero for none
     */
    Optional<String> read(Duration timeout) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        ByteBuffer one = ByteBuffer.allocate(1);
        try (Selector selector = Selector.open()) {
            channel.register(selector, SelectionKey.OP_READ);
            for (int count = channel.read(one); count >= 0; count = channel.read(one.clear())) {
                if (count > 0 && one.get(0) == '\n') {
                    return Optional.of(line.toString(StandardCharsets.UTF_8));
                } else if (count > 0) {
                    line.write(one.get(0));
                } else if (selector.select(ready -> {}, timeout.toMillis()) == 0 && !timeout.isZero()) {
                    throw new IOException("no answer within " + timeout.toSeconds() + " s");
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
