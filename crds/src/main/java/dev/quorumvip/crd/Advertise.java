package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How traffic is drawn to the holder. */
public enum Advertise {
    /** By ARP and neighbor discovery, on one Ethernet segment. */
    @JsonProperty("Layer2")
    LAYER2,
    /** By a kernel route, which a routing daemon announces. */
    @JsonProperty("Route")
    ROUTE,
    /** By a program that calls a hosting provider's API. */
    @JsonProperty("Provider")
    PROVIDER
}
