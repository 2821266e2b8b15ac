package dev.quorumvip.operator.secrets;

import dev.quorumvip.files.WholeFile;
import dev.quorumvip.operator.runtime.Cause;
import dev.quorumvip.operator.runtime.Loop;
import dev.quorumvip.operator.runtime.Reason;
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
 * Creates missing Secrets. Agents with different Secrets cannot communicate, so each Secret is created once and never
 * changed. A deleted Secret is restored with the same content.
 *
 * <p>The operator's Secret also contains the agents' certificate. So both certificates come from one CA, even if
 * several replicas run concurrently or one is interrupted.
 *
 * <p>If a control plane has static Pods, the Secrets get the credentials that those Pods have published, so that all
 * agents trust each other. Only such copies are ever changed: they follow a rotation.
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
    private static final List<String> IDENTITIES =
            List.of(CERTIFICATE, KEY, AUTHORITIES, AGENTS_CERTIFICATE, AGENTS_KEY);

    private final KubernetesClient client;
    private final String namespace;
    private final SecretNames names;
    private final Duration validity;
    private final InstantSource wall;
    private final Map<String, Map<String, String>> known = new HashMap<>();
    private @Nullable Path directory;
    private volatile String trouble = "";

    /**
     * Creates a keeper without starting it.
     *
     * @param validity the lifetime of certificates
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

    /** Why the Secrets cannot be read or created; empty if they can. */
    public List<Cause> causes() {
        String why = trouble;
        return why.isEmpty()
                ? List.of()
                : List.of(Cause.note("the operator cannot provide the agents' Secrets: " + why));
    }

    /** Creates the missing Secrets. */
    synchronized void keep() throws IOException {
        names.cluster().ifPresent(name -> present(name, "Opaque", this::clusterSecret));
        if (names.tls().isPresent()) {
            Map<String, String> own = present(names.tls().get().operator(), "kubernetes.io/tls", this::identities);
            Map<String, String> found = own;
            present(names.tls().get().agent(), "kubernetes.io/tls", () -> agents(found));
            if (Authority.isDerived(own.getOrDefault(AUTHORITIES, ""))) {
                own = followControlPlane(names.tls().get(), own);
            }
            if (directory != null) {
                write(directory, own);
            }
        }
    }

    /** Updates the copies of the static Pods' credentials, and returns the operator's. */
    private Map<String, String> followControlPlane(SecretNames.Tls tls, Map<String, String> own) {
        Optional<Map<String, String>> published =
                published().filter(data -> new ControlPlaneCredentials(data).servesMachines());
        if (published.isEmpty()) {
            return own;
        }
        Map<String, String> operator = only(published.get(), IDENTITIES);
        names.cluster().ifPresent(name -> update(name, only(published.get(), List.of(CLUSTER_SECRET))));
        update(tls.agent(), agents(operator));
        update(tls.operator(), operator);
        return operator;
    }

    private void update(String name, Map<String, String> data) {
        if (!data.equals(known.get(name))) {
            Secret there =
                    client.secrets().inNamespace(namespace).withName(name).require();
            there.setData(encoded(data));
            client.resource(there).update();
            known.put(name, data);
            LOG.atInfo().addKeyValue("secret", name).log("Secret updated with the control plane's credentials");
        }
    }

    /**
     * Writes the operator's identity to private files, and keeps them in sync with the Secret. The kubelet takes about
     * a minute to mount a Secret that is newer than the Pod.
     */
    public synchronized TlsFiles files() throws IOException {
        Path own = directory == null ? Files.createTempDirectory("tls") : directory;
        directory = own;
        keep();
        return new TlsFiles(own.resolve(CERTIFICATE), own.resolve(KEY), own.resolve(AUTHORITIES));
    }

    /** Returns the Secret's data. Creates the Secret if it is missing. */
    private Map<String, String> present(String name, String type, Supplier<Map<String, String>> made) {
        Secret there = client.secrets().inNamespace(namespace).withName(name).get();
        if (there == null) {
            there = create(name, type, Optional.ofNullable(known.get(name)).orElseGet(made));
        }
        Map<String, String> data = decoded(there);
        known.put(name, data);
        return data;
    }

    /** A Secret's data as text. */
    public static Map<String, String> decoded(Secret secret) {
        return each(secret.getData(), text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
    }

    /** Text as a Secret's data. */
    public static Map<String, String> encoded(Map<String, String> data) {
        return each(data, text -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** What a control plane's static Pods have published; empty if there is no such Secret. */
    private Optional<Map<String, String>> published() {
        return Optional.ofNullable(client.secrets()
                        .inNamespace(ControlPlaneTrust.NAMESPACE)
                        .withName(ControlPlaneTrust.SECRET)
                        .get())
                .map(SecretKeeper::decoded);
    }

    /** These keys of {@link #published}, for a missing Secret. */
    private Optional<Map<String, String>> ofControlPlane(List<String> keys) {
        Optional<Map<String, String>> copy = published().map(data -> only(data, keys));
        if (copy.isPresent()) {
            LOG.info("a missing Secret gets the static Pods' credentials, not new ones. To replace those, rotate"
                    + " sa.key: see docs/kubernetes/CONTROL-PLANE.md");
        }
        return copy;
    }

    private static Map<String, String> only(Map<String, String> data, List<String> keys) {
        Map<String, String> some = new HashMap<>(data);
        some.keySet().retainAll(keys);
        return some;
    }

    private Secret create(String name, String type, Map<String, String> data) {
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                // No release label: Argo CD would adopt the Secret, and prune it because the chart does not contain it.
                .addToLabels("app.kubernetes.io/name", "quorum-vip")
                // If an earlier chart contained a Secret of this name, Helm would delete it in the next upgrade.
                .addToAnnotations("helm.sh/resource-policy", "keep")
                .endMetadata()
                .withType(type)
                .withData(encoded(data))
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
        return ofControlPlane(List.of(CLUSTER_SECRET)).orElseGet(SecretKeeper::randomSecret);
    }

    private static Map<String, String> randomSecret() {
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        return Map.of(CLUSTER_SECRET, HexFormat.of().formatHex(random));
    }

    private Map<String, String> identities() {
        return ofControlPlane(IDENTITIES).orElseGet(() -> identities(new Authority(wall.instant(), validity)));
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

    /** Replaces each file atomically, so that readers never see a partial file. */
    private static void write(Path directory, Map<String, String> data) throws IOException {
        for (String file : new String[] {CERTIFICATE, KEY, AUTHORITIES}) {
            WholeFile.write(directory.resolve(file), data.getOrDefault(file, ""), "rw-------");
        }
    }

    /** A permanent failure: retrying does not help. */
    private static final class CertificateLostException extends KubernetesClientException {
        private static final long serialVersionUID = 1L;

        CertificateLostException(String message) {
            super(message);
        }
    }
}
