package dev.quorumvip.agent.net.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.protocol.MessageCodec;
import dev.quorumvip.agent.model.protocol.MessageType;
import dev.quorumvip.agent.model.protocol.RandomMessages;
import dev.quorumvip.agent.testkit.ParserProperty;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatagramPropertyTest {
    /** What a member with a bug could send: the seal is right, and the content is anything. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void anyAuthenticContentIsOpenedOrDropped(long seed) {
        ParserProperty.check(seed, messages(seed), e -> false, content -> opens(sealed(content)));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void onlyUnchangedDatagramsAreOpened(long seed) {
        List<byte[]> valid =
                messages(seed).stream().map(DatagramPropertyTest::sealed).toList();

        ParserProperty.check(seed, valid, e -> false, datagram -> {
            boolean opened = opens(datagram);
            assertThat(opened).isEqualTo(valid.stream().anyMatch(sent -> Arrays.equals(sent, datagram)));
            return opened;
        });
    }

    private static List<byte[]> messages(long seed) {
        RandomMessages messages = new RandomMessages(new SplittableRandom(seed));
        return Arrays.stream(MessageType.values())
                .map(messages::of)
                .map(MessageCodec::encode)
                .toList();
    }

    private static byte[] sealed(byte[] content) {
        return Datagrams.sealed(Datagrams.KEYS, Datagrams.NODE, 1, 1, content);
    }

    private static boolean opens(byte[] datagram) {
        Opener opener = new Opener(new PeerKeys(List.of(Datagrams.KEYS)), node -> Optional.empty());
        return opener.open(datagram, InetAddress.getLoopbackAddress(), 0) instanceof Opening.Opened;
    }
}
