package dev.quorumvip.agent.net;

import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsFilesException;
import dev.quorumvip.tls.TlsIdentity;
import dev.quorumvip.tls.TlsRole;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports changes of this node's certificate in the log and in the metrics. */
public record CertificateWatch(AgentMetrics metrics) implements TlsIdentity.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);

    /** Loads this node's certificate, and watches its files until the result is closed. */
    public static TlsIdentity open(TlsFiles files, InstantSource wallClock, AgentMetrics metrics)
            throws AgentStartException {
        try {
            TlsIdentity identity =
                    TlsIdentity.open(files, Optional.of(TlsRole.AGENT), wallClock, new CertificateWatch(metrics));
            metrics.certificateExpires(identity::expires);
            identity.start();
            LOG.atInfo().addKeyValue("expires", identity.expires()).log("REST and Raft are encrypted");
            return identity;
        } catch (TlsFilesException e) {
            throw new AgentStartException("cannot use the certificate: " + e.getMessage(), e);
        }
    }

    @Override
    public void taken(Instant expires) {
        metrics.certificateReloaded("taken");
        LOG.atInfo().addKeyValue("expires", expires).log("new certificate in use");
    }

    @Override
    public void refused(String reason) {
        metrics.certificateReloaded("refused");
        LOG.atWarn()
                .addKeyValue("reason", reason)
                .log("the changed certificate files cannot be used: the previous certificate stays in use");
    }
}
