package dev.quorumvip.agent.cli;

import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The words that agents use for why something is, or has happened, in sentences for people. */
final class Reasons {
    private Reasons() {}

    /** Why a virtual IP moved; the word itself, if a newer agent has it. */
    static String ofMove(String reason) {
        return switch (reason) {
            case "FIRST_ASSIGNMENT" -> "nobody had it";
            case "SESSION_EXPIRED" -> "its machine was dead, cut off or paused";
            case "NODE_RESTARTED" -> "its agent was restarted";
            case "NODE_STOPPING" -> "its agent was stopped";
            case "INTERFACE_LOST" -> "its link was down, cut off or lost many packets";
            case "BIND_FAILED" -> "it could not be added to the interface";
            case "VIP_CHANGED" -> "its definition was changed";
            case "VIP_DELETED" -> "it was deleted";
            case "MEMBER_LEAVING" -> "its machine was removed from the cluster";
            case "MOVED" -> "a user requested it";
            case "DRAINED" -> "its machine was drained";
            case "NOT_SELECTED" -> "its nodes or nodeSelector exclude its machine";
            case "PREEMPTED" -> "a machine with a higher priority could have it";
            case "REBALANCED" -> "its machine had more than others";
            case "UNHEALTHY" -> "its health checks failed there";
            case "ADDRESS_CONFLICT" -> "a non-member had the address";
            case "ADVERTISE_FAILED" -> "its machine could not advertise it";
            default -> reason;
        };
    }

    /** Why a node could not have a virtual IP. */
    static String ofInability(String reason) {
        return switch (reason) {
            case "UNCHECKED" -> "no health check result yet";
            case "UNHEALTHY" -> "a health check fails";
            case "OTHER_TIMING" -> "it runs with a different failover profile";
            case "NO_INTERFACE" -> "the interface is missing, down or without carrier";
            case "CUT_OFF" -> "no other machine on the segment answers it";
            case "BIND_FAILED" -> "it could not be added to the interface, see the log there";
            case "NO_BGP_SESSION" -> "it has no established BGP session";
            case "NO_PROVIDER" -> "no provider program is configured on it";
            case "ADVERTISE_FAILED" -> "it could not advertise the address, see its log";
            default -> reason;
        };
    }

    /**
     * A sentence for each virtual IP that serves nobody, with what is in its way.
     *
     * @param members of the cluster; none if only its virtual IPs were asked for
     */
    static List<String> whyNowhere(List<VipStatus> vips, List<MemberStatus> members) {
        List<String> sentences = new ArrayList<>();
        for (VipStatus vip : vips) {
            if (vip.state() == VipState.UNASSIGNED) {
                sentences.add(vip.name() + " is on no machine: " + inTheWay(vip, members));
            } else if (vip.state() == VipState.UNKNOWN && !vip.keptWithoutQuorum()) {
                sentences.add(
                        "the holder of " + vip.name() + " is unknown: this machine reaches no majority of the voters");
            }
        }
        return sentences;
    }

    private static String inTheWay(VipStatus vip, List<MemberStatus> members) {
        if (vip.addressConflict() != null) {
            return "a non-member has the address, see below";
        }
        if (Boolean.TRUE.equals(vip.spec().paused())) {
            return "it is paused";
        }
        Map<String, String> unable = new TreeMap<>();
        members.forEach(member -> unable.put(member.name(), ofMember(member, vip)));
        vip.unable().forEach(said -> unable.put(said.node(), ofInability(said.reason())));
        return unable.isEmpty()
                ? "no live member may have it; 'quorumvip status' says more"
                : unable.keySet().stream()
                        .collect(Collectors.groupingBy(unable::get, TreeMap::new, Collectors.joining(", ")))
                        .entrySet()
                        .stream()
                        .map(why -> why.getValue() + ": " + why.getKey())
                        .collect(Collectors.joining("; "));
    }

    /** Why a member that says nothing of a virtual IP does not get it. */
    private static String ofMember(MemberStatus member, VipStatus vip) {
        if (Boolean.FALSE.equals(member.live())) {
            return "does not answer";
        }
        if (member.drained()) {
            return "drained";
        }
        List<String> nodes = vip.spec().nodes();
        if (nodes != null && !nodes.contains(member.name())) {
            return "not among its nodes (" + String.join(", ", nodes) + ")";
        }
        Map<String, String> asked = Objects.requireNonNullElse(vip.spec().nodeSelector(), Map.of());
        return member.labels().entrySet().containsAll(asked.entrySet())
                ? "its own interface may be down or its link too slow, see its log and 'quorumvip doctor' there"
                : "lacks a label of the nodeSelector";
    }
}
