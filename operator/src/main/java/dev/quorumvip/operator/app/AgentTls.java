package dev.quorumvip.operator.app;

import dev.quorumvip.client.ClientTls;
import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsFilesException;
import dev.quorumvip.tls.TlsIdentity;
import dev.quorumvip.tls.TlsRole;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Who the operator is to the agents, by files that may change while it runs. */
final class AgentTls implements AutoCloseable, TlsIdentity.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(AgentTls.class);

    private final TlsIdentity identity;
    private final Counter refusals;

    /**
     * Reads the files, and looks at them now and then from now on.
     *
     * @throws TlsFilesException when they cannot be used
     */
    AgentTls(TlsFiles files, MeterRegistry metrics) throws TlsFilesException {
        this.refusals = Counter.builder("quorumvip.operator.tls.refused")
                .description("Number of times that changed certificate files were rejected")
                .register(metrics);
        this.identity = TlsIdentity.open(files, Optional.of(TlsRole.OPERATOR), InstantSource.system(), this);
        Gauge.builder(
                        "quorumvip.operator.tls.expiry.seconds",
                        () -> identity.expires().getEpochSecond())
                .description("Expiry time of the operator's client certificate, as a Unix timestamp")
                .register(metrics);
        identity.start();
    }

    ClientTls client() {
        return ClientTls.of(identity);
    }

    @Override
    public void taken(Instant until) {
        LOG.atInfo().addKeyValue("expires", until).log("loaded the operator's client certificate");
    }

    @Override
    public void refused(String reason) {
        refusals.increment();
        LOG.atWarn()
                .addKeyValue("reason", reason)
                .log("the new certificate files cannot be used; keeping the previous certificate");
    }

    @Override
    public void close() {
        identity.close();
    }
}
