package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.net.datagram.DatagramKeys;
import dev.quorumvip.agent.net.datagram.PeerKeys;
import dev.quorumvip.agent.raft.transport.SecretKeys;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.DurableRecord;
import dev.quorumvip.agent.storage.StorageException;
import dev.quorumvip.agent.storage.StoredSecrets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster secrets of a running agent, and the keys that its datagrams and Raft connections get from them. A change is on
 * disk before it is used, so never make one on the agent's loop. Safe for use by several threads.
 */
public final class Keyring {
    private static final Logger LOG = LoggerFactory.getLogger(Keyring.class);

    /** A TLS client names all its secrets in one host name. */
    private static final int SECRETS_MAX = 8;

    private final DurableRecord<StoredSecrets> record;
    private final PeerKeys datagrams;
    private final SecretKeys raft;

    /** The agent's own first, then the former ones, newest first. An empty one stands for "no secret". */
    private volatile List<Optional<ClusterSecret>> secrets;

    /**
     * Starts with the configured secret, or else with the stored one.
     *
     * @param member whether the node belongs to a cluster, whose other members may still have the stored secret
     */
    Keyring(DurableRecord<StoredSecrets> record, Optional<ClusterSecret> configured, boolean member) {
        this.record = record;
        List<Optional<ClusterSecret>> stored = record.value().stream()
                .flatMap(all -> all.accepted().stream())
                .map(Keyring::decode)
                .toList();
        if (stored.isEmpty()) {
            secrets = List.of(configured);
        } else if (configured.isEmpty() || configured.equals(stored.getFirst())) {
            secrets = stored;
        } else {
            secrets = member ? withFirst(configured, stored) : List.of(configured);
        }
        if (own().isPresent() && !secrets.equals(stored)) {
            try {
                store(secrets);
            } catch (StorageException e) {
                LOG.atWarn()
                        .addKeyValue("reason", e.getMessage())
                        .log(
                                "cannot store the cluster secret: do not restart this agent during a change of the secret");
            }
        }
        datagrams = new PeerKeys(datagramKeys());
        raft = new SecretKeys(peer -> datagrams.forPeer(peer).equals(List.of(DatagramKeys.insecure())));
        useForRaft();
    }

    /** The newest secret; empty while the agent has none. */
    public Optional<ClusterSecret> own() {
        return secrets.getFirst();
    }

    /** All secrets that are accepted, newest first. */
    public List<ClusterSecret> accepted() {
        return secrets.stream().flatMap(Optional::stream).toList();
    }

    /** Whether agents without a secret are accepted. */
    public boolean isOpen() {
        return secrets.contains(Optional.<ClusterSecret>empty());
    }

    /** The newest secret in the data directory at {@code path}. Does not open the directory. */
    public static Optional<ClusterSecret> storedIn(Path path) {
        return DataDirectory.secrets(path)
                .flatMap(stored -> decode(stored.accepted().getFirst()));
    }

    /** Whether a former secret, or the lack of one, is still accepted. */
    public boolean isRotating() {
        return secrets.size() > 1;
    }

    /**
     * Uses only this secret from now on. For a node that belongs to no cluster.
     *
     * @throws StorageException if it cannot be stored. Then nothing has changed
     */
    public synchronized void adopt(ClusterSecret secret) {
        change(List.of(Optional.of(secret)));
    }

    /**
     * Makes this the agent's own secret. The former one, or the lack of one, is accepted until {@link SecretRotation} ends it.
     *
     * @throws StorageException if it cannot be stored. Then nothing has changed
     */
    public synchronized void rotateTo(ClusterSecret secret) {
        change(withFirst(Optional.of(secret), secrets));
    }

    /** Ends the former secrets and their Raft connections. Returns false if {@code confirmed} has been replaced meanwhile. */
    synchronized boolean endFormer(ClusterSecret confirmed) {
        if (!own().equals(Optional.of(confirmed))) {
            return false;
        }
        adopt(confirmed);
        return true;
    }

    PeerKeys datagrams() {
        return datagrams;
    }

    SecretKeys raft() {
        return raft;
    }

    static DatagramKeys keysOf(Optional<ClusterSecret> secret) {
        return secret.map(ClusterSecret::bytes).map(DatagramKeys::of).orElseGet(DatagramKeys::insecure);
    }

    private void change(List<Optional<ClusterSecret>> next) {
        if (!next.equals(secrets)) {
            store(next);
            secrets = next;
            // Raft first, because a peer uses TLS as soon as a datagram shows that this agent has a secret.
            useForRaft();
            datagrams.use(datagramKeys());
        }
    }

    private void useForRaft() {
        raft.use(accepted().stream().map(ClusterSecret::bytes).toList(), isOpen());
    }

    private List<DatagramKeys> datagramKeys() {
        return secrets.stream().map(Keyring::keysOf).toList();
    }

    /** Beyond the limit the oldest secret stays, because it is the only one that all members had. */
    private static List<Optional<ClusterSecret>> withFirst(
            Optional<ClusterSecret> first, List<Optional<ClusterSecret>> others) {
        List<Optional<ClusterSecret>> all = new ArrayList<>(others);
        all.remove(first);
        all.addFirst(first);
        if (all.size() > SECRETS_MAX) {
            all.remove(all.size() - 2);
        }
        return List.copyOf(all);
    }

    private void store(List<Optional<ClusterSecret>> all) {
        record.write(new StoredSecrets(all.stream()
                .map(secret -> secret.map(ClusterSecret::bytes)
                        .map(Base64.getEncoder()::encodeToString)
                        .orElse(""))
                .toList()));
    }

    private static Optional<ClusterSecret> decode(String text) {
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(new ClusterSecret(Base64.getDecoder().decode(text)));
    }
}
