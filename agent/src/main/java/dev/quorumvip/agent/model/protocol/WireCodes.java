package dev.quorumvip.agent.model.protocol;

import dev.quorumvip.agent.model.cluster.PeerState;
import dev.quorumvip.agent.model.definition.VipDefinition.ConflictPolicy;
import dev.quorumvip.agent.model.finding.DiskState;
import dev.quorumvip.agent.model.protocol.Message.CloseVerdict;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.model.protocol.Message.JoinVerdict;
import dev.quorumvip.agent.model.protocol.Message.MemberState;
import dev.quorumvip.agent.model.protocol.Message.Objection;
import dev.quorumvip.agent.model.protocol.Message.Reach;
import dev.quorumvip.agent.model.protocol.Message.RefusalReason;
import dev.quorumvip.agent.model.state.ConflictKind;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.api.Severity;
import java.util.List;

/**
 * Numbers the values of an enum in datagrams by their place in a separate list, so that the order in the enum does not
 * matter. New values have to be added at the end.
 */
record WireCodes<E extends Enum<E>>(String what, List<E> byCode) {
    static final WireCodes<RefusalReason> REFUSAL_REASON = new WireCodes<>(
            "refusal reason",
            List.of(RefusalReason.SESSION_CLOSED, RefusalReason.STALE_VOTER_SET, RefusalReason.PROMISE_TOO_LONG));

    static final WireCodes<CloseVerdict> CLOSE_VERDICT = new WireCodes<>(
            "close verdict", List.of(CloseVerdict.CLOSED, CloseVerdict.STILL_PROMISED, CloseVerdict.QUARANTINED));

    static final WireCodes<JoinVerdict> JOIN_VERDICT =
            new WireCodes<>("join verdict", List.of(JoinVerdict.ACCEPTED, JoinVerdict.NOT_YET, JoinVerdict.REFUSED));

    static final WireCodes<MemberState> MEMBER_STATE =
            new WireCodes<>("member state", List.of(MemberState.UNKNOWN, MemberState.MEMBER, MemberState.REMOVED));

    static final WireCodes<InabilityReason> INABILITY_REASON = new WireCodes<>(
            "inability reason",
            List.of(
                    InabilityReason.UNCHECKED,
                    InabilityReason.UNHEALTHY,
                    InabilityReason.OTHER_TIMING,
                    InabilityReason.NO_INTERFACE,
                    InabilityReason.LOWERED,
                    InabilityReason.NO_BGP_SESSION,
                    InabilityReason.NO_PROVIDER,
                    InabilityReason.PROVIDER_FAILING,
                    InabilityReason.SUBNET_ELSEWHERE,
                    InabilityReason.FENCE_FAILING,
                    InabilityReason.CANNOT_BIND,
                    InabilityReason.CANNOT_ANNOUNCE,
                    InabilityReason.ROLE_UNCHECKED,
                    InabilityReason.NO_ROLE,
                    InabilityReason.NO_ROLE_YET,
                    InabilityReason.UNITS_UNUSABLE,
                    InabilityReason.UNIT_FAILED,
                    InabilityReason.ROLE_JUST_LOST));

    static final WireCodes<PeerState> PEER_STATE = new WireCodes<>(
            "peer state",
            List.of(
                    PeerState.MEMBER,
                    PeerState.STARTING,
                    PeerState.STOPPING,
                    PeerState.AWAITING_FOUNDING,
                    PeerState.NEW_NODE,
                    PeerState.OTHER_CLUSTER,
                    PeerState.REMOVED));
    static final WireCodes<Severity> SEVERITY =
            new WireCodes<>("severity", List.of(Severity.OK, Severity.INFO, Severity.WARNING, Severity.CRITICAL));

    static final WireCodes<DiskState> DISK_STATE = new WireCodes<>(
            "disk state",
            List.of(
                    DiskState.OK,
                    DiskState.SLOW,
                    DiskState.FULL,
                    DiskState.READ_ONLY,
                    DiskState.FAILING,
                    DiskState.HUNG));

    static final WireCodes<Reach> REACH =
            new WireCodes<>("reach", List.of(Reach.CONNECTED, Reach.UNSURE, Reach.CUT_OFF));

    static final WireCodes<Objection.Cause> OBJECTION = new WireCodes<>(
            "objection",
            List.of(
                    Objection.Cause.NOT_LISTED,
                    Objection.Cause.NOT_SELECTED,
                    Objection.Cause.PAUSED,
                    Objection.Cause.OTHER_TIMING,
                    Objection.Cause.NO_INTERFACE,
                    Objection.Cause.NO_SUBNET,
                    Objection.Cause.CANNOT_BIND,
                    Objection.Cause.NO_FILTER,
                    Objection.Cause.NO_PROVIDER,
                    Objection.Cause.NO_BGP_SESSION,
                    Objection.Cause.CHECK_FAILS,
                    Objection.Cause.NOT_TRIED));
    static final WireCodes<ConflictPolicy> CONFLICT_POLICY =
            new WireCodes<>("conflict policy", List.of(ConflictPolicy.REFUSE, ConflictPolicy.REPORT));

    static final WireCodes<ConflictKind> CONFLICT_KIND = new WireCodes<>(
            "conflict kind", List.of(ConflictKind.BEFORE_CLAIM, ConflictKind.WHILE_HELD, ConflictKind.SEEN_BY_WITNESS));

    static final WireCodes<TransitionReason> TRANSITION_REASON = new WireCodes<>(
            "transition reason",
            List.of(
                    TransitionReason.FIRST_ASSIGNMENT,
                    TransitionReason.SESSION_EXPIRED,
                    TransitionReason.NODE_RESTARTED,
                    TransitionReason.NODE_STOPPING,
                    TransitionReason.INTERFACE_LOST,
                    TransitionReason.BIND_FAILED,
                    TransitionReason.VIP_CHANGED,
                    TransitionReason.VIP_DELETED,
                    TransitionReason.MEMBER_LEAVING,
                    TransitionReason.MOVED,
                    TransitionReason.DRAINED,
                    TransitionReason.NOT_SELECTED,
                    TransitionReason.PREEMPTED,
                    TransitionReason.REBALANCED,
                    TransitionReason.UNHEALTHY,
                    TransitionReason.ADDRESS_CONFLICT,
                    TransitionReason.ADVERTISE_FAILED,
                    TransitionReason.SEPARATED,
                    TransitionReason.UNITS_NOT_LISTED));

    int codeOf(E value) {
        int code = byCode.indexOf(value);
        if (code < 0) {
            throw new IllegalArgumentException(what + " " + value + " has no code");
        }
        return code;
    }

    E valueOf(int code, int offset) throws PacketFormatException {
        if (code >= byCode.size()) {
            throw new PacketFormatException("unknown " + what + " " + code, offset);
        }
        return byCode.get(code);
    }
}
