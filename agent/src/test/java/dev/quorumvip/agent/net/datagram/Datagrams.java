package dev.quorumvip.agent.net.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.net.datagram.Opening.Dropped;
import dev.quorumvip.agent.net.datagram.Opening.Opened;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.UUID;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;

/** Messages, keys and datagrams for the tests of this package. */
final class Datagrams {
    /** Lets a sealer count from 1. */
    static final RandomGenerator FROM_ONE = () -> 0;

    static final DatagramKeys KEYS = DatagramKeys.of("0123456789abcdef".getBytes(StandardCharsets.US_ASCII));
    static final DatagramKeys OTHER_KEYS = DatagramKeys.of("another secret of us".getBytes(StandardCharsets.US_ASCII));
    static final NodeId NODE = new NodeId(7);

    private Datagrams() {}

    /** A message that differs for each number. */
    static Message message(long number) {
        return new Message.Settle(new UUID(1, 2), new VoterSetVersion(number));
    }

    /** A datagram that is sealed with these keys, but has any header and any content. */
    static byte[] sealed(DatagramKeys keys, NodeId sender, long boot, long counter, byte[] plain) {
        DatagramHeader header = new DatagramHeader(sender, boot, counter);
        byte[] clear = header.toBytes();
        try {
            Cipher cipher = DatagramHeader.newCipher();
            cipher.init(Cipher.ENCRYPT_MODE, keys.of(sender, boot), header.nonce());
            cipher.updateAAD(clear);
            byte[] hidden = cipher.doFinal(plain);
            return ByteBuffer.allocate(clear.length + hidden.length)
                    .put(clear)
                    .put(hidden)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    static void assertOpened(Opening opening, Message message) {
        assertThat(opening)
                .isInstanceOfSatisfying(
                        Opened.class, opened -> assertThat(opened.message()).isEqualTo(message));
    }

    static void assertDropped(Opening opening, DropReason reason) {
        assertThat(opening)
                .isInstanceOfSatisfying(
                        Dropped.class, dropped -> assertThat(dropped.reason()).isEqualTo(reason));
    }
}
