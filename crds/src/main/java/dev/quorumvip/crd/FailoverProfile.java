package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A named timing of the agents. */
public enum FailoverProfile {
    /** A lease of 200 ms, renewed every 40 ms. */
    @JsonProperty("Fast")
    FAST,
    /** A lease of 500 ms, renewed every 100 ms. */
    @JsonProperty("Balanced")
    BALANCED,
    /** A lease of 2 s, renewed every 400 ms. */
    @JsonProperty("Conservative")
    CONSERVATIVE
}
