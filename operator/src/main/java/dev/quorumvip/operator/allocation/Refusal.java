package dev.quorumvip.operator.allocation;

/** Why a Service is given no address. */
public enum Refusal {
    /** No pool gives anything to it. */
    NO_POOL("NoPool"),
    /** The pool that it names is not there. */
    NO_SUCH_POOL("NoSuchPool"),
    /** The pool that it wants something of is for others. */
    POOL_NOT_ALLOWED("PoolNotAllowed"),
    /** What it wishes can never be. */
    INVALID_WISH("InvalidAddressWish"),
    /** The address that it wishes is in no pool. */
    OUTSIDE_POOLS("AddressOutsidePools"),
    /** The address that it wishes is another's. */
    ADDRESS_TAKEN("AddressTaken"),
    /** It releases its address, so that Services that ask for each other's addresses can get them. */
    EXCHANGING("ExchangingAddresses"),
    /** The pools are exhausted. */
    NO_ADDRESS_LEFT("NoAddressLeft");

    private final String reason;

    Refusal(String reason) {
        this.reason = reason;
    }

    /** One word for an Event. */
    public String reason() {
        return reason;
    }
}
