package dev.quorumvip.operator.cli;

import dev.quorumvip.client.ClientTls;
import dev.quorumvip.operator.agents.AgentConnections;
import dev.quorumvip.operator.app.OperatorProcess;
import dev.quorumvip.operator.runtime.OperatorLogSetup;
import dev.quorumvip.operator.runtime.Reason;
import dev.quorumvip.operator.sidecar.data.AgentData;
import dev.quorumvip.operator.sidecar.staticpod.KubeadmFiles;
import dev.quorumvip.operator.sidecar.staticpod.LocalApiServer;
import dev.quorumvip.operator.sidecar.staticpod.MembershipContainer;
import dev.quorumvip.operator.sidecar.staticpod.Preparation;
import dev.quorumvip.operator.sidecar.staticpod.RunDirectory;
import dev.quorumvip.tls.TlsFilesException;
import dev.quorumvip.tls.TlsIdentity;
import dev.quorumvip.tls.TlsRole;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The commands of the containers that a control plane's static Pod has beside the agent. */
@Command(mixinStandardHelpOptions = true, versionProvider = Operator.VersionLine.class)
abstract class StaticPodCommand implements Callable<Integer> {
    @Option(names = "--data-dir", required = true, description = "the agent's data directory")
    Path dataDir = Path.of("");

    @Option(
            names = "--run-dir",
            required = true,
            description = "the directory for the agent's configuration and credentials")
    Path runDir = Path.of("");

    @Option(names = "--kubernetes-dir", description = "kubeadm's directory; default: ${DEFAULT-VALUE}")
    Path kubernetesDir = Path.of("/etc/kubernetes");

    abstract void run(KubeadmFiles kubeadm, RunDirectory run, AgentData data)
            throws IOException, TlsFilesException, InterruptedException;

    @Override
    public Integer call() throws InterruptedException {
        OperatorLogSetup.apply(OperatorLogSetup.Format.text, Level.INFO);
        try {
            run(new KubeadmFiles(kubernetesDir), new RunDirectory(runDir), new AgentData(dataDir));
            return 0;
        } catch (IOException | TlsFilesException | KubernetesClientException e) {
            LoggerFactory.getLogger(StaticPodCommand.class)
                    .atError()
                    .addKeyValue("reason", Reason.of(e))
                    .log("cannot continue");
            return 1;
        }
    }

    @Command(
            name = "prepare",
            description = "In a control plane's static Pod: write the agent's configuration and credentials.")
    static final class Prepare extends StaticPodCommand {
        @Option(
                names = "--agent-config",
                required = true,
                defaultValue = "${env:AGENT_CONFIG}",
                description =
                        "the text of the agent's configuration, without bind-cluster; default: the variable AGENT_CONFIG")
        private String config = "";

        @Override
        void run(KubeadmFiles kubeadm, RunDirectory run, AgentData data) throws IOException, InterruptedException {
            new Preparation(
                            kubeadm,
                            run,
                            data,
                            endpoint -> LocalApiServer.at(endpoint, kubeadm.kubeconfig()),
                            InstantSource.system())
                    .prepare(config);
        }
    }

    @Command(
            name = "membership",
            description =
                    "In a control plane's static Pod: found or join the cluster, remove the members of deleted Nodes, and renew credentials.")
    static final class Membership extends StaticPodCommand {
        /** The operator looks every 30 s, a kubelet updates a mounted Secret within 90 s, and an agent looks every 10 s. */
        @Option(
                names = "--rotation-stage-seconds",
                description = "how long changed credentials may take to reach every agent; default: ${DEFAULT-VALUE}")
        private int stageSeconds = 180;

        @Override
        void run(KubeadmFiles kubeadm, RunDirectory run, AgentData data)
                throws IOException, TlsFilesException, InterruptedException {
            try (TlsIdentity identity = TlsIdentity.open(
                            run.tls(),
                            Optional.of(TlsRole.OPERATOR),
                            InstantSource.system(),
                            new TlsIdentity.Listener() {});
                    AgentConnections agents =
                            new AgentConnections(OperatorProcess.AGENT_CALL, Optional.of(ClientTls.of(identity)));
                    MembershipContainer container = new MembershipContainer(
                            kubeadm,
                            run,
                            data,
                            agents,
                            endpoint -> LocalApiServer.at(endpoint, kubeadm.kubeconfig()),
                            Duration.ofSeconds(stageSeconds),
                            InstantSource.system(),
                            System::nanoTime)) {
                while (true) {
                    Thread.sleep(container.step());
                    identity.look();
                }
            }
        }
    }
}
