package dev.quorumvip.cli.text;

import dev.quorumvip.agent.status.VipFindings;
import dev.quorumvip.api.AddressConflictStatus;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.ObstacleStatus;
import dev.quorumvip.api.SightingStatus;
import dev.quorumvip.api.TransitionTimes;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.api.VipTransition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Virtual IPs as a table. */
public final class VipText {
    public static final String UNCONFIRMED =
            "UNCONFIRMED: this node has no quorum, or its log is behind. Other members may have newer definitions.";

    private VipText() {}

    /** The table with all that belongs to it, as {@code vip list} and {@code vip show} print it. */
    public static String of(List<VipStatus> vips, boolean confirmed, Instant now) {
        Optional<String> unconfirmed = Optional.of(UNCONFIRMED + " Run 'quorumvip status' for details.")
                .filter(any -> !confirmed);
        return Stream.of(
                        Optional.of(table(vips, now)).filter(any -> confirmed || !vips.isEmpty()),
                        unconfirmed,
                        FindingText.of(VipFindings.of(vips, List.of(), Set.of())),
                        conflicts(vips, now),
                        sightings(vips, true, now),
                        owners(vips))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("\n\n"));
    }

    static String table(List<VipStatus> vips, Instant now) {
        if (vips.isEmpty()) {
            return "No virtual IP is set. To create one, run 'quorumvip vip set NAME ADDRESS/PREFIX'.";
        }
        TextTable table = new TextTable().row("VIP", "ADDRESS", "STATE", "HOLDER", "INTERFACE", "OUTAGE", "SINCE");
        for (VipStatus vip : vips) {
            table.row(
                    vip.name(),
                    String.join(", ", vip.addresses()),
                    vip.state().name(),
                    holder(vip),
                    interfaceName(vip),
                    outage(vip),
                    since(vip, now));
        }
        return table.toString();
    }

    static Optional<String> conflicts(List<VipStatus> vips, Instant now) {
        TextTable table =
                new TextTable().row("ADDRESSCONFLICT", "ADDRESS", "ALSO AT", "OCCASION", "NOTICED BY", "SINCE");
        for (VipStatus vip : vips) {
            AddressConflictStatus conflict = vip.addressConflict();
            if (conflict != null) {
                table.row(
                        vip.name(),
                        conflict.address(),
                        conflict.claimant(),
                        conflict.occasion(),
                        conflict.node(),
                        RelativeTime.text(conflict.since(), now));
            }
        }
        return table.ifFilled();
    }

    /** Who answers, seen from the node that was asked. Unless {@code all}, only where that is not the holder alone. */
    static Optional<String> sightings(List<VipStatus> vips, boolean all, Instant now) {
        TextTable table = new TextTable().row("SEEN FROM HERE", "ADDRESS", "ANSWERED BY", "WHO", "SINCE");
        for (VipStatus vip : vips) {
            for (SightingStatus seen : vip.seen()) {
                if (!all && seen.verdict().equals("HOLDER")) {
                    continue;
                }
                table.row(
                        vip.name(),
                        seen.address(),
                        String.join(", ", seen.macs()),
                        seen.verdict(),
                        RelativeTime.text(seen.since(), now));
            }
        }
        return table.ifFilled();
    }

    /** What speaks against members as the holder, in the agent's words. */
    public static Optional<String> obstacles(VipStatus vip) {
        TextTable table = new TextTable().row("OBSTACLE", "MEMBERS");
        for (ObstacleStatus obstacle : Objects.requireNonNullElse(vip.obstacles(), List.<ObstacleStatus>of())) {
            table.row(obstacle.reason(), String.join(", ", obstacle.nodes()) + " " + obstacle.text());
        }
        return table.ifFilled();
    }

    /** Who would undo what is changed by hand. */
    static Optional<String> owners(List<VipStatus> vips) {
        TextTable table = new TextTable().row("OWNED", "OWNER", "GENERATION");
        for (VipStatus vip : vips) {
            String owner = vip.spec().owner();
            if (owner != null) {
                table.row(vip.name(), owner, String.valueOf(vip.spec().ownerGeneration()));
            }
        }
        return table.ifFilled();
    }

    private static String holder(VipStatus vip) {
        HolderStatus holder = vip.holder();
        if (holder != null) {
            return holder.name();
        }
        if (vip.keptWithoutQuorum()) {
            return "kept by this node, without a quorum";
        }
        return vip.state() == VipState.UNKNOWN ? "unknown" : "";
    }

    private static String interfaceName(VipStatus vip) {
        HolderStatus holder = vip.holder();
        String bound = holder == null ? null : holder.interfaceNames();
        Map<String, String> own = Objects.requireNonNullElse(vip.spec().addressInterfaces(), Map.of());
        return bound != null
                ? bound
                : Stream.concat(Stream.ofNullable(vip.spec().interfaceName()), own.values().stream())
                        .distinct()
                        .collect(Collectors.joining(", "));
    }

    /** Of the move to the present holder, if the cluster knows when it began. */
    private static String outage(VipStatus vip) {
        VipTransition moved = vip.holder() == null ? null : vip.lastTransition();
        TransitionTimes times = moved == null ? null : moved.times();
        Long millis = times == null ? null : times.clientOutageMillis();
        return millis == null ? "" : millis + " ms";
    }

    private static String since(VipStatus vip, Instant now) {
        HolderStatus holder = vip.holder();
        Instant since = holder == null ? null : holder.since();
        return since == null ? "" : RelativeTime.text(since, now);
    }
}
