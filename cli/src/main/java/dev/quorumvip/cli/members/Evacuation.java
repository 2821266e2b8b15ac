package dev.quorumvip.cli.members;

import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.cli.connection.ApiPaths;
import dev.quorumvip.cli.connection.WaitOption;
import dev.quorumvip.cli.text.VipProgress;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The end of a drain or a removal: other members serve all of the member's VIPs, and the voters have stopped changing. */
final class Evacuation implements WaitOption.Goal {
    enum Kind {
        DRAIN,
        REMOVAL
    }

    private final Kind kind;
    private final MemberStatus member;

    /** The VIPs that were seen on the member. One that has left it may be served nowhere. */
    private final Set<String> leaving = new HashSet<>();

    private Evacuation(Kind kind, MemberStatus member) {
        this.kind = kind;
        this.member = member;
    }

    /** Call it before the request, to learn which VIPs have to move. */
    static Evacuation of(Kind kind, AgentClient agent, String idOrName) throws AgentCallException {
        Evacuation evacuation = new Evacuation(kind, agent.get(ApiPaths.member(idOrName), MemberStatus.class));
        evacuation.note(agent.get(ApiPaths.STATUS, NodeStatus.class));
        return evacuation;
    }

    @Override
    public boolean isFinal(NodeStatus status) {
        // With await-founding, a removed agent continues as a new node.
        return kind == Kind.REMOVAL
                && member.self()
                && (status.state() == MembershipState.REMOVED || status.node().id() != member.id());
    }

    @Override
    public List<String> pending(NodeStatus status) {
        note(status);
        List<String> pending = new ArrayList<>(VipProgress.of(
                status.vips().stream()
                        .filter(vip -> leaving.contains(vip.name()))
                        .filter(vip -> isOnMember(vip) || vip.state() != VipState.HELD)
                        .toList(),
                status));
        Optional<MemberStatus> now = status.members().stream()
                .filter(each -> each.id() == member.id())
                .findFirst();
        if (kind == Kind.REMOVAL && now.isPresent()) {
            pending.add("node " + member.name() + " is still a member");
        } else if (kind == Kind.DRAIN && now.filter(each -> !each.drained()).isPresent()) {
            pending.add("node " + member.name() + " is not drained");
        }
        FailureTolerance tolerance = status.failureTolerance();
        if (tolerance == null || tolerance.changing()) {
            pending.add("the set of voters may still be changing");
        }
        return pending;
    }

    private void note(NodeStatus status) {
        status.vips().stream()
                .filter(vip -> isOnMember(vip) || vip.state() == VipState.UNKNOWN)
                .forEach(vip -> leaving.add(vip.name()));
    }

    private boolean isOnMember(VipStatus vip) {
        HolderStatus holder = vip.holder();
        return holder != null && holder.id() == member.id();
    }
}
