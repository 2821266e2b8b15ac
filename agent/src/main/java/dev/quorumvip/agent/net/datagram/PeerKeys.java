package dev.quorumvip.agent.net.datagram;

import dev.quorumvip.agent.model.cluster.NodeId;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The secrets whose datagrams an agent accepts, and the one that it uses for each peer. There are several only during a rotation.
 *
 * <ul>
 *   <li>After a new secret was added, peers still get the former one.
 *   <li>After a peer has shown that it has a secret, it gets that one, or a newer one that it has shown since its start.
 *   <li>After this agent's start, or after a peer has refused a datagram, a peer that has shown none gets a copy for each secret.
 * </ul>
 *
 * <p>Safe for use by several threads.
 */
public final class PeerKeys {
    private record Shown(NodeId sender, long boot, DatagramKeys keys) {}

    private final Map<InetAddress, Shown> shown = new HashMap<>();
    private final Set<InetAddress> refusing = new HashSet<>();
    private volatile List<DatagramKeys> accepted;
    private List<DatagramKeys> usual;

    /** @param accepted the agent's own secret, and then the former ones, newest first */
    public PeerKeys(List<DatagramKeys> accepted) {
        this.accepted = List.copyOf(accepted);
        this.usual = this.accepted;
    }

    /** Replaces the accepted secrets, in the same order. */
    public synchronized void use(List<DatagramKeys> next) {
        accepted = List.copyOf(next);
        usual = usual.stream().anyMatch(next::contains)
                ? next.stream().filter(usual::contains).toList()
                : accepted;
        shown.values().removeIf(peer -> next.size() == 1 || !next.contains(peer.keys()));
        refusing.clear();
    }

    /** The keys of the agent's own secret. */
    public DatagramKeys own() {
        return accepted.getFirst();
    }

    List<DatagramKeys> accepted() {
        return accepted;
    }

    /** The secrets with which a message to this address is sealed, one copy with each. */
    public synchronized List<DatagramKeys> forPeer(InetAddress peer) {
        Shown known = shown.get(peer);
        if (known != null) {
            return List.of(known.keys());
        }
        return refusing.contains(peer) ? accepted : usual;
    }

    /** The agent at this address has these keys. A late datagram with older ones changes nothing. */
    public synchronized void shown(InetAddress peer, NodeId sender, long boot, DatagramKeys keys) {
        if (accepted.size() == 1 || !accepted.contains(keys)) {
            return;
        }
        Shown known = shown.get(peer);
        boolean replaces = known == null
                ? shown.size() < Opener.MAX_SENDERS
                : !known.sender().equals(sender)
                        || known.boot() != boot
                        || accepted.indexOf(keys) < accepted.indexOf(known.keys());
        if (replaces) {
            shown.put(peer, new Shown(sender, boot, keys));
        }
    }

    /** The agent at this address seems to lack the secret that it is sent. */
    synchronized void refusedBy(InetAddress peer) {
        if (accepted.size() > 1 && refusing.size() < Opener.MAX_SENDERS) {
            refusing.add(peer);
        }
    }
}
