package dev.quorumvip.operator.sidecar.staticpod;

import static dev.quorumvip.operator.secrets.ControlPlaneTrust.NAMESPACE;

import dev.quorumvip.files.StaticPodState;
import dev.quorumvip.files.WholeFile;
import dev.quorumvip.operator.sidecar.data.AgentData;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.ServiceAccountResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Provides the agent's health checks with a token. See docs/adr/0024-control-plane.md. */
final class TokenKeeper {
    private static final String ACCOUNT = "quorum-vip-health-check";

    /** As long as kubeadm's certificates, so that the token outlasts any power failure. */
    private static final Duration VALIDITY = Duration.ofDays(365);

    /** An API server may shorten the validity to one hour. */
    private static final Duration RENEWAL = Duration.ofMinutes(30);

    private final Path file;
    private final LongSupplier nanos;
    private long renewAtNanos;

    TokenKeeper(AgentData data, LongSupplier nanos) {
        this.file = new StaticPodState(data.path()).token();
        this.nanos = nanos;
        this.renewAtNanos = nanos.getAsLong();
    }

    void keep(KubernetesClient client) throws IOException {
        if (nanos.getAsLong() - renewAtNanos < 0 && Files.exists(file) && isAccepted(client, Files.readString(file))) {
            return;
        }
        ServiceAccountResource account =
                client.serviceAccounts().inNamespace(NAMESPACE).withName(ACCOUNT);
        if (account.get() == null) {
            ServiceAccount withoutRoles = new ServiceAccountBuilder()
                    .withNewMetadata()
                    .withName(ACCOUNT)
                    .withNamespace(NAMESPACE)
                    .addToLabels("app.kubernetes.io/name", "quorum-vip")
                    .endMetadata()
                    .withAutomountServiceAccountToken(false)
                    .build();
            client.resource(withoutRoles).create();
        }
        String token = account.tokenRequest(new TokenRequestBuilder()
                        .withNewSpec()
                        .withExpirationSeconds(VALIDITY.toSeconds())
                        .endSpec()
                        .build())
                .getStatus()
                .getToken();
        Files.createDirectories(file.getParent());
        // This container has the agent's group.
        WholeFile.write(file, token, "r--r-----");
        renewAtNanos = nanos.getAsLong() + RENEWAL.toNanos();
    }

    /** It is not after the signing key has changed, or the account was deleted. */
    private static boolean isAccepted(KubernetesClient client, String token) {
        return Boolean.TRUE.equals(client.tokenReviews()
                .create(new TokenReviewBuilder()
                        .withNewSpec()
                        .withToken(token)
                        .endSpec()
                        .build())
                .getStatus()
                .getAuthenticated());
    }
}
