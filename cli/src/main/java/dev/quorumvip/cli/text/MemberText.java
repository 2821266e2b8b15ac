package dev.quorumvip.cli.text;

import dev.quorumvip.agent.net.rest.MemberLookup;
import dev.quorumvip.api.MemberStatus;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Members as a table; {@code *} marks the one that answered. */
public final class MemberText {
    private MemberText() {}

    public static String of(List<MemberStatus> members) {
        if (members.isEmpty()) {
            return "This node does not belong to a cluster yet.";
        }
        boolean old = !MemberLookup.areConfirmed(members);
        boolean labelled = members.stream().anyMatch(member -> !member.labels().isEmpty());
        TextTable table =
                new TextTable().row(cells(labelled, "MEMBER", "ID", "ADDRESS", "ROLE", "SESSION", "LIVE", "LABELS"));
        for (MemberStatus member : members) {
            table.row(cells(
                    labelled,
                    member.name() + (member.self() ? " *" : ""),
                    String.valueOf(member.id()),
                    member.address(),
                    member.role().word() + (old ? " (last known)" : ""),
                    member.session().name(),
                    live(member) + (member.drained() ? ", drained" : ""),
                    labels(member)));
        }
        return old
                ? table
                        + "\nNo quorum confirms this table. Members and roles may have changed since this node last heard of them."
                : table.toString();
    }

    /** The last column only where somebody has something in it. */
    private static String[] cells(boolean withLast, String... cells) {
        return withLast ? cells : Arrays.copyOf(cells, cells.length - 1);
    }

    private static String labels(MemberStatus member) {
        return member.labels().entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(","));
    }

    private static String live(MemberStatus member) {
        Boolean live = member.live();
        if (live == null) {
            return "unknown";
        }
        return live ? "yes" : "no";
    }
}
