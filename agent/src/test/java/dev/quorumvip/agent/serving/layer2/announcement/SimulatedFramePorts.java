package dev.quorumvip.agent.serving.layer2.announcement;

import dev.quorumvip.agent.model.protocol.PacketFormatException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Frame ports that send nothing. A test can read which frames were sent, and make sending fail. */
public final class SimulatedFramePorts implements FramePorts {
    private final List<Sent> sent = new ArrayList<>();
    private final List<String> opened = new ArrayList<>();
    private final List<String> closed = new ArrayList<>();
    private final List<Interest> filters = new ArrayList<>();
    private FramePortException.@Nullable Reason failing;

    /** A frame that was sent. */
    public record Sent(String interfaceName, NeighbourPacket packet) {
        /** The address that the frame is about. */
        public InetAddress address() {
            return switch (packet) {
                case ArpPacket arp -> arp.isProbe() ? arp.targetIp() : arp.senderIp();
                case NdpPacket ndp -> ndp.target();
            };
        }
    }

    /** From now on every frame and filter is refused for this reason; null ends that. */
    public void fail(FramePortException.@Nullable Reason reason) {
        failing = reason;
    }

    /** The frames that were sent since the last call. */
    public List<Sent> takeSent() {
        List<Sent> taken = List.copyOf(sent);
        sent.clear();
        return taken;
    }

    /** The names of the interfaces that were opened, in that order. One that was opened again is there again. */
    public List<String> opened() {
        return List.copyOf(opened);
    }

    /** The names of the interfaces that were closed, in that order. */
    public List<String> closed() {
        return List.copyOf(closed);
    }

    /** The filters that were set, in that order. */
    public List<Interest> filters() {
        return List.copyOf(filters);
    }

    @Override
    public FramePort open(String interfaceName, FrameListener listener) {
        opened.add(interfaceName);
        return new FramePort() {
            @Override
            public void send(byte[] frame) throws FramePortException {
                failIfAsked();
                // A switch discards a frame that is addressed to its sender.
                if (Arrays.equals(frame, 0, 6, frame, 6, 12)) {
                    return;
                }
                sent.add(new Sent(interfaceName, parse(frame)));
            }

            @Override
            public void listenFor(Interest interest) throws FramePortException {
                failIfAsked();
                filters.add(interest);
            }

            private void failIfAsked() throws FramePortException {
                FramePortException.Reason reason = failing;
                if (reason != null) {
                    throw new FramePortException(reason, interfaceName, "the test made it fail", null);
                }
            }

            @Override
            public void close() {
                closed.add(interfaceName);
            }
        };
    }

    private static NeighbourPacket parse(byte[] frame) {
        try {
            return NeighbourPacket.parse(frame);
        } catch (PacketFormatException e) {
            throw new AssertionError("an invalid frame was sent", e);
        }
    }
}
