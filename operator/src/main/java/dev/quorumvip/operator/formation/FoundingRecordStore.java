package dev.quorumvip.operator.formation;

import java.util.Optional;

/** Stores the founding, so that no other operator, and no later one, decides it again. */
public interface FoundingRecordStore {
    /** The ConfigMap's name. */
    String NAME = "quorum-vip-cluster";

    /** Empty if nothing is recorded. */
    Optional<Founding> read();

    /** Records the founders. Returns false, and changes nothing, if there is a record already. */
    boolean decide(Founding founding);

    /** Records new founders. Returns false, and changes nothing, if the record is no longer {@code lost}. */
    boolean replace(Founding lost, Founding founding);

    /** Records the cluster's id. */
    void remember(Founding founding);
}
