package dev.quorumvip.cli.setup;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.connection.ApiPaths;
import dev.quorumvip.cli.service.AgentService;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.Endpoint;
import java.util.List;
import java.util.Optional;

/**
 * A machine that a setup command finds in a cluster already.
 *
 * @param status empty if its agent does not answer
 */
record ExistingMember(AgentService service, Optional<NodeStatus> status) {
    static ExistingMember of(AgentService service, Endpoint agent) {
        try (NewMember member = new NewMember(service, agent)) {
            return new ExistingMember(service, Optional.of(member.client().get(ApiPaths.STATUS, NodeStatus.class)));
        } catch (AgentCallException e) {
            return new ExistingMember(service, Optional.empty());
        }
    }

    /** Whether its cluster has neither another member nor a virtual IP, as after an 'init' that failed. */
    boolean isEmptyCluster() {
        return status.filter(now -> now.quorum().state() == QuorumState.CONFIRMED
                        && now.members().size() == 1
                        && now.vips().isEmpty())
                .isPresent();
    }

    /** Whether its cluster has no other member, and only this virtual IP. */
    boolean hasOnly(String name, List<VipAddress> addresses) {
        return status.filter(now -> now.members().size() == 1 && now.vips().size() == 1)
                .map(now -> now.vips().getFirst())
                .filter(vip -> vip.name().equals(name)
                        && vip.addresses().stream()
                                .map(VipAddress::parse)
                                .toList()
                                .equals(addresses))
                .isPresent();
    }

    /** Refuses if the other members cannot read this machine's messages. They would not admit its successor. */
    void requireCompatiblePeers() {
        status.filter(now -> now.quorum().state() != QuorumState.CONFIRMED).map(NodeStatus::findings).stream()
                .flatMap(List::stream)
                .filter(FindingCode.CLUSTER_PORT::matches)
                .findFirst()
                .ifPresent(found -> {
                    throw new CommandFailedException(
                            "nothing was changed, because the cluster would not admit this machine again: "
                                    + found.sentence());
                });
    }

    /** The error, with the commands that the user may have meant. */
    CommandFailedException refusal() {
        StringBuilder text = new StringBuilder();
        boolean removed =
                status.filter(now -> now.state() == MembershipState.REMOVED).isPresent();
        if (removed) {
            text.append(
                    "this machine was removed from its cluster, but still has the cluster's data. Nothing was changed.\n");
        } else {
            text.append("this machine already belongs to a cluster. Nothing was changed.\n")
                    .append(status.isEmpty() ? "To start its agent:      systemctl start quorumvip\n" : "")
                    .append("To set a virtual IP:     quorumvip vip set NAME ADDRESS/PREFIX\n")
                    .append("To add another machine:  quorumvip members add\n");
        }
        text.append("To start over, run these commands and try again:\n");
        // The last member cannot be removed, and none can without a quorum.
        status.filter(now -> !removed
                        && now.quorum().state() == QuorumState.CONFIRMED
                        && now.members().size() > 1)
                .flatMap(
                        now -> now.members().stream().filter(MemberStatus::self).findFirst())
                .ifPresent(self -> text.append("    quorumvip members remove " + self.name() + "\n"));
        return new CommandFailedException(
                text + "    systemctl stop quorumvip\n    quorumvip reset --data-dir " + service.data());
    }
}
