package dev.quorumvip.agent.net.datagram;

import static dev.quorumvip.agent.net.datagram.Datagrams.FROM_ONE;
import static dev.quorumvip.agent.net.datagram.Datagrams.KEYS;
import static dev.quorumvip.agent.net.datagram.Datagrams.NODE;
import static dev.quorumvip.agent.net.datagram.Datagrams.OTHER_KEYS;
import static dev.quorumvip.agent.net.datagram.Datagrams.assertDropped;
import static dev.quorumvip.agent.net.datagram.Datagrams.assertOpened;
import static dev.quorumvip.agent.net.datagram.Datagrams.message;
import static dev.quorumvip.agent.net.datagram.Datagrams.sealed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.MessageCodec;
import dev.quorumvip.agent.model.protocol.RandomMessages;
import dev.quorumvip.agent.net.datagram.Opening.Opened;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpenerTest {
    /** IPv6 header and UDP header: RFC 8200 §3, RFC 768. */
    private static final int HEADERS = 40 + 8;

    private static final InetAddress HOME = InetAddress.ofLiteral("192.0.2.7");
    private static final InetAddress ELSEWHERE = InetAddress.ofLiteral("192.0.2.8");

    private final Map<NodeId, InetAddress> homes = new HashMap<>();
    private long now = Long.MAX_VALUE - 5;
    private final Sealer sealer = new Sealer(KEYS, NODE, 3, FROM_ONE);
    private final Opener opener = new Opener(new PeerKeys(List.of(KEYS)), node -> Optional.ofNullable(homes.get(node)));

    @Test
    void opensWhatAMemberSealed() {
        RandomMessages messages = new RandomMessages(random(1));
        for (long counter = 1; counter <= 2_000; counter++) {
            Message message = messages.any();

            assertThat(open(sealer.seal(message))).isEqualTo(new Opened(NODE, 3, counter, message));
        }
    }

    @Test
    void keepsTheReleasedFormat() {
        String header = "51564950" // "QVIP"
                + "01" // format version
                + "0000000000000007" // sender 7
                + "0000000000000003" // boot 3
                + "0000000000000001"; // counter 1
        byte[] datagram = sealer.seal(message(5));

        // Made with another implementation of HMAC-SHA256 and AES-GCM (Python's hashlib and cryptography).
        String ciphertext = "7ba960ba8463668b634194efbe41a0489e241acfba0b0175834a";
        String tag = "a60d8a719101c06d6eca2bbfdd2409b4";
        assertThat(HexFormat.of().formatHex(datagram)).isEqualTo(header + ciphertext + tag);
        assertThat(datagram).hasSize(29 + 26 + 16);
    }

    @Test
    void fitsIntoThePacketsOfEveryIpv6Link() {
        assertThat(DatagramHeader.MAX_DATAGRAM_BYTES + HEADERS).isLessThanOrEqualTo(1_280);
    }

    @Test
    void acceptsEachSecretOfARotationUntilItEnds() {
        Sealer restarted = new Sealer(OTHER_KEYS, NODE, 4, FROM_ONE);
        assertDropped(open(restarted.seal(message(1))), DropReason.BAD_SEAL);

        opener.keys().use(List.of(OTHER_KEYS, KEYS));

        assertOpened(open(sealer.seal(message(2))), message(2));
        assertThat(opener.keys().forPeer(HOME)).containsExactly(KEYS);
        byte[] datagram = restarted.seal(message(3));
        assertOpened(open(datagram), message(3));
        assertDropped(open(datagram), DropReason.REPLAYED);
        assertOpened(open(restarted.seal(message(4), KEYS)), message(4));
        assertThat(opener.keys().forPeer(HOME)).as("after a late datagram").containsExactly(OTHER_KEYS);
        assertDropped(open(restarted.seal(message(5), DatagramKeys.insecure())), DropReason.BAD_SEAL);

        opener.keys().use(List.of(OTHER_KEYS));

        assertDropped(open(restarted.seal(message(6), KEYS)), DropReason.BAD_SEAL);
        assertOpened(open(restarted.seal(message(7))), message(7));
    }

    @Test
    void usesEverySecretForAPeerWhoseSecretIsUnknown() {
        assertThat(new PeerKeys(List.of(OTHER_KEYS, KEYS)).forPeer(HOME)).containsExactly(OTHER_KEYS, KEYS);

        opener.keys().use(List.of(OTHER_KEYS, KEYS));
        assertThat(opener.keys().forPeer(HOME)).containsExactly(KEYS);
        opener.keys().refusedBy(HOME);
        assertThat(opener.keys().forPeer(HOME)).containsExactly(OTHER_KEYS, KEYS);
    }

    @Test
    void neverSealsTheSameTwice() {
        assertThat(sealer.seal(message(1))).isNotEqualTo(sealer.seal(message(1)));
        assertThatIllegalArgumentException().isThrownBy(() -> new Sealer(KEYS, NODE, 0, FROM_ONE));
    }

    @Test
    void dropsWhatWasSealedWithAnotherSecret() {
        assertDropped(open(new Sealer(OTHER_KEYS, NODE, 3, FROM_ONE).seal(message(1))), DropReason.BAD_SEAL);
        assertDropped(
                open(new Sealer(DatagramKeys.insecure(), NODE, 3, FROM_ONE).seal(message(1))), DropReason.BAD_SEAL);
        assertDropped(
                open(
                        new Opener(new PeerKeys(List.of(DatagramKeys.insecure())), node -> Optional.empty()),
                        sealer.seal(message(1))),
                DropReason.BAD_SEAL);
    }

    @Test
    void agentsWithoutASecretUnderstandEachOther() {
        byte[] datagram = new Sealer(DatagramKeys.insecure(), NODE, 1, FROM_ONE).seal(message(1));

        assertOpened(
                open(new Opener(new PeerKeys(List.of(DatagramKeys.insecure())), node -> Optional.empty()), datagram),
                message(1));
    }

    @Test
    void dropsAReplay() {
        byte[] datagram = sealer.seal(message(1));
        assertOpened(open(datagram), message(1));

        assertDropped(open(datagram), DropReason.REPLAYED);
    }

    @Test
    void acceptsReorderedDatagramsOnce() {
        List<byte[]> datagrams = new ArrayList<>();
        for (int i = 1; i <= ReplayWindow.SIZE; i++) {
            datagrams.add(sealer.seal(message(i)));
        }
        Collections.shuffle(datagrams, new Random(5));

        assertThat(datagrams).allSatisfy(d -> assertThat(open(d)).isInstanceOf(Opened.class));
        assertThat(datagrams).allSatisfy(d -> assertDropped(open(d), DropReason.REPLAYED));
    }

    @Test
    void dropsDatagramsOlderThanTheWindow() {
        byte[] late = sealer.seal(message(1));
        for (int i = 0; i < ReplayWindow.SIZE; i++) {
            open(sealer.seal(message(2)));
        }
        assertDropped(open(late), DropReason.REPLAYED);
    }

    @Test
    void dropsDatagramsOfAnOlderBoot() {
        byte[] late = sealer.seal(message(1));
        assertOpened(open(sealer.seal(message(2))), message(2));
        Sealer next = new Sealer(KEYS, NODE, 4, FROM_ONE);
        assertOpened(open(next.seal(message(3))), message(3));

        assertDropped(open(late), DropReason.OLD_BOOT);
        assertDropped(open(sealer.seal(message(4))), DropReason.OLD_BOOT);
        assertOpened(open(next.seal(message(5))), message(5));
    }

    @Test
    void dropsDatagramsOfACopiedMemberWhileTheOriginalIsHeard() {
        homes.put(NODE, HOME);
        assertOpened(open(sealer.seal(message(1))), message(1));
        Sealer copy = new Sealer(KEYS, NODE, 4, FROM_ONE);
        assertDropped(opener.open(copy.seal(message(2)), ELSEWHERE, now), DropReason.COPIED_NODE);
        now += Opener.AT_HOME_FOR.toNanos() - 1;
        assertDropped(opener.open(copy.seal(message(2)), ELSEWHERE, now), DropReason.COPIED_NODE);
        assertOpened(open(sealer.seal(message(3))), message(3));
        now += Opener.AT_HOME_FOR.toNanos();
        assertOpened(opener.open(copy.seal(message(4)), ELSEWHERE, now), message(4));
        assertOpened(open(sealer.seal(message(5))), message(5));
        assertDropped(opener.open(copy.seal(message(6)), ELSEWHERE, now), DropReason.COPIED_NODE);
    }

    @Test
    void aMemberIsStillAtHomeWhileTheLogIsEmpty() {
        homes.put(NODE, HOME);
        assertOpened(open(sealer.seal(message(1))), message(1));
        homes.clear();
        assertOpened(open(sealer.seal(message(2))), message(2));
        Sealer copy = new Sealer(KEYS, NODE, 4, FROM_ONE);
        assertDropped(opener.open(copy.seal(message(3)), ELSEWHERE, now), DropReason.COPIED_NODE);
        assertOpened(open(sealer.seal(message(4))), message(4));
    }

    @Test
    void acceptsAMemberThatNeverSendsFromItsKnownAddress() {
        homes.put(NODE, HOME);
        assertOpened(opener.open(sealer.seal(message(1)), ELSEWHERE, now), message(1));
        Sealer next = new Sealer(KEYS, NODE, 4, FROM_ONE);
        assertOpened(opener.open(next.seal(message(2)), ELSEWHERE, now), message(2));
        assertDropped(opener.open(sealer.seal(message(3)), ELSEWHERE, now), DropReason.OLD_BOOT);
    }

    @Test
    void dropsEveryDatagramWithAnAlteredBitAndLearnsNothingFromIt() {
        byte[] datagram = sealer.seal(message(1));
        for (int bit = 0; bit < datagram.length * Byte.SIZE; bit++) {
            byte[] altered = datagram.clone();
            altered[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            assertThat(open(altered)).isInstanceOf(Opening.Dropped.class);
        }
        assertOpened(open(datagram), message(1));
        assertOpened(open(sealer.seal(message(2))), message(2));
    }

    @Test
    void learnsNothingFromForgedHeaders() {
        byte[] first = sealer.seal(message(1));
        byte[] second = sealer.seal(message(2));
        open(first);
        byte[] plain = MessageCodec.encode(message(9));
        assertDropped(open(sealed(OTHER_KEYS, NODE, 3, 1_000_000, plain)), DropReason.BAD_SEAL);
        assertDropped(open(sealed(OTHER_KEYS, NODE, Long.MAX_VALUE, 1, plain)), DropReason.BAD_SEAL);
        for (int i = 1; i <= 3 * Opener.MAX_SENDERS; i++) {
            byte[] forged = sealed(OTHER_KEYS, new NodeId(1_000 + i), 1, 1, plain);
            assertDropped(open(forged), DropReason.BAD_SEAL);
        }

        assertDropped(open(first), DropReason.REPLAYED);
        assertOpened(open(second), message(2));
    }

    @Test
    void forgetsTheSenderThatWasSilentForLongest() {
        byte[] quiet = sealer.seal(message(1));
        open(quiet);
        Sealer busy = new Sealer(KEYS, new NodeId(8), 1, FROM_ONE);
        byte[] heard = busy.seal(message(1));
        open(heard);
        byte[] plain = MessageCodec.encode(message(1));
        for (int i = 0; i < Opener.MAX_SENDERS - 1; i++) {
            assertDropped(open(quiet), DropReason.REPLAYED); // which is not hearing it
            open(busy.seal(message(1)));
            assertThat(open(sealed(KEYS, new NodeId(1_000 + i), 1, 1, plain))).isInstanceOf(Opened.class);
        }

        assertDropped(open(heard), DropReason.REPLAYED);
        assertOpened(open(quiet), message(1));
    }

    @Test
    void givesTheReasonForEachInvalidDatagram() {
        byte[] good = sealer.seal(message(1));
        byte[] plain = MessageCodec.encode(message(1));

        assertDropped(open(new byte[0]), DropReason.TOO_SHORT);
        assertDropped(open(Arrays.copyOf(good, 44)), DropReason.TOO_SHORT);
        assertDropped(open(Arrays.copyOf(good, DatagramHeader.MAX_DATAGRAM_BYTES + 1)), DropReason.TOO_LONG);
        assertDropped(open(with(good, 0, 'q')), DropReason.NOT_OURS);
        assertDropped(open(with(good, 4, 2)), DropReason.UNKNOWN_VERSION);
        assertDropped(open(with(good, 5, 0x80)), DropReason.BAD_HEADER); // sender
        assertDropped(open(with(good, 12, 0)), DropReason.BAD_HEADER);
        assertDropped(open(with(good, 13, 0x80)), DropReason.BAD_HEADER); // boot
        assertDropped(open(with(good, 20, 0)), DropReason.BAD_HEADER);
        assertDropped(open(with(good, 21, 0x80)), DropReason.BAD_HEADER); // counter
        assertDropped(open(with(good, 28, 0)), DropReason.BAD_HEADER);
        assertDropped(open(Arrays.copyOf(good, good.length - 1)), DropReason.BAD_SEAL);
        assertDropped(open(sealed(KEYS, NODE, 3, 9, new byte[0])), DropReason.MALFORMED);
        assertDropped(open(sealed(KEYS, NODE, 3, 10, Arrays.copyOf(plain, 9))), DropReason.MALFORMED);
        assertOpened(open(good), message(1));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void neverThrows(long seed) {
        RandomGenerator random = random(seed);
        RandomMessages messages = new RandomMessages(random);
        for (int i = 0; i < 5_000; i++) {
            Message message = messages.any();
            byte[] good = sealer.seal(message);
            assertThat(open(mutated(good, random))).isInstanceOf(Opening.Dropped.class);
            byte[] noise = new byte[random.nextInt(1_400)];
            random.nextBytes(noise);
            assertThat(open(noise)).isInstanceOf(Opening.Dropped.class);
            assertOpened(open(good), message);
        }
    }

    private Opening open(byte[] datagram) {
        return open(opener, datagram);
    }

    private Opening open(Opener by, byte[] datagram) {
        return by.open(datagram, HOME, now);
    }

    private static byte[] mutated(byte[] bytes, RandomGenerator random) {
        if (random.nextInt(4) == 0) {
            return Arrays.copyOf(bytes, random.nextInt(bytes.length));
        }
        byte[] mutated = bytes.clone();
        mutated[random.nextInt(mutated.length)] ^= (byte) random.nextInt(1, 256);
        return mutated;
    }

    private static byte[] with(byte[] bytes, int index, int value) {
        byte[] changed = bytes.clone();
        changed[index] = (byte) value;
        return changed;
    }

    private static RandomGenerator random(long seed) {
        return RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    }

    @Test
    void aRepeatedBootNumberRepeatsNoNonce() {
        Random random = new Random(1);
        byte[] before = new Sealer(KEYS, NODE, 3, random).seal(message(1));
        byte[] after = new Sealer(KEYS, NODE, 3, random).seal(message(1));

        assertThat(Arrays.copyOf(after, DatagramHeader.BYTES))
                .isNotEqualTo(Arrays.copyOf(before, DatagramHeader.BYTES));
        assertOpened(open(after), message(1));
    }

    @Test
    void aNodeWhoseBootNumberWentBackCanAskAboutItsHistory() {
        Sealer forgotten = new Sealer(KEYS, NODE, 4, FROM_ONE);
        assertOpened(open(forgotten.seal(message(1))), message(1));
        Message history = new Message.Recovery.History(new UUID(1, 2), List.of());

        assertOpened(open(sealer.seal(history)), history);

        assertDropped(open(sealer.seal(message(2))), DropReason.OLD_BOOT);
        assertDropped(open(new Sealer(OTHER_KEYS, NODE, 3, FROM_ONE).seal(history)), DropReason.OLD_BOOT);
    }
}
