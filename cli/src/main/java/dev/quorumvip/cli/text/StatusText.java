package dev.quorumvip.cli.text;

import dev.quorumvip.agent.status.FeatureLevelText;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.FenceLayer;
import dev.quorumvip.api.LeaderStatus;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.api.QuorumStatus;
import dev.quorumvip.api.RebalanceStatus;
import dev.quorumvip.api.SessionStatus;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node's status on one screen: the verdict, the virtual IPs, the findings, the members, the node. */
public final class StatusText {
    private StatusText() {}

    /** @param verbose whether to show details also where nothing is wrong with them */
    public static String of(NodeStatus status, boolean verbose, Instant now) {
        // A node without a quorum may never have heard of the virtual IPs and the members.
        boolean confirmed = status.quorum().state() == QuorumState.CONFIRMED;
        return blocks(Stream.of(
                Optional.of(FindingText.of(Objects.requireNonNull(status.verdict()))),
                Optional.of(VipText.table(status.vips(), now))
                        .filter(any -> confirmed || !status.vips().isEmpty()),
                FindingText.of(Objects.requireNonNull(status.findings())),
                VipText.conflicts(status.vips(), now),
                VipText.sightings(status.vips(), verbose, now),
                VipText.owners(status.vips()).filter(any -> verbose),
                Optional.of(MemberText.of(status.members()))
                        .filter(any -> !status.members().isEmpty()),
                ProofText.of(status.members()).filter(any -> verbose),
                Optional.of(node(status, verbose).toString())));
    }

    /** The verdict and the findings alone, for monitoring. */
    public static String check(NodeStatus status) {
        return blocks(Stream.of(
                Optional.of(FindingText.of(Objects.requireNonNull(status.verdict()))),
                FindingText.of(Objects.requireNonNull(status.findings()))));
    }

    private static String blocks(Stream<Optional<String>> blocks) {
        return blocks.flatMap(Optional::stream).collect(Collectors.joining("\n\n"));
    }

    private static TextTable node(NodeStatus status, boolean verbose) {
        TextTable table = new TextTable()
                .row(
                        "Node",
                        status.node().name() + " (" + status.node().id() + ") at "
                                + status.node().clusterAddress());
        if (verbose) {
            table.row("Version", status.node().version())
                    .row("Cluster", Objects.requireNonNullElse(status.clusterId(), "none"))
                    .row("State", state(status));
        }
        boolean confirmed = status.quorum().state() == QuorumState.CONFIRMED;
        table.row("Quorum", quorum(status.quorum(), status.failureTolerance()))
                .row("Leader", leader(confirmed ? status.leader() : null));
        if (verbose) {
            table.row("Lease", lease(status));
        }
        if (verbose || !status.fence().stream().allMatch(FenceLayer::armed)) {
            table.row("Fence", fence(status.fence()));
        }
        if (verbose || status.rebalancing().once() > 0) {
            table.row("Balance", rebalancing(status.rebalancing()));
        }
        FeatureLevelStatus level = status.featureLevel();
        if (verbose
                || (level != null
                        && (level.level() < level.newest()
                                || !level.keptDownBy().isEmpty()))) {
            table.row("Level", level(level));
        }
        return table;
    }

    /** Such as {@code the cluster survives 0 failures: a is the only voter; add …}. */
    public static String tolerance(FailureTolerance tolerance) {
        return "the cluster " + tolerance.summary() + (tolerance.advice() == null ? "" : ": " + tolerance.advice());
    }

    private static String level(@Nullable FeatureLevelStatus level) {
        if (level == null) {
            return "unknown";
        }
        if (!level.keptDownBy().isEmpty()) {
            String how = level.level() < level.newest() ? ", kept from " + level.newest() + " by " : ", too high for ";
            return level.level()
                    + how
                    + level.keptDownBy().stream()
                            .map(member -> member.name()
                                    + (member.reason().equals("SILENT") ? " (does not answer)" : " (older release)"))
                            .collect(Collectors.joining(", "));
        }
        return level.risesInMillis() == null
                ? String.valueOf(level.level())
                : level.level() + ", rises " + FeatureLevelText.when(level)
                        + ", or with 'quorumvip finish-upgrade'. Until then, you can downgrade";
    }

    private static String state(NodeStatus status) {
        String role = status.members().stream()
                .filter(MemberStatus::self)
                .map(member -> ", " + member.role().word())
                .collect(Collectors.joining());
        return status.state() + role;
    }

    private static String quorum(QuorumStatus quorum, @Nullable FailureTolerance tolerance) {
        Long age = quorum.lastConfirmedMillisAgo();
        return quorum.state()
                + (age == null ? "" : " (last confirmed " + age + " ms ago)")
                + (tolerance == null ? "" : ", " + tolerance.summary());
    }

    private static String leader(@Nullable LeaderStatus leader) {
        return leader == null ? "unknown" : leader.name() + " (term " + leader.term() + ")";
    }

    private static String lease(NodeStatus status) {
        SessionStatus session = status.session();
        String timing = status.timing().leaseMillis() + " ms, renewed every "
                + status.timing().renewMillis() + " ms (" + status.timing().profile() + ")";
        return session == null
                ? "no session; " + timing
                : "session " + session.epoch() + " " + session.state() + ", " + session.leaseRemainingMillis()
                        + " ms left of " + timing;
    }

    private static String rebalancing(RebalanceStatus rebalancing) {
        if (rebalancing.always() > 0) {
            return "always, at most " + Math.max(rebalancing.once(), rebalancing.always()) + " at once";
        }
        return rebalancing.once() > 0 ? "in progress, at most " + rebalancing.once() + " at once" : "on request";
    }

    private static String fence(List<FenceLayer> layers) {
        return layers.stream()
                .map(layer -> layer.layer() + (layer.armed() ? " armed" : " NOT armed: " + layer.detail()))
                .collect(Collectors.joining("; "));
    }
}
