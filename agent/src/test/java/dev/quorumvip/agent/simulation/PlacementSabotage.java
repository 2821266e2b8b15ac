package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Abilities;
import dev.quorumvip.agent.model.protocol.Message.Inability;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import java.util.List;
import java.util.Optional;

/** A rule about role checks or anti-affinity that a cluster breaks on purpose, in its reports or its log. */
enum PlacementSabotage {
    NONE,
    /** Only the current reports show that two machines have the role. */
    RIVALS_ARE_NOT_RECORDED,
    /** A holder that was replaced while it was down counts as having lost the role. */
    FORMER_HOLDERS_ARE_FORGOTTEN,
    /** A role check without a result counts as failing. */
    NO_RESULT_MEANS_NO_ROLE,
    /** A service that has not started yet after a boot counts as demoted. */
    STARTING_MEANS_NO_ROLE,
    /** A service that restarts during a conflict counts as demoted. */
    RESTARTING_MEANS_NO_ROLE,
    /** VIPs that share a machine stay there. */
    NOTHING_SEPARATES,
    /** A VIP that has lost its holder goes to the first machine, whatever that holds. */
    FAILOVERS_IGNORE_GROUPS;

    /** A formed cluster with this sabotage. */
    CalmCluster cluster(int machines) {
        CalmCluster cluster = new CalmCluster(machines, FailoverProfile.BALANCED, this::mail);
        cluster.world.rules = this::apply;
        cluster.form(machines);
        return cluster;
    }

    private Optional<Message.InCluster> mail(Message.InCluster message) {
        return Optional.of(
                message instanceof Abilities page
                        ? new Abilities(
                                page.clusterId(),
                                page.session(),
                                page.sequence(),
                                page.page(),
                                page.pages(),
                                page.upTo(),
                                page.inabilities().stream().map(this::reported).toList())
                        : message);
    }

    private Inability reported(Inability inability) {
        boolean changed = (this == NO_RESULT_MEANS_NO_ROLE && inability.reason() == InabilityReason.ROLE_UNCHECKED)
                || (this == STARTING_MEANS_NO_ROLE && inability.reason() == InabilityReason.NO_ROLE_YET)
                || (this == RESTARTING_MEANS_NO_ROLE && inability.reason() == InabilityReason.ROLE_JUST_LOST);
        return changed ? new Inability(inability.definition(), InabilityReason.NO_ROLE) : inability;
    }

    private ClusterState.Applied apply(ClusterState state, Command command) {
        ClusterState.Applied applied = state.apply(command);
        return switch (command) {
            case Command.RecordClaimants record
            when this == RIVALS_ARE_NOT_RECORDED && !record.claimants().isEmpty() ->
                new ClusterState.Applied(state, applied.outcome());
            case Command.Assign assign
            when this == FORMER_HOLDERS_ARE_FORGOTTEN ->
                applied.state()
                        .apply(new Command.RecordClaimants(
                                assign.vip(), claimants(applied.state(), assign.vip()), List.of()));
            case Command.Revoke revoke
            when this == NOTHING_SEPARATES && revoke.reason() == TransitionReason.SEPARATED ->
                new ClusterState.Applied(state, applied.outcome());
            case Command.Assign assign
            when this == FAILOVERS_IGNORE_GROUPS && assign.reason() == TransitionReason.SESSION_EXPIRED ->
                state.apply(new Command.Assign(
                        assign.vip(),
                        state.members().values().stream()
                                .filter(Member::open)
                                .flatMap(member -> member.session().stream())
                                .findFirst()
                                .orElse(assign.session()),
                        assign.reason(),
                        assign.atEpochMillis()));
            default -> applied;
        };
    }

    private static List<NodeId> claimants(ClusterState state, String vip) {
        return state.vip(vip).map(Vip::claimantList).orElse(List.of());
    }
}
