package dev.quorumvip.agent.raft;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Makes new connections to peers that do not answer.
 *
 * <p>When packets are lost without an error, TCP repeats them after longer and longer pauses, up to two minutes. The group
 * would need that long to recover. A new connection begins with short ones.
 */
final class SilentPeers {
    /** How long a peer with a fast disk may be silent. Elections take less, so connections in a healthy group are not replaced. */
    private static final Duration SILENCE = Duration.ofSeconds(2);

    private final LocalPeer local;
    private final Map<RaftPeerId, Long> sinceNanos = new HashMap<>();

    SilentPeers(LocalPeer local) {
        this.local = local;
    }

    void look(long now) {
        Set<RaftPeerId> silent = silentNow();
        sinceNanos.keySet().retainAll(silent);
        for (RaftPeerId peer : silent) {
            long since = sinceNanos.computeIfAbsent(peer, p -> now);
            if (now - since
                    > local.disks().extend(SILENCE, SlowestDisk.REQUEST_SYNCS).toNanos()) {
                sinceNanos.put(peer, now);
                local.rpc().reconnect(peer);
            }
        }
    }

    /**
     * The silent peers: for a leader, followers that do not answer; for a peer without a leader, all others; for a
     * follower, none.
     *
     * <p>A new peer that the group is only about to take in may be slow at first, and is given up by Ratis itself
     * ({@link GroupChanges}).
     */
    private Set<RaftPeerId> silentNow() {
        boolean leads = local.info().isLeader();
        if (!leads && local.info().getLeaderId() != null) {
            return Set.of();
        }
        Set<RaftPeerId> others =
                local.peers().stream().map(RaftPeer::getId).collect(Collectors.toCollection(HashSet::new));
        others.remove(local.id());
        if (leads) {
            return local.info().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                    .filter(f -> f.getLastRpcElapsedTimeMs() > SILENCE.toMillis() / 2)
                    .map(ServerRpcProto::getId)
                    .map(p -> RaftPeerId.valueOf(p.getId()))
                    .filter(others::contains)
                    .collect(Collectors.toSet());
        }
        return others;
    }
}
