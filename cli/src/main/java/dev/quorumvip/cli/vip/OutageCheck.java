package dev.quorumvip.cli.vip;

import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.cli.text.TextTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Finds new definitions that exclude the holder of a virtual IP and every node that could take over. */
final class OutageCheck {
    private OutageCheck() {}

    static List<String> problems(
            Collection<VipStatus> present, Map<String, VipSpec> wanted, List<MemberStatus> members) {
        List<String> problems = new ArrayList<>();
        for (VipStatus vip : present) {
            VipSpec spec = wanted.get(vip.name());
            HolderStatus holder = vip.holder();
            if (spec == null || holder == null || sameSelection(vip.spec(), spec)) {
                continue;
            }
            if (members.stream()
                    .filter(member -> selects(spec, member))
                    .noneMatch(member -> member.id() == holder.id() || canTakeOver(member))) {
                String field = Objects.equals(vip.spec().nodes(), spec.nodes())
                        ? "nodeSelector: " + spec.nodeSelector()
                        : "nodes: " + spec.nodes();
                problems.add(TextTable.clean(vip.name() + "." + field
                        + " leaves no node that can hold the virtual IP, which " + holder.name() + " serves now"));
            }
        }
        return problems;
    }

    private static boolean sameSelection(VipSpec one, VipSpec other) {
        return Objects.equals(one.nodes(), other.nodes()) && Objects.equals(one.nodeSelector(), other.nodeSelector());
    }

    private static boolean selects(VipSpec spec, MemberStatus member) {
        List<String> nodes = Objects.requireNonNullElse(spec.nodes(), List.of());
        Map<String, String> selector = Objects.requireNonNullElse(spec.nodeSelector(), Map.of());
        return (nodes.isEmpty() || nodes.contains(member.name()))
                && member.labels().entrySet().containsAll(selector.entrySet());
    }

    /** What the agent does not know about a member does not count against it. */
    private static boolean canTakeOver(MemberStatus member) {
        return !member.drained() && !Boolean.FALSE.equals(member.live()) && !Boolean.FALSE.equals(member.eligible());
    }
}
