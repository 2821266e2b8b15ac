package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState.Applied;
import java.util.List;
import java.util.Optional;

/**
 * Who gets the cluster secret without a token, while a cluster that generated its secret is being founded. Only
 * {@link Command.Found} opens the window, so it ends for good.
 *
 * @param awaited the initial peers that are not members yet; empty if any machine may ask
 * @param quietSince when a member first saw the newest member; unused if there are initial peers
 */
public record FoundingWindow(List<Awaited> awaited, Optional<Command.TimeFounding> quietSince) {

    /** With a VIP, so many members are a complete cluster. */
    private static final int COMPLETE = 3;

    public FoundingWindow {
        awaited = List.copyOf(awaited);
    }

    /** @param servedTo the node that was given the secret. It may ask again, because the answer may be lost */
    public record Awaited(ClusterAddress address, Optional<NodeId> servedTo) {}

    static FoundingWindow of(List<ClusterAddress> peers) {
        return new FoundingWindow(
                peers.stream().map(peer -> new Awaited(peer, Optional.empty())).toList(), Optional.empty());
    }

    public boolean isForAnyone() {
        return awaited.isEmpty();
    }

    public boolean admits(NodeId node, ClusterAddress address) {
        return isForAnyone()
                || awaited.stream()
                        .anyMatch(peer -> peer.address().equals(address)
                                && peer.servedTo().orElse(node).equals(node));
    }

    static Applied handOut(ClusterState state, Command.HandOutSecret c) {
        return state.founding()
                .filter(window -> window.admits(c.node(), c.address()))
                .map(window -> ClusterState.accept(state.withFounding(Optional.of(window.served(c)))))
                .orElseGet(() -> state.refuse(RefusalCause.NOT_AS_EXPECTED));
    }

    private FoundingWindow served(Command.HandOutSecret c) {
        return new FoundingWindow(
                awaited.stream()
                        .map(peer -> peer.address().equals(c.address())
                                ? new Awaited(c.address(), Optional.of(c.node()))
                                : peer)
                        .toList(),
                quietSince);
    }

    static Applied time(ClusterState state, Command.TimeFounding c) {
        return ClusterState.accept(state.withFounding(state.founding()
                .map(window -> new FoundingWindow(window.awaited, window.quietSince.or(() -> Optional.of(c))))));
    }

    /** Ends or narrows the window after any command that has led from {@code before} to {@code state}. */
    static ClusterState follow(ClusterState before, ClusterState state) {
        Optional<FoundingWindow> next = state.founding().flatMap(window -> window.after(before, state));
        return next.equals(state.founding()) ? state : state.withFounding(next);
    }

    private Optional<FoundingWindow> after(ClusterState before, ClusterState state) {
        if (!isForAnyone()) {
            List<Awaited> left = awaited.stream()
                    .filter(peer -> state.members().values().stream()
                            .noneMatch(member -> member.address().equals(peer.address())))
                    .toList();
            return left.isEmpty() ? Optional.empty() : Optional.of(new FoundingWindow(left, quietSince));
        }
        long members =
                state.members().values().stream().filter(m -> !m.leaving()).count();
        if (members >= COMPLETE && !state.vips().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(state.members().size() > before.members().size() ? of(List.of()) : this);
    }
}
