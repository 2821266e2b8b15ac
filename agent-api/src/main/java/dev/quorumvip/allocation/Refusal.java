package dev.quorumvip.allocation;

/** Why a Service does not have the address that its request and the pools call for. */
public enum Refusal {
    /** No pool assigns addresses to the Service. */
    NO_POOL("NoPool"),
    /** The requested pool does not exist. */
    NO_SUCH_POOL("NoSuchPool"),
    /** The requested pool, or the pool of the requested address, is restricted to other Services. */
    POOL_NOT_ALLOWED("PoolNotAllowed"),
    /** The request is invalid. */
    INVALID_WISH("InvalidAddressWish"),
    /** The requested address is in no pool. */
    OUTSIDE_POOLS("AddressOutsidePools"),
    /** The first or last address of a pool's CIDR cannot be checked, because no agent reports its subnets. */
    SUBNETS_UNKNOWN("WaitingForAgents"),
    /** The requested address is in use. */
    ADDRESS_TAKEN("AddressTaken"),
    /** The Service releases its address, so that Services that request each other's addresses can get them. */
    EXCHANGING("ExchangingAddresses"),
    /** The pools are exhausted. */
    NO_ADDRESS_LEFT("NoAddressLeft"),
    /** The Service keeps a working address that its pool no longer offers to it. */
    KEPT("AddressKept");

    private final String reason;

    Refusal(String reason) {
        this.reason = reason;
    }

    /** The reason of the Event. */
    public String reason() {
        return reason;
    }
}
