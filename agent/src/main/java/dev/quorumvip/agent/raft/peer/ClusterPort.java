package dev.quorumvip.agent.raft.peer;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.raft.transport.PortSecurity;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.files.WholeFile;
import dev.quorumvip.tls.SecretIdentity;
import dev.quorumvip.tls.TlsIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects the cluster's TCP port. Raft uses the certificates if there are any, else keys from the secret.
 *
 * <p>Releases before 0.3.0 have no such keys, so plaintext is accepted below feature level 3. A restarted agent learns
 * the level only from its peers. So that it is closed until then, a marker file records that the level was reached.
 *
 * <p>Safe for use by several threads.
 */
public final class ClusterPort {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterPort.class);

    private static final String MARKER = "tls-required";

    /** A new cluster reaches the level sooner, and needs no warning. */
    private static final Duration WARN_AFTER = Duration.ofSeconds(10);

    private final Path raftDirectory;

    private final Optional<SecretIdentity> secretKeys;
    private final PortSecurity security;
    private final AtomicBoolean recorded = new AtomicBoolean();
    private volatile OptionalLong listensSince = OptionalLong.empty();

    public ClusterPort(Optional<byte[]> secret, Optional<TlsIdentity> certificates, Path raftDirectory) {

        this.raftDirectory = raftDirectory;

        this.secretKeys = secret.filter(_ -> certificates.isEmpty()).map(SecretIdentity::new);

        this.security = certificates
                .map(PortSecurity::of)
                .or(() -> secretKeys.map(PortSecurity::of))
                .orElseGet(PortSecurity::none);
        if (Files.exists(raftDirectory.resolve(MARKER))) {
            recorded.set(true);
            security.requireTls();
        }
    }

    /** Whether the member in this data directory, which has a secret and no certificates, still accepts plaintext. */
    public static boolean acceptsPlaintext(Path dataDirectory) {
        Path raftDirectory = dataDirectory.resolve("raft");
        return Files.isDirectory(raftDirectory) && Files.notExists(raftDirectory.resolve(MARKER));
    }

    PortSecurity security() {
        return security;
    }

    Path raftDirectory() {
        return raftDirectory;
    }

    /** Accepts a second secret. */
    public void accept(byte[] second) {
        secretKeys.ifPresent(keys -> keys.accept(second));
    }

    /** The cluster has at least this level. */
    public void levelSeen(FeatureLevel level) {
        if (level.covers(FeatureLevel.THIRD)) {
            security.requireTls();
            record();
        }
    }

    /** A Raft peer has started, so its directory exists. */
    void peerStarted() {
        if (listensSince.isEmpty()) {
            listensSince = OptionalLong.of(System.nanoTime());
        }
        record();
    }

    private void record() {
        if (secretKeys.isPresent()
                && !security.acceptsPlaintext()
                && listensSince.isPresent()
                && recorded.compareAndSet(false, true)) {
            Threads.task("tls-marker").start(this::writeMarker);
        }
    }

    private void writeMarker() {
        try {
            WholeFile.replace(raftDirectory.resolve(MARKER), new byte[0]);
            WholeFile.sync(raftDirectory);
            LOG.info("the cluster port accepts only TLS from now on");
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .setCause(e)
                    .log("cannot record on disk that TLS is required. After its next start, the agent will briefly "
                            + "accept plaintext");
        }
    }

    /** What is open, and which machines are refused. */
    public List<Diagnostic> problems() {
        List<Diagnostic> problems = new ArrayList<>(security.problems().recent());
        if (security.hasTls()
                && security.acceptsPlaintext()
                && listensSince.stream().anyMatch(since -> System.nanoTime() - since > WARN_AFTER.toNanos())) {
            problems.add(MachineDiagnostic.Plain.PLAINTEXT_ACCEPTED);
        }
        return problems;
    }
}
