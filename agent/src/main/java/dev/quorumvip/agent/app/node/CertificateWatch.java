package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import dev.quorumvip.tls.TlsIdentity;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports changes of this node's certificate in the log and in the metrics. */
record CertificateWatch(AgentMetrics metrics) implements TlsIdentity.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);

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
                .log("the certificate's files have changed and cannot be used: the former certificate stays in use");
    }
}
