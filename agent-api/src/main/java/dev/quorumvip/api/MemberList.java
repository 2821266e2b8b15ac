package dev.quorumvip.api;

import java.util.List;

/** All members, sorted by ID. */
public record MemberList(List<MemberStatus> members) {
    public MemberList {
        members = List.copyOf(members);
    }
}
