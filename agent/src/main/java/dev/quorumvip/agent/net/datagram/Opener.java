package dev.quorumvip.agent.net.datagram;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.MessageCodec;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.net.datagram.Opening.Dropped;
import dev.quorumvip.agent.net.datagram.Opening.Opened;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/**
 * Checks and decrypts sealed datagrams, and accepts each only once.
 *
 * <ul>
 *   <li>After a datagram of a sender's newer boot, those of its older boots are refused. Only a disk's history
 *       passes, because a node whose disk and clock were rolled back must learn of that.
 *   <li>After a datagram was accepted, others with the same counter are refused.
 *   <li>A datagram that is not authentic changes nothing.
 *   <li>While a member is heard at the address that the log has for it, its datagrams from other addresses are refused.
 *       Otherwise a machine with a copy of its data directory could replace it, by a newer boot.
 *   <li>A datagram may be sealed with any of the secrets in {@link PeerKeys}.
 * </ul>
 *
 * <p>Senders are remembered in memory only. So after a restart, old datagrams of a sender can be replayed until it is
 * heard again. That does no harm: messages name their session, round and version, and a repeated one has no effect.
 *
 * <p>Not safe for use by several threads, except for the methods that say so.
 */
public final class Opener {
    /** How many senders are remembered. Beyond that, the one that was silent for longest is forgotten. */
    static final int MAX_SENDERS = 1_024;

    /** After a member was silent for this long, its datagrams are accepted from another address. */
    static final Duration AT_HOME_FOR = Duration.ofSeconds(10);

    /**
     * What is known about a sender.
     *
     * @param boot its newest boot
     * @param keys the secret with which it seals
     * @param key the key of that secret for this sender and boot
     * @param home the address that the log has for it, if it sends from there
     */
    private record Sender(
            long boot,
            DatagramKeys keys,
            SecretKey key,
            ReplayWindow window,
            Optional<InetAddress> home,
            long heardNanos) {
        private Sender heardAt(long nanos) {
            return new Sender(boot, keys, key, window, home, nanos);
        }

        /** The same sender with another secret. It continues to count its datagrams. */
        private Sender with(NodeId id, DatagramKeys other) {
            return new Sender(boot, other, other.of(id, boot), window, home, heardNanos);
        }
    }

    private final PeerKeys keys;
    private final Function<NodeId, Optional<InetAddress>> homes;
    private final Cipher cipher = DatagramHeader.newCipher();

    /** In the order in which they were last heard. */
    private final SequencedMap<NodeId, Sender> senders = new LinkedHashMap<>();

    /** @param homes the address of a member in this node's replica of the log; called on the receiving thread */
    public Opener(PeerKeys keys, Function<NodeId, Optional<InetAddress>> homes) {
        this.keys = keys;
        this.homes = homes;
    }

    /** Any thread may call it. */
    PeerKeys keys() {
        return keys;
    }

    /** Opens a datagram. It may have any content and come from anywhere. */
    public Opening open(byte[] datagram, InetAddress from, long nowNanos) {
        if (datagram.length < DatagramHeader.MIN_DATAGRAM_BYTES) {
            return new Dropped(DropReason.TOO_SHORT, datagram.length + " bytes");
        }
        if (datagram.length > DatagramHeader.MAX_DATAGRAM_BYTES) {
            return new Dropped(DropReason.TOO_LONG, datagram.length + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(datagram);
        if (in.getInt() != DatagramHeader.MAGIC) {
            return new Dropped(DropReason.NOT_OURS, "");
        }
        int version = in.get() & 0xff;
        if (version != DatagramHeader.FORMAT_VERSION) {
            return new Dropped(DropReason.UNKNOWN_VERSION, "format " + version);
        }
        long sender = in.getLong();
        long boot = in.getLong();
        long counter = in.getLong();
        if (sender < 1 || sender > NodeId.MAX_VALUE || boot < 1 || counter < 1) {
            return new Dropped(DropReason.BAD_HEADER, "sender " + sender + ", boot " + boot + ", counter " + counter);
        }
        return open(new DatagramHeader(new NodeId(sender), boot, counter), datagram, from, nowNanos);
    }

    private Opening open(DatagramHeader header, byte[] datagram, InetAddress from, long nowNanos) {
        NodeId id = header.sender();
        Sender sender = senders.get(id);
        Optional<InetAddress> home = homes.apply(id);
        if (home.isEmpty() && sender != null) {
            // While this node's Raft peer restarts, its log has no members. They are still where they were.
            home = sender.home();
        }
        if (home.isPresent() && !home.get().equals(from)) {
            home = Optional.empty();
        }
        if (sender != null && sender.home().isPresent() != home.isPresent()) {
            if (sender.home().isPresent() && nowNanos - sender.heardNanos() < AT_HOME_FOR.toNanos()) {
                return new Dropped(DropReason.COPIED_NODE, "node " + id + " is active at another address");
            }
            sender = null;
        }
        if (sender != null && header.boot() < sender.boot()) {
            return openOldBoot(header, sender, datagram);
        }
        List<DatagramKeys> accepted = keys.accepted();
        if (sender == null || header.boot() > sender.boot()) {
            DatagramKeys own = accepted.getFirst();
            sender = new Sender(header.boot(), own, own.of(id, header.boot()), new ReplayWindow(), home, nowNanos);
        }
        if (!sender.window().isNew(header.counter())) {
            return new Dropped(DropReason.REPLAYED, "sender " + id + ", counter " + header.counter());
        }
        DatagramKeys last = sender.keys();
        byte[] plain = accepted.contains(last) ? decrypt(header, sender.key(), datagram) : null;
        for (DatagramKeys other : accepted) {
            if (plain == null && !other.equals(last)) {
                sender = sender.with(id, other);
                plain = decrypt(header, sender.key(), datagram);
            }
        }
        if (plain == null) {
            return new Dropped(DropReason.BAD_SEAL, "claims to be from node " + id);
        }
        sender.window().add(header.counter());
        senders.putLast(id, sender.heardAt(nowNanos));
        if (senders.size() > MAX_SENDERS) {
            senders.pollFirstEntry();
        }
        keys.shown(from, id, header.boot(), sender.keys());
        return decode(header, plain);
    }

    private Opening openOldBoot(DatagramHeader header, Sender newest, byte[] datagram) {
        for (DatagramKeys secret : keys.accepted()) {
            byte[] plain = decrypt(header, secret.of(header.sender(), header.boot()), datagram);
            if (plain != null
                    && decode(header, plain) instanceof Opened opened
                    && opened.message() instanceof Message.Recovery.History) {
                return opened;
            }
        }
        return new Dropped(
                DropReason.OLD_BOOT,
                "the datagram has boot number " + header.boot() + ", but the sender's newest is " + newest.boot());
    }

    private static Opening decode(DatagramHeader header, byte[] plain) {
        try {
            return new Opened(header.sender(), header.boot(), header.counter(), MessageCodec.decode(plain));
        } catch (PacketFormatException e) {
            return new Dropped(DropReason.MALFORMED, "from " + header.sender() + ": " + e.getMessage());
        }
    }

    /** Returns null if the datagram is not authentic. */
    private byte @Nullable [] decrypt(DatagramHeader header, SecretKey key, byte[] datagram) {
        try {
            cipher.init(Cipher.DECRYPT_MODE, key, header.nonce());
            cipher.updateAAD(datagram, 0, DatagramHeader.BYTES);
            return cipher.doFinal(datagram, DatagramHeader.BYTES, datagram.length - DatagramHeader.BYTES);
        } catch (AEADBadTagException e) {
            return null;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM refused to open", e);
        }
    }
}
