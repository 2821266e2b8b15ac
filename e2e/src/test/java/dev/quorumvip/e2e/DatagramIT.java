package dev.quorumvip.e2e;

import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.NodeMac;
import dev.quorumvip.e2e.probe.FrameTap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.pcap4j.core.PcapHandle;

/** Foreign, repeated and late datagrams on the cluster port: dropped, counted, and without any effect on the VIP. */
@Tag("thorough")
class DatagramIT extends SharedClusterFixture {
    private static final String DROPPED = "quorumvip_datagrams_dropped_total";
    private static final int COUNT = 500;

    /** The quickest that a real stranger would do it. */
    private static final Duration PACE = Duration.ofMillis(2);

    /** So many fit into the socket's buffer, however large each is, while the agent waits for a processor. */
    private static final int TOGETHER = 40;

    @Test
    void garbageIsDroppedAndCounted() throws Exception {
        Node victim = holder();
        double before = rest(victim).metric(DROPPED, "reason=");
        Instant start = Instant.now();
        SplittableRandom random = new SplittableRandom(7);
        try (DatagramSocket stranger = network.client().call(() -> new DatagramSocket())) {
            for (int sent = 0; sent < COUNT; sent++) {
                byte[] bytes = new byte[random.nextInt(0, 1_400)];
                random.nextBytes(bytes);
                stranger.send(new DatagramPacket(
                        bytes, bytes.length, InetAddress.getByName(victim.address()), StartOptions.CLUSTER_PORT));
                pause(victim, sent);
            }
        }
        awaitDropped(victim, before + COUNT);
        assertUninterrupted(victim, start);
    }

    @Test
    void replayedDatagramsAreDroppedAndCounted() throws Exception {
        Node victim = holder();
        List<byte[]> recorded = record(victim, victim.mac(), 50);
        double before = rest(victim).metric(DROPPED, "reason=");
        Instant start = Instant.now();
        resend(victim, recorded);
        Collections.reverse(recorded);
        resend(victim, recorded);
        awaitDropped(victim, before + 2.0 * recorded.size());
        assertUninterrupted(victim, start);
    }

    @Test
    void datagramsOfAnEarlierLifeAreAcceptedOnceAtMost() throws Exception {
        Node victim = allBut(holder()).getFirst();
        List<byte[]> recorded = record(victim, victim.mac(), 50);
        Node holder = holder();
        cluster.agent(victim).kill();
        cluster.start(victim);
        awaitAllReady();
        double before = rest(victim).metric(DROPPED, "reason=");
        Instant start = Instant.now();
        // What the restarted voter has not seen with its own eyes it may accept once, if its sender still lives: an old
        // renewal
        // only makes it promise too much. A second time it accepts nothing.
        resend(victim, recorded);
        resend(victim, recorded);
        awaitDropped(victim, before + recorded.size());
        assertUninterrupted(holder, start);
    }

    @Test
    void delayedAndReorderedDatagramsDoNoHarm() throws Exception {
        Node victim = allBut(holder()).getFirst();
        List<byte[]> held = new CopyOnWriteArrayList<>();
        network.cutOff(victim);
        try (FrameTap _ = FrameTap.open(
                network.hub(),
                victim.port(),
                "udp dst port " + StartOptions.CLUSTER_PORT,
                (frame, at) -> held.add(frame))) {
            awaitTrue("datagrams to the cut off node are on the wire", () -> held.size() > 20);
        } finally {
            network.heal(victim);
        }
        awaitAllReady();
        Instant start = Instant.now();
        Node holder = holder();
        List<byte[]> late = new ArrayList<>();
        for (byte[] frame : held) {
            byte[] redirected = frame.clone();
            System.arraycopy(victim.mac().bytes(), 0, redirected, 0, 6);
            late.add(redirected);
        }
        Collections.reverse(late);
        resend(victim, late);
        assertUninterrupted(holder, start);
    }

    /** Frames to the node's cluster port, as they pass the hub's side of its cable. */
    private List<byte[]> record(Node to, NodeMac destination, int count) throws Exception {
        List<byte[]> frames = new CopyOnWriteArrayList<>();
        String filter = "udp dst port " + StartOptions.CLUSTER_PORT + " and ether dst " + destination;
        try (FrameTap _ = FrameTap.open(network.hub(), to.port(), filter, (frame, at) -> frames.add(frame))) {
            awaitTrue("datagrams to record", () -> frames.size() >= count);
        }
        return new ArrayList<>(frames.subList(0, count));
    }

    private void resend(Node to, List<byte[]> frames) throws Exception {
        PcapHandle handle = FrameTap.openHandle(network.hub(), to.port());
        try {
            for (int sent = 0; sent < frames.size(); sent++) {
                handle.sendPacket(withoutChecksum(frames.get(sent)));
                pause(to, sent);
            }
        } finally {
            handle.close();
        }
    }

    /** Between two datagrams: what the kernel has no room for it drops itself, and no agent counts it. */
    private void pause(Node to, int sent) throws InterruptedException {
        Thread.sleep(PACE);
        if (sent % TOGETHER == 0) {
            awaitTrue(to + " has read what was sent", () -> unread(to) == 0);
        }
    }

    /** The bytes that wait at the agent's cluster port, by the columns of proc(5)'s {@code net/udp}. */
    private long unread(Node node) {
        String port = String.format(Locale.ROOT, ":%04X", StartOptions.CLUSTER_PORT);
        try (Stream<String> sockets =
                Files.lines(Path.of("/proc", Long.toString(cluster.agent(node).pid()), "net", "udp"))) {
            return sockets.map(line -> line.trim().split("\\s+"))
                    .filter(column -> column[1].endsWith(port))
                    .mapToLong(column -> Long.parseLong(column[4].substring(column[4].indexOf(':') + 1), 16))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A frame recorded on a virtual cable has a checksum that was left to hardware; 0 stands for none (RFC 768). */
    private static byte[] withoutChecksum(byte[] frame) {
        byte[] copy = frame.clone();
        int udp = 14 + (copy[14] & 0xf) * 4;
        copy[udp + 6] = 0;
        copy[udp + 7] = 0;
        return copy;
    }

    private void awaitDropped(Node node, double count) {
        awaitTrue(
                "%s datagrams dropped by %s".formatted(count, node),
                () -> rest(node).metric(DROPPED, "reason=") >= count);
    }
}
