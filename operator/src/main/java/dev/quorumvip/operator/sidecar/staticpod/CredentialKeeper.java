package dev.quorumvip.operator.sidecar.staticpod;

import static dev.quorumvip.operator.secrets.ControlPlaneTrust.NAMESPACE;
import static dev.quorumvip.operator.secrets.ControlPlaneTrust.SECRET;

import dev.quorumvip.api.Finding;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.operator.agents.AgentSwitchboard;
import dev.quorumvip.operator.secrets.ControlPlaneCredentials;
import dev.quorumvip.operator.secrets.ControlPlaneCredentials.Stage;
import dev.quorumvip.operator.secrets.ControlPlaneTrust;
import dev.quorumvip.operator.secrets.SecretKeeper;
import dev.quorumvip.operator.sidecar.data.AgentData;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this machine's credentials equal to the Secret's, and rotates those when {@code sa.key} changes.
 *
 * <ul>
 *   <li>After this machine has got a key that the cluster does not use, it announces that key's credentials, once.
 *   <li>After a stage of a rotation has lasted long enough, any machine begins the next one.
 *   <li>After all members have the new cluster secret, and not before, the rotation is complete.
 * </ul>
 */
final class CredentialKeeper {
    /** Shows the stage to users. */
    static final String ROTATION = "quorumvip.io/rotation";

    private static final String FORMER_SECRET_ACCEPTED = "SECRET_ROTATION";

    private static final Logger LOG = LoggerFactory.getLogger(CredentialKeeper.class);

    private final RunDirectory run;
    private final StoredCredentials stored;
    private final AgentSwitchboard agents;
    private final Duration stageDuration;
    private final LongSupplier nanos;
    private String lastKey = "";
    private @Nullable ControlPlaneCredentials current;
    private long currentSinceNanos;

    CredentialKeeper(
            RunDirectory run, AgentData data, AgentSwitchboard agents, Duration stageDuration, LongSupplier nanos) {
        this.run = run;
        this.stored = new StoredCredentials(data);
        this.agents = agents;
        this.stageDuration = stageDuration;
        this.nanos = nanos;
    }

    /** @param own derived from this machine's present key */
    void keep(KubernetesClient client, ControlPlaneTrust own) throws IOException {
        // A key that is being copied may be incomplete.
        boolean keyIsStable = own.fingerprint().equals(lastKey);
        lastKey = own.fingerprint();
        Secret secret = client.secrets().inNamespace(NAMESPACE).withName(SECRET).get();
        if (secret == null) {
            return;
        }
        ControlPlaneCredentials published = new ControlPlaneCredentials(SecretKeeper.decoded(secret));
        boolean adopted = published.finalClusterSecret().equals(own.clusterSecret());
        if (!published.servesMachines()) {
            if (!adopted) {
                throw new IOException(
                        "the Secret " + NAMESPACE + "/" + SECRET + " is from an earlier release and another"
                                + " sa.key. Delete it once all machines have the same key");
            }
            Map<String, String> completed =
                    new HashMap<>(ControlPlaneCredentials.of(own).data());
            completed.putAll(published.data());
            publish(client, secret, new ControlPlaneCredentials(completed));
            return;
        }
        String handled = adopted ? own.fingerprint() : stored.handledKey();
        stored.store(published, handled);
        run.use(published);
        if (!published.equals(current)) {
            current = published;
            currentSinceNanos = nanos.getAsLong();
        }
        if (published.stage() != Stage.COMPLETE) {
            if (nanos.getAsLong() - currentSinceNanos >= stageDuration.toNanos()
                    && (published.stage() != Stage.SWITCHED || formerSecretHasEnded())) {
                publish(client, secret, published.advance());
            }
        } else if (keyIsStable && !handled.equals(own.fingerprint())) {
            publish(client, secret, published.announce(ControlPlaneCredentials.of(own)));
        }
    }

    /** This machine's agent has had the new secret for a whole stage, and shows a finding until all members have it. */
    private boolean formerSecretHasEnded() {
        try {
            NodeStatus status = agents.to(MembershipKeeper.OWN).status();
            List<Finding> findings = Objects.requireNonNullElse(status.findings(), List.of());
            return status.quorum().state() == QuorumState.CONFIRMED
                    && findings.stream().noneMatch(finding -> finding.code().equals(FORMER_SECRET_ACCEPTED));
        } catch (AgentCallException e) {
            LOG.atDebug().addKeyValue("reason", e.getMessage()).log("cannot check whether the rotation is complete");
            return false;
        }
    }

    private static void publish(KubernetesClient client, Secret secret, ControlPlaneCredentials credentials) {
        String stage = credentials.stage().name().toLowerCase(Locale.ROOT);
        secret.setData(SecretKeeper.encoded(credentials.data()));
        secret.getMetadata().getAnnotations().put(ROTATION, stage);
        try {
            client.resource(secret).update();
            LOG.atInfo().addKeyValue("rotation", stage).log("credentials published");
        } catch (KubernetesClientException e) {
            // With a conflict, another machine was faster.
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }
}
