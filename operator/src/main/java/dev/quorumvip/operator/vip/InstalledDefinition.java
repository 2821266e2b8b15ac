package dev.quorumvip.operator.vip;

import dev.quorumvip.crd.VirtualIPStatus;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps status working with the CRD of an earlier release. Helm does not upgrade CRDs, and the API server refuses a
 * whole status that has an unknown field.
 */
final class InstalledDefinition {
    private static final Logger LOG = LoggerFactory.getLogger(InstalledDefinition.class);

    /** The API server's message for an unknown field in a server-side apply. */
    private static final String UNKNOWN_FIELD = "field not declared in schema";

    private static final Duration TRY_AGAIN = Duration.ofMinutes(1);

    private final LongSupplier nanos;
    private volatile @Nullable Long refusedAt;

    InstalledDefinition(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** The part of the status that the API server accepts. */
    VirtualIPStatus fit(VirtualIPStatus status) {
        return isOutdated() ? status.withoutNewerFields() : status;
    }

    /** Takes note of a failed write. */
    void failed(Exception failure) {
        if (String.valueOf(failure.getMessage()).contains(UNKNOWN_FIELD) && !isOutdated()) {
            refusedAt = nanos.getAsLong();
            LOG.warn(
                    "the status is incomplete because the VirtualIP CRD is older than the operator. Apply the chart's crds directory");
        }
    }

    private boolean isOutdated() {
        Long at = refusedAt;
        return at != null && nanos.getAsLong() - at < TRY_AGAIN.toNanos();
    }
}
