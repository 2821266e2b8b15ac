package dev.quorumvip.cli.doctor;

import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsFilesException;
import dev.quorumvip.tls.TlsIdentity;
import dev.quorumvip.tls.TlsRole;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** Whether this agent's certificate, its key and the CA can be used together, and for how long. */
record CertificateCheck(TlsFiles files, InstantSource wallClock) implements Check {
    private static final String WHAT = "certificate";
    private static final String RENEW = "replace the certificate and its key. The agent needs no restart";

    /** Who renews certificates by itself does so well before the last tenth of their life. */
    private static final int LAST_PART = 10;

    @Override
    public CheckOutcome run() {
        try (TlsIdentity identity =
                TlsIdentity.open(files, Optional.of(TlsRole.AGENT), wallClock, new TlsIdentity.Listener() {})) {
            Instant now = wallClock.instant();
            Instant begins = identity.certificate().getNotBefore().toInstant();
            Instant expires = identity.expires();
            if (now.isBefore(begins)) {
                return CheckOutcome.fail(
                        WHAT,
                        files.certificate() + " is not valid yet. It becomes valid at " + begins,
                        "correct this machine's clock, or wait until the certificate is valid");
            }

            boolean caFirst =
                    expires.isBefore(identity.certificate().getNotAfter().toInstant());
            String subject = (caFirst ? "the CA of " : "") + files.certificate();
            String renew = caFirst ? "renew the CA's certificate" : RENEW;
            if (!now.isBefore(expires)) {
                return CheckOutcome.fail(WHAT, subject + " expired at " + expires, renew);
            }
            boolean soon = Duration.between(now, expires)
                            .compareTo(Duration.between(begins, expires).dividedBy(LAST_PART))
                    < 0;
            return soon
                    ? CheckOutcome.warn(WHAT, subject + " expires soon, at " + expires, renew)
                    : CheckOutcome.ok(WHAT, files.certificate() + " is valid from " + begins + " to " + expires);
        } catch (TlsFilesException e) {
            return CheckOutcome.fail(WHAT, String.valueOf(e.getMessage()), "get an agent certificate from the CA");
        }
    }
}
