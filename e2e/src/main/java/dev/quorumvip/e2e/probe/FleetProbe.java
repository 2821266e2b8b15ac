package dev.quorumvip.e2e.probe;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.NodeMac;
import dev.quorumvip.e2e.net.TestNetwork;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A client of very many virtual IPs, which are consecutive addresses: while it is told to, it pings each of them once a
 * round. Where each one is it knows from gratuitous ARP alone, as a neighbour table of its own: the kernel's is shared by
 * all namespaces and has not room for so many.
 *
 * <p>One real-time thread sends and reads. A reader that waits behind the agents would see announcements late, and ping
 * the old holder meanwhile.
 */
public final class FleetProbe implements AutoCloseable {
    private static final Duration BEAT = Duration.ofMillis(1);
    private static final int IDENTIFIER = 0x5150;
    private static final long UNKNOWN = 0;

    private final int first;
    private final FleetLog fleet;
    private final AtomicLongArray neighbours;
    private final AtomicLongArray movedAt;
    private final PacketSocket socket;
    private final Metronome sender;
    private final int beatsInRound;
    private final int client = Frames.ipv4(TestNetwork.CLIENT_ADDRESS);
    private volatile boolean pinging;
    private boolean inRound;
    private long round;

    private FleetProbe(TestNetwork network, String firstAddress, int size, Duration interval) throws Exception {
        this.first = Frames.ipv4(firstAddress);
        this.fleet = new FleetLog(size, interval);
        this.neighbours = new AtomicLongArray(size);
        this.movedAt = new AtomicLongArray(size);
        this.beatsInRound = Math.toIntExact(interval.dividedBy(BEAT));
        this.socket = PacketSocket.open(network.client(), Node.INTERFACE);
        this.sender = new Metronome("fleet-sender", BEAT, this::beat);
    }

    /**
     * Begins to listen; {@link #ping} has it ping as well.
     *
     * @param firstAddress of the virtual IPs, without prefix length
     * @param interval between two requests to one of them, whole milliseconds
     */
    public static FleetProbe start(TestNetwork network, String firstAddress, int size, Duration interval)
            throws Exception {
        FleetProbe probe = new FleetProbe(network, firstAddress, size, interval);
        probe.sender.start();
        return probe;
    }

    public FleetLog log() {
        return fleet;
    }

    /** Begins with the next round to ping, or stops after this one: it costs the machine what others would be measured by. */
    public void ping(boolean on) {
        pinging = on;
    }

    /** How many addresses were announced by anybody so far. */
    public int known() {
        int known = 0;
        for (int i = 0; i < fleet.size(); i++) {
            known += neighbours.get(i) == UNKNOWN ? 0 : 1;
        }
        return known;
    }

    /** Those that this node announced last. */
    public int[] indexesOf(NodeMac mac) {
        int[] found = new int[fleet.size()];
        int count = 0;
        for (int i = 0; i < fleet.size(); i++) {
            if (neighbours.get(i) == mac.value()) {
                found[count++] = i;
            }
        }
        return Arrays.copyOf(found, count);
    }

    /** When the node that announced this address last began to do so, on the clock of {@link System#nanoTime}. */
    public long movedAt(int index) {
        return movedAt.get(index);
    }

    /** Frames that this machine was too slow to look at; their replies would count as lost. */
    public long missedFrames() {
        return socket.dropped();
    }

    private void beat(long number) {
        socket.drain(this::received);
        int part = (int) (number % beatsInRound);
        if (part == 0) {
            inRound = pinging;
            round = inRound ? fleet.begins(System.nanoTime()) : round;
        }
        if (!inRound) {
            return;
        }
        for (int i = part; i < fleet.size(); i += beatsInRound) {
            long mac = neighbours.get(i);
            if (mac != UNKNOWN) {
                ask(new NodeMac(mac), i);
            }
        }
    }

    private void ask(NodeMac to, int index) {
        socket.send(Frames.echoRequestFrame(
                to, TestNetwork.CLIENT_MAC, client, first + index, (int) (round & 0xffff), IDENTIFIER));
    }

    private void received(byte[] frame) {
        Frames.Arp.parse(frame).filter(Frames.Arp::isGratuitous).ifPresent(arp -> {
            int index = arp.senderIp() - first;
            long mac = arp.senderMac().value();
            if (index >= 0 && index < fleet.size() && neighbours.get(index) != mac) {
                movedAt.set(index, System.nanoTime());
                neighbours.set(index, mac);
            }
        });
        Frames.EchoReply.parse(frame).ifPresent(reply -> {
            int index = reply.senderIp() - first;
            if (index >= 0 && index < fleet.size() && reply.identifier() == IDENTIFIER) {
                fleet.replied(index, reply.sequence());
            }
        });
    }

    @Override
    public void close() {
        sender.close();
        socket.close();
    }
}
