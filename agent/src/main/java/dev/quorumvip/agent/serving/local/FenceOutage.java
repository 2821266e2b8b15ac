package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import java.util.OptionalLong;

/** Detects that the kernel fence is not armed, and reports a finding if that persists. */
final class FenceOutage {
    private static final String FENCE_FINDING = "fence";

    private final HolderParts parts;
    private OptionalLong unarmedSince = OptionalLong.empty();

    FenceOutage(HolderParts parts) {
        this.parts = parts;
    }

    /** Whether the fence was unarmed at the last call of {@link #staysUnarmed}. */
    boolean wasUnarmed() {
        return unarmedSince.isPresent();
    }

    /** Whether the fence has been unarmed for so long that another node should get the VIPs. */
    boolean staysUnarmed() {
        if (parts.fence().gates().isArmed()) {
            if (unarmedSince.isPresent()) {
                parts.findings().clear(FENCE_FINDING);
            }
            unarmedSince = OptionalLong.empty();
            return false;
        }
        long now = parts.loop().now();
        unarmedSince = OptionalLong.of(unarmedSince.orElse(now));
        if (now - unarmedSince.getAsLong() < parts.fence().plan().bindWindow().toNanos()) {
            return false;
        }
        // A fence that was never armed has a finding of its own.
        if (parts.fence().gates().whyUnavailable().isEmpty()) {
            parts.findings().raise(FENCE_FINDING, MachineDiagnostic.Plain.FENCE_NOT_ARMED);
        }
        return true;
    }
}
