package dev.quorumvip.agent.status.catalogue;

import dev.quorumvip.api.Finding;
import dev.quorumvip.api.Severity;

/** The codes of findings, with their usual severity. Programs rely on the names, so these never change. */
public enum FindingCode {
    NO_QUORUM(Severity.CRITICAL),
    NO_CLUSTER(Severity.CRITICAL),
    CLUSTER_REPLACED(Severity.CRITICAL),
    UPGRADE_BLOCKED(Severity.CRITICAL),
    REMOVED(Severity.CRITICAL),
    NO_FAILURE_TOLERANCE(Severity.WARNING),
    MEMBER_SILENT(Severity.WARNING),
    VOTER_DISTANT(Severity.WARNING),
    VOTER_WITHOUT_LOG(Severity.WARNING),
    STATUS_UNKNOWN(Severity.WARNING),
    STATE_NEARLY_FULL(Severity.WARNING),
    MEMBER_DRAINED(Severity.INFO),
    OLDER_RELEASE(Severity.INFO),
    NAME_NOT_CHANGED(Severity.WARNING),
    VIP_UNASSIGNED(Severity.CRITICAL),
    VIP_UNANSWERED(Severity.CRITICAL),
    VIP_MOVING(Severity.WARNING),
    VIP_PAUSED(Severity.WARNING),
    VIP_STAYS(Severity.WARNING),
    VIP_REACH_UNKNOWN(Severity.WARNING),
    VIPS_NOT_APART(Severity.WARNING),
    ROLE_CONFLICT(Severity.CRITICAL),
    NO_STANDBY(Severity.INFO),
    STANDBY_UNABLE(Severity.WARNING),
    HEALTH_CHECK_FAILS(Severity.WARNING),
    ADDRESS_CONFLICT(Severity.CRITICAL),
    ADDRESS_NOT_ADDED(Severity.CRITICAL),
    KEPT_WITHOUT_QUORUM(Severity.WARNING),
    UNKNOWN_MEMBER(Severity.WARNING),
    PORT_BLOCKED(Severity.WARNING),
    CLUSTER_PORT(Severity.WARNING),
    JOIN_BLOCKED(Severity.WARNING),
    INTERFACE_DOWN(Severity.WARNING),
    FOREIGN_SUBNET(Severity.INFO),
    WRONG_RETURN_PATH(Severity.WARNING),
    NO_KERNEL_FENCE(Severity.WARNING),
    FENCE_NOT_ARMED(Severity.WARNING),
    FENCE_USES_TRANSACTIONS(Severity.WARNING),
    FENCE_FAILING(Severity.CRITICAL),
    CANNOT_BIND(Severity.WARNING),
    CANNOT_ANNOUNCE(Severity.WARNING),
    CPU_STARVED(Severity.WARNING),
    DISK_FAILING(Severity.WARNING),
    DISK_SLOW(Severity.WARNING),
    PORTS_NOT_LIMITED(Severity.WARNING),
    NO_EGRESS(Severity.WARNING),
    SYSCTL_BLOCKS_VIP(Severity.WARNING),
    SYSCTL_ANSWERS_FOR_VIP(Severity.WARNING),
    SYSCTL_LIMITS_VIP(Severity.WARNING),
    HOOK_FAILED(Severity.WARNING),
    UNITS_UNUSABLE(Severity.WARNING),
    UNIT_FAILED(Severity.WARNING),
    UNITS_WAITING(Severity.WARNING),
    INTERNAL_ERROR(Severity.WARNING),
    UNKNOWN_VIP(Severity.WARNING),
    PROVIDER_NOT_ATTACHED(Severity.CRITICAL),
    PROVIDER_CHECK_FAILING(Severity.WARNING),
    PROVIDER_CONTESTED(Severity.WARNING),
    ROUTER_REDIRECTS(Severity.WARNING),
    MEMBERSHIP_FAILING(Severity.WARNING),
    RELOAD_FAILED(Severity.WARNING),
    RESTART_NEEDED(Severity.WARNING),
    FOUNDING_VIPS_CHANGED(Severity.WARNING),
    NO_CLUSTER_SECRET(Severity.WARNING),
    SECRET_ROTATION(Severity.WARNING),
    REST_OPEN(Severity.WARNING),
    ANY_PROGRAM_ALLOWED(Severity.WARNING);

    private final Severity severity;

    FindingCode(Severity severity) {
        this.severity = severity;
    }

    /** Whether the finding has this code. A newer agent's finding may have an unknown code. */
    public boolean matches(Finding finding) {
        return finding.code().equals(name());
    }

    Finding of(String cause, String advice) {
        return of(severity, cause, advice);
    }

    Finding of(Severity unusual, String cause, String advice) {
        return Finding.of(unusual, name(), cause, advice);
    }
}
