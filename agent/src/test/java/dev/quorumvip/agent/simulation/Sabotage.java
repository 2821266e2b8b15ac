package dev.quorumvip.agent.simulation;

/**
 * A safety rule that a simulated cluster breaks on purpose: in its disk, clock, kernel, network or leader, or in what
 * its log accepts. The simulation must detect each one.
 */
enum Sabotage {
    /** All rules are kept. */
    NONE("nothing"),
    CLOSES_ARE_NOT_PERSISTED("a close is answered before it is on disk, and never gets there"),
    NO_QUARANTINE("a voter closes sessions as soon as it has restarted"),
    EMPTY_DISK_GOES_UNNOTICED("a machine whose disk was emptied comes back as the node it was"),
    DEADLINE_FROM_RECEIPT("an ack prolongs the lease as of the newest round, however long ago its own was sent"),
    LEASE_OUTLASTS_THE_PROMISE("a holder counts its lease for longer than the voters promised"),
    /**
     * Uses clock rates that differ by 30%, because the real ρ did not reveal the fault. Its 30 ms, a thousandth of the
     * longest lease, is about the sum of a gate's early closing (ADR 3) and a failover's message delays.
     */
    PROMISE_WITHOUT_RHO("a voter promises for no longer than the lease lasts on its own clock"),
    CLOCKS_DRIFT_BEYOND_RHO("clocks differ in rate by more than the promises are stretched for"),
    LEASES_ARE_SLEWED("leases and promises are counted by clocks that NTP slews"),
    TIMEOUTS_ARE_NOT_SHORTENED("the kernel's lease gets all the time there is, though NTP may slow its clock down"),
    LIFETIMES_END_IN_TIME("the voters wait for an address's lifetime as if NTP never slowed the kernel's clock down"),
    NO_FENCE("there is no gate in the kernel, and the promise is as short as if there were one"),
    LATE_TRANSACTIONS_COUNT("the kernel opens and extends gates however late the process is, and revives closed ones"),
    RELEASE_BEFORE_UNBIND("an address is given back while it is still on the interface"),
    OTHER_PREFIXES_ARE_LEFT("a holder takes off what it bound, and not the same address that a person put beside it"),
    FORGOTTEN_RELEASE("a node acts again on a grant that it gave back, when a voter that lags tells it of it"),
    LATE_RELEASE_COUNTS("the log takes a release of an older grant for one of the present grant"),
    ASSIGNED_TWICE("the log accepts an assignment of what is assigned"),
    MOVED_WITHOUT_RELEASE("a move assigns a VIP anew before its holder has released it"),
    DRAINED_WITHOUT_RELEASE("what a drained node holds counts as released at once"),
    REDEFINED_WITHOUT_RELEASE("a VIP whose addresses change counts as released at once"),
    AMENDED_WITHOUT_CONFIRMATION(
            "an address that is removed from a held VIP is free before the holder has confirmed that"),
    ADDRESS_FREED_TOO_SOON("the log gives a VIP an address that another's holder has still to let go of"),
    FORMER_ADDRESSES_ARE_BOUND("a holder binds the addresses that a VIP had when it was first told of it"),
    EXPIRY_WITHOUT_CLOSES("a leader expires a session that nobody has closed"),
    EXPIRY_BY_A_MINORITY("one voter's close is counted as everybody's"),
    EXPIRY_UNDER_FORMER_VOTERS("the log accepts an expiry whose closes were counted under a former voter set"),
    EXPIRY_WITHOUT_FORMER_VOTERS("while a change of voters settles, closes are counted by the new voter set alone"),
    LEASE_BY_A_MINORITY("one voter's ack is counted as everybody's"),
    SESSION_IS_RESUMED("a restarted node goes on with the session of its earlier life"),
    LATE_OPEN_COUNTS("the log opens an older session anew when a late duplicate asks for it"),
    TWO_VOTERS_AT_ONCE("the log accepts a change of two voters"),
    CHANGE_BEFORE_SETTLED("the log accepts a change of voters before the former one has settled"),
    SETTLED_WHILE_PROMISED("a voter settles a version while acks that it gave under it are still good"),
    /** The symptom is a voter outside the Raft group. */
    FORMER_RECONFIGURATION_COUNTS("the log accepts a change of voters that an earlier leader planned"),
    STALE_COPY_COUNTS("the log accepts a change that was made from an outdated copy, as in 0.3.0"),
    UNITS_ARE_NOT_AWAITED("the log records a stop time of zero, so a successor starts its units at once"),
    RELEASE_BEFORE_UNITS_STOP("a VIP is released while its units are still stopping"),
    UNITS_HAVE_NO_DEADLINE("units run until their agent stops them, or ends"),
    REVOCATIONS_ARE_LOST("the log accepts a revocation, and no holder is asked to let go"),
    MOVES_FOR_EVER("each assignment asks for the VIP to go elsewhere");

    private final String words;

    Sabotage(String words) {
        this.words = words;
    }

    /** Whether the only symptom is a VIP on the wrong node. */
    boolean misplaces() {
        return this == REVOCATIONS_ARE_LOST || this == MOVES_FOR_EVER;
    }

    /** Whether it shows only on machines with units. */
    boolean needsUnits() {
        return this == UNITS_ARE_NOT_AWAITED || this == RELEASE_BEFORE_UNITS_STOP || this == UNITS_HAVE_NO_DEADLINE;
    }

    @Override
    public String toString() {
        return words;
    }
}
