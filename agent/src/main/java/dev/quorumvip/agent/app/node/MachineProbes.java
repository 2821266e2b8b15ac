package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.linux.host.OwnAddress;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.net.SocketConnector;
import dev.quorumvip.agent.quorum.recovery.SurveyProbes;
import dev.quorumvip.agent.status.NodeSetup;
import java.net.SocketException;
import java.util.concurrent.CompletableFuture;

/** Probes this machine's real network for a survey. */
record MachineProbes(ClusterAddress own, NodeSetup setup) implements SurveyProbes {
    @Override
    public boolean hasOtherSecret(ClusterAddress member) {
        return setup.portProblems().get().contains(new MachineDiagnostic.OtherSecret(member.ip()));
    }

    @Override
    public CompletableFuture<Boolean> accepts(ClusterAddress member) {
        return new SocketConnector(own.ip()).connects(member);
    }

    /** Listing the interfaces takes a kernel lock that other programs can hold. */
    @Override
    public CompletableFuture<Boolean> hasOwnAddress() {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return OwnAddress.isHere(own.ip());
                    } catch (SocketException e) {
                        return true; // Nothing shows that the address is gone.
                    }
                },
                setup.background());
    }
}
