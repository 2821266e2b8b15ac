package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.SessionState;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Finds a member by its number or its name. If both match, the number wins. A reinstalled machine has its old name and a new
 * number, so two members can have the same name until the old one is removed.
 */
public final class MemberLookup {
    private MemberLookup() {}

    /** Of several members with the same name, this prefers one with a session. */
    public static MemberStatus find(List<MemberStatus> members, String idOrName)
            throws UnknownNameException, ClusterUnavailableException {
        List<MemberStatus> all = all(members, idOrName);
        if (all.isEmpty() && !areConfirmed(members)) {
            throw ClusterUnavailableException.cannotDeny("member", idOrName);
        }
        return all.stream()
                .min(Comparator.comparing(member -> member.session() != SessionState.OPEN))
                .orElseThrow(() -> new UnknownNameException("member", idOrName));
    }

    /** Rejects a name that several members have. Use this for what cannot be undone. */
    public static MemberStatus findOnly(List<MemberStatus> members, String idOrName)
            throws UnknownNameException, ClusterUnavailableException, ConflictException {
        List<MemberStatus> all = all(members, idOrName);
        if (all.size() > 1) {
            String numbers = all.stream()
                    .map(member -> member.id() + (member.session() == SessionState.OPEN ? " (active)" : " (inactive)"))
                    .collect(Collectors.joining(" or "));
            throw new ConflictException(
                    "id",
                    ProblemReason.AMBIGUOUS_NAME,
                    "several members are called '" + idOrName + "'. Specify the member by its ID: " + numbers);
        }
        return find(members, idOrName);
    }

    /** A node without a quorum, or whose log is behind, knows no member's session. */
    public static boolean areConfirmed(List<MemberStatus> members) {
        return members.stream().anyMatch(member -> member.session() != SessionState.UNKNOWN);
    }

    private static List<MemberStatus> all(List<MemberStatus> members, String idOrName) {
        List<MemberStatus> byId = members.stream()
                .filter(member -> Long.toString(member.id()).equals(idOrName))
                .toList();
        return byId.isEmpty()
                ? members.stream()
                        .filter(member -> member.name().equals(idOrName))
                        .toList()
                : byId;
    }
}
