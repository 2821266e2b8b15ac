package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.linux.host.OwnAddress;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.net.SocketConnector;
import dev.quorumvip.agent.quorum.recovery.SurveyProbes;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.status.NodeSetup;
import java.net.SocketException;
import java.util.concurrent.CompletableFuture;

/** Probes this machine's real network for a survey. */
record MachineProbes(ClusterAddress own, NodeSetup setup, AgentLoop loop) implements SurveyProbes {
    @Override
    public boolean hasOtherSecret(ClusterAddress member) {
        return setup.portProblems().get().contains(new MachineDiagnostic.OtherSecret(member.ip()));
    }

    @Override
    public void ifAccepts(ClusterAddress member, Runnable then) {
        ifSo(new SocketConnector(own.ip()).connects(member), then);
    }

    @Override
    public void ifRefuses(ClusterAddress member, Runnable then) {
        ifSo(new SocketConnector(own.ip()).refuses(member), then);
    }

    /** Listing the interfaces takes a kernel lock that other programs can hold. */
    @Override
    public void ifOwnAddressIsLost(Runnable then) {
        ifSo(CompletableFuture.supplyAsync(this::isOwnAddressLost, setup.background()), then);
    }

    private boolean isOwnAddressLost() {
        try {
            return !OwnAddress.isHere(own.ip());
        } catch (SocketException e) {
            return false; // Nothing shows that it is.
        }
    }

    private void ifSo(CompletableFuture<Boolean> answer, Runnable then) {
        loop.whenDone(answer, (yes, failure) -> {
            if (failure == null && yes) {
                then.run();
            }
        });
    }
}
