package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonProperty;

/** What happens to the open TCP connections of a virtual IP that moves. */
public enum Connections {
    /** They are reset on both ends. */
    @JsonProperty("Reset")
    RESET,
    /** They are left to time out. */
    @JsonProperty("Keep")
    KEEP
}
