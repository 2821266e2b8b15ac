package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.check.Credentials;
import dev.quorumvip.agent.model.check.ExecCheck;
import dev.quorumvip.agent.model.cluster.PeerState;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.finding.Outage;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.StateSize;
import dev.quorumvip.agent.quorum.lifecycle.LifecycleMachine;
import dev.quorumvip.agent.quorum.reach.PeerStates;
import dev.quorumvip.agent.serving.fence.KernelFence;
import dev.quorumvip.agent.serving.local.HolderParts;
import dev.quorumvip.agent.status.catalogue.Catalogue;
import dev.quorumvip.api.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects this node's findings. Must be used on the agent's loop. */
final class OwnFindings {
    private final HolderParts parts;
    private final NodeSetup setup;
    private final LifecycleMachine<? extends MemberFacts> lifecycle;

    OwnFindings(HolderParts parts, NodeSetup setup, LifecycleMachine<? extends MemberFacts> lifecycle) {
        this.parts = parts;
        this.setup = setup;
        this.lifecycle = lifecycle;
    }

    /**
     * The findings that other members show too, worst first.
     *
     * @param examined the findings of {@link MachineWatch}
     */
    List<Finding> shared(List<Diagnostic> examined) {
        List<Diagnostic> found = new ArrayList<>(parts.findings().all());
        found.addAll(examined);
        lifecycle.cluster().ifPresent(cluster -> ofMember(cluster, found));
        parts.sourceNat().problem().map(MachineDiagnostic.NoEgress::new).ifPresent(found::add);
        setup.portProblems().get().stream().filter(this::concernsThisNode).forEach(found::add);
        ofConfiguration(found);
        return found.stream()
                .map(Catalogue::describe)
                .sorted(Comparator.comparing(Finding::severity).reversed())
                .toList();
    }

    /** A machine that is refused, or is about to get the secret, is no fault of the cluster. It reports its own problem. */
    private boolean concernsThisNode(Diagnostic problem) {
        Optional<? extends MemberFacts> cluster = lifecycle.cluster();
        if (cluster.isEmpty() || !(problem instanceof MachineDiagnostic.OtherSecret(var peer))) {
            return true;
        }
        return Stream.concat(
                        cluster.get().session().voters().members().values().stream(),
                        cluster.get().holder().learnedState().members().values().stream()
                                .map(Member::address))
                .anyMatch(member -> member.ip().equals(peer));
    }

    private void ofMember(MemberFacts cluster, List<Diagnostic> to) {
        cluster.blockedJoins()
                .forEach(blocked -> explained((Diagnostic.JoinBlocked) blocked).ifPresent(to::add));
        if (!parts.nodeDefault().isNone() && !cluster.holder().interfaceUsable()) {
            to.add(new MachineDiagnostic.InterfaceDown(parts.nodeDefault().toString()));
        }
        to.addAll(cluster.holder().keeper().answersAstray());
        to.addAll(cluster.segment().notAdded());
        if (StateSize.of(cluster.holder().learnedState()) > StateSize.limit() / 5 * 4) {
            to.add(new Diagnostic.StateNearlyFull(StateSize.limit()));
        }
        cluster.holder()
                .knownVips()
                .map(known -> parts.hooks().vips().stream()
                        .filter(vip -> !known.all().containsKey(vip))
                        .sorted()
                        .toList())
                .filter(unknown -> !unknown.isEmpty())
                .ifPresent(unknown -> to.add(new MachineDiagnostic.HooksOfUnknownVips(unknown)));
    }

    /**
     * Explains a blocked join. A node that answers a state request receives datagrams, which rules out a firewall. Empty until
     * the node has had time to answer.
     */
    private Optional<Diagnostic> explained(Diagnostic.JoinBlocked join) {
        if (lifecycle.askState(join.address())) {
            return Optional.empty();
        }
        Optional<PeerState> state = lifecycle.stateAt(join.address()).map(PeerStates.Answer::state);
        return state.isEmpty()
                ? Optional.of(join)
                : state.filter(PeerState.OTHER_CLUSTER::equals)
                        .map(any -> new Diagnostic.JoinerOfOtherCluster(join.node(), join.address()));
    }

    private void ofConfiguration(List<Diagnostic> to) {
        if (!parts.nodeDefault().isNone()) {
            parts.fence().gap().ifPresent(why -> to.add(new MachineDiagnostic.NoKernelFence(true, why)));
            KernelFence gates = parts.fence().gates();
            gates.whyUnavailable().ifPresent(why -> to.add(new MachineDiagnostic.NoKernelFence(false, why)));
            gates.whyTransactions().ifPresent(why -> to.add(new MachineDiagnostic.FenceUsesTransactions(why)));
        }
        if (lifecycle.cluster().isPresent() && lifecycle.secret().isMissing()) {
            to.add(MachineDiagnostic.Plain.NO_CLUSTER_SECRET);
        }
        CheckPolicy policy = setup.checkPolicy().get();
        if (policy.allowed().any()) {
            to.add(new MachineDiagnostic.AnyProgramAllowed(commandsInUse(policy)));
        }
        if (setup.restIsOpen()) {
            to.add(MachineDiagnostic.Plain.REST_OPEN);
        }
    }

    /** The commands that the health checks of all virtual IPs run on this node, without their arguments. */
    private List<List<String>> commandsInUse(CheckPolicy policy) {
        return lifecycle.cluster().flatMap(in -> in.holder().knownVips()).stream()
                .flatMap(known -> known.all().values().stream())
                .flatMap(vip -> vip.healthChecks().stream())
                .filter(check -> check instanceof ExecCheck && policy.appliesTo(check))
                .map(check -> Credentials.hiddenInCommand(((ExecCheck) check).command()))
                .toList();
    }

    /** Why this node's status is unconfirmed. It cannot report this to other members. */
    Optional<Diagnostic> standing(boolean quorum, Map<String, PeerState> running) {
        Optional<Outage> outage = lifecycle.outage().filter(known -> !quorum && known.isExplained());
        if (outage.isEmpty() && lifecycle.whyOutside().isPresent()) {
            return lifecycle.whyOutside();
        } else if (outage.isPresent() && outage.get().silent().stream().anyMatch(running::containsKey)) {
            return Optional.of(new Diagnostic.NoQuorumThoughRunning(setup.name(), outage.get(), running));
        }
        return quorum ? Optional.empty() : Optional.of(new Diagnostic.NoQuorum(setup.name(), outage));
    }
}
