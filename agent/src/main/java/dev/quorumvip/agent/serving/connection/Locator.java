package dev.quorumvip.agent.serving.connection;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.ClientMessage.AskLocations;
import dev.quorumvip.agent.model.protocol.ClientMessage.Fate;
import dev.quorumvip.agent.model.protocol.ClientMessage.Location;
import dev.quorumvip.agent.model.protocol.ClientMessage.Released;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Transition;
import dev.quorumvip.agent.model.state.Vip;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Says from a voter's replica what has become of addresses that a node has released. A replica that lags says nothing. */
final class Locator {
    private Locator() {}

    static List<Location> locate(ClusterState state, NodeId asker, AskLocations question) {
        if (state.member(asker).filter(it -> it.lastEpoch() >= question.epoch()).isEmpty()) {
            return List.of();
        }
        return question.addresses().stream()
                .filter(released -> released.grant() <= state.lastGrant())
                .flatMap(released -> locate(state, asker, released).stream())
                .toList();
    }

    private static Optional<Location> locate(ClusterState state, NodeId asker, Released released) {
        // Several VIPs may have one link-local address.
        Optional<Vip> found = state.vips().values().stream()
                .filter(vip -> has(vip, released.ip()))
                .max(Comparator.comparing(vip -> vip.lastHolder().equals(Optional.of(asker))));
        if (found.isEmpty()) {
            return Optional.of(new Location(released, Fate.DELETED, Optional.empty()));
        }
        Vip vip = found.get();
        Optional<ClusterAddress> holder = vip.holder().flatMap(state::member).map(Member::address);
        if (vip.lastHolder().filter(last -> !last.equals(asker)).isPresent()) {
            return Optional.of(new Location(released, Fate.MOVED, holder));
        }
        boolean wasElsewhere = vip.lastTransition()
                .flatMap(Transition::from)
                .filter(from -> !from.equals(asker))
                .isPresent();
        return vip.assignment()
                .filter(assignment -> assignment.grant().value() > released.grant())
                .map(again -> new Location(released, wasElsewhere ? Fate.MOVED : Fate.RETURNED, holder));
    }

    private static boolean has(Vip vip, InetAddress ip) {
        return !vip.deleted()
                && vip.definition().addresses().stream()
                        .anyMatch(address -> address.ip().equals(ip));
    }
}
