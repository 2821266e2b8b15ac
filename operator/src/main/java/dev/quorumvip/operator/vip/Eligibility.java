package dev.quorumvip.operator.vip;

import com.fasterxml.jackson.databind.EnumNamingStrategies.UpperCamelCaseStrategy;
import dev.quorumvip.api.InabilityStatus;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.api.SightingStatus;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.crd.NodeStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Which nodes could get a VIP, and why others could not, by the same rules as the agents' planner. */
final class Eligibility {
    /** Limits the size of a status. Users read it, and etcd stores it. */
    static final int NODES_MAX = 100;

    private Eligibility() {}

    /** The eligibility of each node, at most {@value #NODES_MAX} of them. */
    static List<NodeStatus> nodes(VipStatus vip, Collection<MemberStatus> members) {
        return members.stream()
                .limit(NODES_MAX)
                .map(member -> {
                    List<String> reasons = reasons(vip, member);
                    return new NodeStatus(member.name(), reasons.isEmpty(), reasons, seen(vip, member));
                })
                .toList();
    }

    private static List<String> reasons(VipStatus vip, MemberStatus member) {
        List<String> reasons = new ArrayList<>();
        if ((!Boolean.TRUE.equals(member.live()) && !member.self()) || member.session() == SessionState.NONE) {
            reasons.add("NotLive");
        }
        if (member.drained()) {
            reasons.add("Drained");
        }
        Map<String, String> selector =
                Optional.ofNullable(vip.spec().nodeSelector()).orElse(Map.of());
        if (!member.labels().entrySet().containsAll(selector.entrySet())) {
            reasons.add("NotSelected");
        }
        vip.unable().stream()
                .filter(unable -> unable.node().equals(member.name()))
                .map(InabilityStatus::reason)
                .map(Eligibility::camelCase)
                .forEach(reasons::add);
        return reasons;
    }

    /** A reason as the rest of a sentence that begins with the node. */
    static String words(String reason) {
        return switch (reason) {
            case "NotLive" -> "is unreachable or has no session";
            case "Drained" -> "is drained";
            case "NotSelected" -> "does not match the node selector";
            case "Unchecked" -> "has no health check result yet";
            case "Unhealthy" -> "fails a health check";
            case "OtherTiming" -> "uses a different failover timing";
            case "NoInterface" -> "has no usable interface for the VIP";
            case "NoBgpSession" -> "has no established BGP session";
            case "NoProvider" -> "has no provider program";
            default -> "reports " + reason;
        };
    }

    /** Converts a reason of the agents to Kubernetes' spelling: {@code OTHER_TIMING} to {@code OtherTiming}. */
    static String camelCase(String reason) {
        return UpperCamelCaseStrategy.INSTANCE.convertEnumToExternalName(reason);
    }

    /**
     * The MAC address that this member sees behind the VIP. Only the agent that answered the operator reports it.
     */
    private static @Nullable String seen(VipStatus vip, MemberStatus member) {
        return !member.self()
                ? null
                : vip.seen().stream()
                        .map(SightingStatus::macs)
                        .flatMap(List::stream)
                        .findFirst()
                        .orElse(null);
    }
}
