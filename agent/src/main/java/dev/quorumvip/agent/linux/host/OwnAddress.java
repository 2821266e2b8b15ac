package dev.quorumvip.agent.linux.host;

import dev.quorumvip.agent.linux.netlink.RtnlLinkTable;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.layer2.announcement.FrameListener;
import dev.quorumvip.agent.serving.layer2.announcement.FramePort;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException;
import dev.quorumvip.agent.serving.layer2.announcement.FramePorts;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourPacket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The address at which its peers reach this node. */
public record OwnAddress(InetAddress ip, FramePorts ports) {
    private static final Logger LOG = LoggerFactory.getLogger(OwnAddress.class);

    /**
     * How long to wait for each answer. A machine that has the address answers in less than a millisecond, but a probe
     * may be lost.
     */
    private static final int QUESTIONS = 3;

    private static final Duration PATIENCE = Duration.ofMillis(100);

    /**
     * Fails if this machine does not have the address. With net.ipv4.ip_nonlocal_bind the kernel would allow it, and a
     * copied machine would use the original's address.
     */
    public void requireHere() throws IOException {
        if (!isHere(ip)) {
            throw new IOException("no interface of this machine has " + ip.getHostAddress()
                    + ". If this member's address has changed, run 'quorumvip members readdress'");
        }
    }

    /** Whether an interface of this machine has the address. All of 127.0.0.0/8 counts. */
    public static boolean isHere(InetAddress ip) throws SocketException {
        return ip.isLoopbackAddress() || NetworkInterface.getByInetAddress(ip) != null;
    }

    /** Probes whether another machine has the address too. Empty if none answers or no probe can be sent. */
    public Optional<MacAddress> otherOwner() {
        try (RtnlLinkTable links = RtnlLinkTable.open()) {
            NetworkInterface here = NetworkInterface.getByInetAddress(ip);
            Optional<Link> link = here == null ? Optional.empty() : links.byName(here.getName());
            if (link.isEmpty() || link.get().mac().equals(MacAddress.ZERO)) {
                return Optional.empty();
            }
            // Linux answers ARP requests on each interface for the addresses of all interfaces.
            Set<MacAddress> own = links.list().stream().map(Link::mac).collect(Collectors.toSet());
            Ear ear = new Ear(ip, own, new CompletableFuture<>());
            try (FramePort port = ports.open(link.get().name(), ear)) {
                return ask(port, NeighbourPacket.probe(link.get().mac(), ip).toBytes(), ear.other());
            }
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot check whether another machine has this node's address");
            return Optional.empty();
        }
    }

    private static Optional<MacAddress> ask(FramePort port, byte[] question, CompletableFuture<MacAddress> answer)
            throws FramePortException {
        for (int asked = 0; asked < QUESTIONS; asked++) {
            port.send(question);
            try {
                return Optional.of(answer.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS));
            } catch (TimeoutException e) {
                // No machine has it, or the probe was lost.
            } catch (ExecutionException e) {
                break;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        return Optional.empty();
    }

    private record Ear(InetAddress ip, Set<MacAddress> own, CompletableFuture<MacAddress> other)
            implements FrameListener {
        @Override
        public void onFrame(byte[] frame) {
            try {
                if (NeighbourMessage.read(frame) instanceof NeighbourClaim claim
                        && claim.address().equals(ip)
                        && !own.contains(claim.mac())) {
                    other.complete(claim.mac());
                }
            } catch (PacketFormatException e) {
                // Other programs may send packets that this agent cannot read.
            }
        }

        @Override
        public void onFailure(FramePortException failure) {
            other.completeExceptionally(failure);
        }
    }
}
