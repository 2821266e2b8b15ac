package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Where to move a virtual IP.
 *
 * @param to The name or ID of the target member.
 */
public record MoveRequest(@JsonProperty(required = true) String to) {}
