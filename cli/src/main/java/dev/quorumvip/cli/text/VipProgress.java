package dev.quorumvip.cli.text;

import dev.quorumvip.api.Finding;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.VipStatus;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Explains why VIPs have not arrived where a command sent them. */
public final class VipProgress {
    private static final int MOST_LINES = 10;

    private VipProgress() {}

    /** Where each VIP is, followed by the findings about them. Empty if there is no VIP. */
    public static List<String> of(List<VipStatus> vips, NodeStatus status) {
        List<String> names = vips.stream().map(VipStatus::name).toList();
        Stream<String> findings = Objects.requireNonNullElse(status.findings(), List.<Finding>of()).stream()
                .filter(finding -> finding.vips().stream().anyMatch(names::contains))
                .map(Finding::sentence);
        Stream<String> more =
                vips.size() > MOST_LINES ? Stream.of("and " + (vips.size() - MOST_LINES) + " more") : Stream.empty();
        return Stream.of(vips.stream().limit(MOST_LINES).map(VipProgress::place), more, findings)
                .flatMap(lines -> lines)
                .map(TextTable::clean)
                .toList();
    }

    private static String place(VipStatus vip) {
        HolderStatus holder = vip.holder();
        return "virtual IP " + vip.name() + " is " + vip.state() + (holder == null ? "" : " on node " + holder.name());
    }
}
