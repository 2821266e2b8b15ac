package dev.quorumvip.e2e;

import org.junit.jupiter.api.Tag;

/**
 * Three agents without options of their own. Forming a cluster takes longer than most tests, so that such classes go on with the one
 * that an earlier class left whole, without its VIPs.
 */
@Tag("shared")
abstract class SharedClusterFixture extends ClusterFixture {
    @Override
    final boolean shares() {
        return true;
    }
}
