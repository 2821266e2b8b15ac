package dev.quorumvip.operator.secrets;

import dev.quorumvip.operator.failures.Reason;
import dev.quorumvip.operator.loops.Loop;
import dev.quorumvip.operator.secrets.Authority.Issued;
import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsRole;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees to it that the Secrets are there. Agents with different ones do not understand each other, so each is made once: it is
 * created and never changed, and one that was deleted is made again as it was.
 *
 * <p>The operator's Secret has the agents' certificate too. So both come from one authority, however many replicas are at it,
 * and wherever one of them is stopped.
 *
 * <p>If a control plane has static Pods, the Secrets get what these have published, so that all agents trust each other.
 */
public final class SecretKeeper extends Loop {
    private static final Logger LOG = LoggerFactory.getLogger(SecretKeeper.class);

    private static final Duration PAUSE = Duration.ofSeconds(30);
    static final int SECRET_BYTES = 32;

    static final String CLUSTER_SECRET = "secret";
    static final String CERTIFICATE = "tls.crt";
    static final String KEY = "tls.key";
    static final String AUTHORITIES = "ca.crt";
    private static final String AGENTS_CERTIFICATE = "agent.crt";
    private static final String AGENTS_KEY = "agent.key";

    private final KubernetesClient client;
    private final String namespace;
    private final SecretNames names;
    private final Duration validity;
    private final InstantSource wall;
    private final Map<String, Map<String, String>> known = new HashMap<>();
    private @Nullable Path directory;
    private String trouble = "";

    /**
     * A keeper that has done nothing yet.
     *
     * @param validity of certificates
     * @param nanos a monotonic clock
     */
    public SecretKeeper(
            KubernetesClient client,
            String namespace,
            SecretNames names,
            Duration validity,
            InstantSource wall,
            LongSupplier nanos) {
        super("secret-keeper", nanos);
        this.client = client;
        this.namespace = namespace;
        this.names = names;
        this.validity = validity;
        this.wall = wall;
    }

    @Override
    protected void turn() throws InterruptedException {
        try {
            keep();
            trouble = "";
        } catch (KubernetesClientException | IOException e) {
            String why = Reason.of(e);
            if (!why.equals(trouble)) {
                trouble = why;
                boolean lost = e instanceof CertificateLostException;
                (lost ? LOG.atError() : LOG.atWarn())
                        .addKeyValue("reason", why)
                        .log(
                                lost
                                        ? "the agents' TLS Secret must be repaired manually"
                                        : "the agents' Secrets cannot be read; trying again");
            }
        }
        Thread.sleep(PAUSE);
    }

    /** Makes what is missing. */
    synchronized void keep() throws IOException {
        names.cluster().ifPresent(name -> present(name, "Opaque", this::clusterSecret));
        if (names.tls().isPresent()) {
            Map<String, String> own = present(names.tls().get().operator(), "kubernetes.io/tls", this::identities);
            present(names.tls().get().agent(), "kubernetes.io/tls", () -> agents(own));
            if (directory != null) {
                write(directory, own);
            }
        }
    }

    /**
     * The operator's identity in files of its own, which follow the Secret: to a Pod that is older than its Secret the kubelet
     * brings it only after a minute or so.
     */
    public synchronized TlsFiles files() throws IOException {
        Path own = directory == null ? Files.createTempDirectory("tls") : directory;
        directory = own;
        keep();
        return new TlsFiles(own.resolve(CERTIFICATE), own.resolve(KEY), own.resolve(AUTHORITIES));
    }

    /** What the Secret says; it is made if it is missing. */
    private Map<String, String> present(String name, String type, Supplier<Map<String, String>> made) {
        Secret there = client.secrets().inNamespace(namespace).withName(name).get();
        if (there == null) {
            there = create(name, type, Optional.ofNullable(known.get(name)).orElseGet(made));
        }
        Map<String, String> data = decoded(there);
        known.put(name, data);
        return data;
    }

    private static Map<String, String> decoded(Secret secret) {
        return each(secret.getData(), text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
    }

    /** Some of what the static Pods of a control plane have published; empty if there are none. */
    private Optional<Map<String, String>> ofControlPlane(String... keys) {
        return Optional.ofNullable(client.secrets()
                        .inNamespace(ControlPlaneTrust.NAMESPACE)
                        .withName(ControlPlaneTrust.SECRET)
                        .get())
                .map(secret -> {
                    Map<String, String> data = new HashMap<>(decoded(secret));
                    data.keySet().retainAll(List.of(keys));
                    return data;
                });
    }

    private Secret create(String name, String type, Map<String, String> data) {
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                // No label of the release's: Argo CD would take it for its own, and remove it as one that no chart has.
                .addToLabels("app.kubernetes.io/name", "quorum-vip")
                // Where an earlier chart had one of this name, Helm would delete it with the next upgrade.
                .addToAnnotations("helm.sh/resource-policy", "keep")
                .endMetadata()
                .withType(type)
                .withData(each(data, text -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))))
                .build();
        try {
            Secret created = client.resource(secret).create();
            LOG.atInfo().addKeyValue("secret", name).log("Secret created");
            return created;
        } catch (KubernetesClientException e) {
            Secret anothers = e.getCode() == HttpURLConnection.HTTP_CONFLICT
                    ? client.secrets().inNamespace(namespace).withName(name).get()
                    : null;
            if (anothers == null) {
                throw e;
            }
            return anothers;
        }
    }

    private static Map<String, String> each(Map<String, String> data, UnaryOperator<String> change) {
        return data.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> change.apply(entry.getValue())));
    }

    private Map<String, String> clusterSecret() {
        return ofControlPlane(CLUSTER_SECRET).orElseGet(SecretKeeper::randomSecret);
    }

    private static Map<String, String> randomSecret() {
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        return Map.of(CLUSTER_SECRET, HexFormat.of().formatHex(random));
    }

    private Map<String, String> identities() {
        return ofControlPlane(CERTIFICATE, KEY, AUTHORITIES, AGENTS_CERTIFICATE, AGENTS_KEY)
                .orElseGet(() -> identities(new Authority(wall.instant(), validity)));
    }

    /** The content of the operator's Secret. */
    static Map<String, String> identities(Authority authority) {
        Issued operator = authority.issue(TlsRole.OPERATOR);
        Issued agent = authority.issue(TlsRole.AGENT);
        return Map.of(
                CERTIFICATE, operator.certificate(),
                KEY, operator.key(),
                AUTHORITIES, authority.certificate(),
                AGENTS_CERTIFICATE, agent.certificate(),
                AGENTS_KEY, agent.key());
    }

    private Map<String, String> agents(Map<String, String> operator) {
        String certificate = operator.get(AGENTS_CERTIFICATE);
        String key = operator.get(AGENTS_KEY);
        if (certificate == null || key == null) {
            // A running operator would restore its own Secret from memory.
            var tls = names.tls().orElseThrow();
            throw new CertificateLostException(
                    "Secret '" + tls.agent() + "' is missing and cannot be restored, because Secret '" + tls.operator()
                            + "' has no copy of it. Stop the operator, delete Secret '" + tls.operator()
                            + "', and start the operator again. It then creates both Secrets");
        }
        return Map.of(CERTIFICATE, certificate, KEY, key, AUTHORITIES, operator.getOrDefault(AUTHORITIES, ""));
    }

    /** Each file at once, or whoever reads it would find half of it. */
    private static void write(Path directory, Map<String, String> data) throws IOException {
        for (String file : new String[] {CERTIFICATE, KEY, AUTHORITIES}) {
            Path next = directory.resolve(file + ".new");
            Files.writeString(next, data.getOrDefault(file, ""));
            Files.move(next, directory.resolve(file), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Trying again does not help. */
    private static final class CertificateLostException extends KubernetesClientException {
        private static final long serialVersionUID = 1L;

        CertificateLostException(String message) {
            super(message);
        }
    }
}
