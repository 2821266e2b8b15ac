package dev.quorumvip.api;

import java.util.List;

/**
 * The health checks that the answering node runs.
 *
 * @param vips The virtual IPs that have checks and that this node may hold, sorted by name.
 */
public record HealthReport(List<VipHealthStatus> vips) {
    public HealthReport {
        vips = List.copyOf(vips);
    }
}
