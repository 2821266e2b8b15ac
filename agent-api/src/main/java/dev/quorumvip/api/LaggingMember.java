package dev.quorumvip.api;

/**
 * A member that prevents the cluster's feature level from rising.
 *
 * @param name The member's name.
 * @param reason SILENT: the member does not answer. OLDER: the member runs an older release.
 */
public record LaggingMember(String name, String reason) {}
