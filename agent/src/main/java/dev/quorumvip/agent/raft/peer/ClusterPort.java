package dev.quorumvip.agent.raft.peer;

import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.raft.transport.HandOutServer;
import dev.quorumvip.agent.raft.transport.PortSecurity;
import dev.quorumvip.agent.raft.transport.SecretKeys;
import dev.quorumvip.tls.TlsIdentity;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Protects the cluster's TCP port. Raft uses the certificates if there are any, else keys from the secret.
 *
 * <p>Safe for use by several threads.
 */
public final class ClusterPort {

    private final Path raftDirectory;
    private final PortSecurity security;

    /** @param wording describes refused connections in log lines and errors */
    public ClusterPort(
            SecretKeys secrets,
            Optional<TlsIdentity> certificates,
            Path raftDirectory,
            Function<Diagnostic, String> wording) {
        this.raftDirectory = raftDirectory;
        this.security = certificates
                .map(PortSecurity::of)
                .orElseGet(() -> PortSecurity.of(secrets))
                .describedBy(wording);
    }

    PortSecurity security() {
        return security;
    }

    Path raftDirectory() {
        return raftDirectory;
    }

    /** See {@link PortSecurity#handOutFrom}. */
    public void handOutFrom(HandOutServer.Source source) {
        security.handOutFrom(source);
    }

    /** Which machines are refused. */
    public List<Diagnostic> problems() {
        return security.problems().recent();
    }
}
