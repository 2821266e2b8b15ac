package dev.quorumvip.operator.cli;

import dev.quorumvip.operator.app.OperatorProcess;
import dev.quorumvip.operator.runtime.OperatorLogSetup;
import dev.quorumvip.operator.runtime.Reason;
import dev.quorumvip.operator.sidecar.data.AgentData;
import dev.quorumvip.operator.sidecar.data.DaemonSetPreparation;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command of the DaemonSet's init container. */
@Command(
        name = "prepare-data",
        mixinStandardHelpOptions = true,
        versionProvider = Operator.VersionLine.class,
        description = "In the DaemonSet's Pod: set aside the data of another Kubernetes cluster.")
final class PrepareDataCommand implements Callable<Integer> {
    /** On a node that has just joined, kube-proxy starts at the same time. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Option(names = "--data-dir", required = true, description = "the agent's data directory")
    private Path dataDir = Path.of("");

    @Option(names = "--namespace", required = true, description = "the namespace of the operator's ConfigMap")
    private String namespace = "";

    @Option(names = "--token-file", description = "the service account's token; default: ${DEFAULT-VALUE}")
    private Path token = Path.of(Config.KUBERNETES_SERVICE_ACCOUNT_TOKEN_PATH);

    @Override
    public Integer call() throws InterruptedException {
        OperatorLogSetup.apply(OperatorLogSetup.Format.text, Level.INFO);
        try {
            new DaemonSetPreparation(
                            new AgentData(dataDir),
                            namespace,
                            token,
                            OperatorProcess::connect,
                            PATIENCE,
                            InstantSource.system())
                    .prepare();
            return 0;
        } catch (IOException e) {
            LoggerFactory.getLogger(PrepareDataCommand.class)
                    .atError()
                    .addKeyValue("reason", Reason.of(e))
                    .log("cannot continue");
            return 1;
        }
    }
}
