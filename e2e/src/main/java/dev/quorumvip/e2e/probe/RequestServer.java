package dev.quorumvip.e2e.probe;

import dev.quorumvip.e2e.net.NetworkNamespace;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A server for TCP and UDP that records each request of a {@link RequestClient}. The kernel's ACKs are its only replies. */
final class RequestServer implements AutoCloseable {
    private static final int LONGEST_REQUEST = 200;

    private final String name;
    private final ServedRequests served;
    private final DatagramSocket udp;
    private final ServerSocket tcp;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    RequestServer(String name, NetworkNamespace namespace, int port, ServedRequests served) throws Exception {
        this.name = name;
        this.served = served;
        this.udp = namespace.call(() -> new DatagramSocket(port));
        this.tcp = namespace.call(() -> new ServerSocket(port));
    }

    void start() {
        untilClosed(this::receive);
        untilClosed(this::accept);
    }

    private void receive() throws IOException {
        byte[] buffer = new byte[LONGEST_REQUEST];
        DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
        while (true) {
            packet.setLength(buffer.length);
            udp.receive(packet);
            record(new String(buffer, 0, packet.getLength(), StandardCharsets.UTF_8).strip());
        }
    }

    private void accept() throws IOException {
        while (true) {
            Socket connection = tcp.accept();
            connections.add(connection);
            untilClosed(() -> read(connection));
        }
    }

    private void read(Socket connection) throws IOException {
        try (connection;
                BufferedReader lines = new BufferedReader(
                        new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                record(line);
            }
        } finally {
            connections.remove(connection);
        }
    }

    private void record(String request) {
        String[] parts = request.split(" ", 2);
        if (parts.length == 2) {
            Instant sentAt = Instant.EPOCH.plusNanos(Long.parseLong(parts[0]));
            served.add(new ServedRequests.Request(name, parts[1].intern(), sentAt, Instant.now()));
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private void untilClosed(Work work) {
        Thread.ofPlatform().name("server-" + name).daemon().start(() -> {
            try {
                work.run();
            } catch (IOException e) {
                // The socket was closed, or the client has reset the connection.
            }
        });
    }

    @Override
    public void close() throws IOException {
        udp.close();
        tcp.close();
        for (Socket connection : connections) {
            connection.close();
        }
    }
}
