package dev.quorumvip.operator.sidecar.staticpod;

import dev.quorumvip.operator.runtime.Reason;
import dev.quorumvip.operator.secrets.ControlPlaneCredentials;
import dev.quorumvip.operator.secrets.ControlPlaneTrust;
import dev.quorumvip.operator.sidecar.data.AgentData;
import dev.quorumvip.operator.sidecar.data.ForeignData;
import dev.quorumvip.operator.sidecar.data.WaitLog;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a machine for its agent: writes the configuration and credentials, and sets the data of another Kubernetes cluster
 * aside. It needs the API server only if there is data, and kubeadm's key has been written since that was last used.
 *
 * @param connect connects to the API server at {@code HOST:PORT}
 */
public record Preparation(
        KubeadmFiles kubeadm,
        RunDirectory run,
        AgentData data,
        Function<String, LocalApiServer> connect,
        InstantSource wall) {
    private static final Logger LOG = LoggerFactory.getLogger(Preparation.class);
    private static final Duration ASK_AGAIN = Duration.ofMillis(500);

    /** @param config the agent's configuration, without its address */
    public void prepare(String config) throws IOException, InterruptedException {
        String apiServer = kubeadm.apiServer();
        ControlPlaneTrust trust = kubeadm.trust();
        String stamp = kubeadm.stamp(trust);
        ForeignData.setAside(data, cluster(apiServer, stamp), wall.instant());
        data.giveToAgent();
        run.write(
                config,
                apiServer,
                new StoredCredentials(data).credentials().orElseGet(() -> ControlPlaneCredentials.of(trust)),
                stamp);
        LOG.atInfo().addKeyValue("api_server", apiServer).log("this machine is prepared");
    }

    private ForeignData.Cluster cluster(String apiServer, String stamp) {
        return new ForeignData.Cluster() {
            @Override
            public String stamp() {
                return stamp;
            }

            @Override
            public String uid() throws InterruptedException {
                return awaitClusterUid(apiServer);
            }

            /** A static Pod starts after kubeadm has written its keys. */
            @Override
            public Instant createdAt() throws IOException {
                return kubeadm.keyWrittenAt();
            }
        };
    }

    /** A new key may just be a key rotation. Setting the data aside then could cost the cluster its majority. */
    private String awaitClusterUid(String apiServer) throws InterruptedException {
        WaitLog waiting = new WaitLog(LOG);
        try (LocalApiServer kubernetes = connect.apply(apiServer)) {
            while (true) {
                try {
                    return kubernetes.clusterUid();
                } catch (KubernetesClientException e) {
                    waiting.because(
                            "kubeadm's key has changed, and only this machine's API server can tell whether the "
                                    + "data directory belongs to its cluster: " + Reason.of(e));
                    Thread.sleep(ASK_AGAIN);
                }
            }
        }
    }
}
