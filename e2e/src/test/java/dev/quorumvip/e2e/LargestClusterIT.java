package dev.quorumvip.e2e;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The largest cluster for which the manual says that the operator's default memory suffices. */
@Tag("size")
class LargestClusterIT extends LargeClusterIT {
    @Override
    int otherNodes() {
        return 5_000;
    }

    @Override
    int otherServices() {
        return 10_000;
    }

    /** A new API server is ready sooner than this one is emptied. */
    @AfterEach
    void discardTheApiServer() {
        spoil();
    }
}
