package dev.quorumvip.cli.vip;

import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.connection.WaitOption;
import dev.quorumvip.cli.text.VipProgress;
import java.util.List;

/** The end of a move: the member with this id or name has bound the VIP. */
record Arrival(String name, String member) implements WaitOption.Goal {
    @Override
    public List<String> pending(NodeStatus status) {
        VipStatus vip = status.vips().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandFailedException("virtual IP " + name + " was deleted during the move"));
        HolderStatus holder = vip.holder();
        boolean arrived = vip.state() == VipState.HELD
                && holder != null
                && (holder.name().equals(member) || String.valueOf(holder.id()).equals(member));
        return arrived ? List.of() : VipProgress.of(List.of(vip), status);
    }
}
