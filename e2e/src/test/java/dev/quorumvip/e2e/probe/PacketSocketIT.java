package dev.quorumvip.e2e.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.NodeMac;
import dev.quorumvip.e2e.net.TestNetwork;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PacketSocketIT {
    /** The EtherType for local experiments, which no kernel answers. */
    private static final short EXPERIMENTAL = (short) 0x88b5;

    @AutoClose
    private final TestNetwork network = TestNetwork.create(1);

    @Test
    void aFrameReachesTheOtherEndAndNotItsSender() throws Exception {
        ByteBuffer frame = ByteBuffer.wrap(ByteBuffer.allocate(60)
                .put(NodeMac.BROADCAST.bytes())
                .put(TestNetwork.CLIENT_MAC.bytes())
                .putShort(EXPERIMENTAL)
                .array());
        try (PacketSocket sender = PacketSocket.open(network.client(), Node.INTERFACE);
                PacketSocket receiver = PacketSocket.open(network.observer(), Node.INTERFACE)) {
            // A bridge drops frames until its new ports forward.
            assertThat(Cluster.await(Duration.ofMinutes(1), () -> {
                        sender.send(frame.array());
                        return waitingAt(receiver).contains(frame);
                    }))
                    .isTrue();
            assertThat(waitingAt(sender)).doesNotContain(frame);
            assertThat(receiver.dropped()).isZero();
        }
    }

    @Test
    void anUnknownInterfaceIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PacketSocket.open(network.client(), "eth9"))
                .withMessage("there is no interface eth9");
    }

    private static List<ByteBuffer> waitingAt(PacketSocket socket) {
        List<ByteBuffer> frames = new ArrayList<>();
        socket.drain(frame -> frames.add(ByteBuffer.wrap(frame)));
        return frames;
    }
}
