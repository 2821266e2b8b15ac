package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.Node;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each fault of the holder, with the lease that users get: another node answers, and never do two. A busy machine may
 * let such a lease expire, so nothing here expects a VIP to stay where it is.
 */
class DefaultLeaseIT extends ClusterFixture {
    /** How often each fault happens. {@code bin/test --all} asks for more, and {@code bin/soak} has hundreds. */
    static final int ROUNDS = Integer.getInteger("failover.rounds", 1);

    @Override
    void startAgents() {
        cluster.useDefaultLease();
        super.startAgents();
    }

    @ParameterizedTest
    @EnumSource(names = {"KILL", "PAUSE", "UNPLUG", "LINK_DOWN", "CUT_OFF", "MUTE"})
    void anotherNodeAnswersAfter(Fault fault) {
        for (int round = 1; round <= ROUNDS; round++) {
            Node holder = holder();

            fault.inject(cluster, holder);

            awaitMovedFrom(holder);
            fault.mend(cluster, holder);
            awaitAllReady();
        }
    }

    @Test
    @Tag("thorough")
    void aFlappingLinkNeverHasTheVipAnsweredTwice() throws Exception {
        for (int i = 0; i < 20; i++) {
            Node holder = probe.answering(Duration.ofSeconds(1))
                    .flatMap(cluster::nodeOf)
                    .orElse(node(1));
            network.unplug(holder);
            Thread.sleep(20L + 17L * i); // every phase between a link's loss and the lease's end
            network.replug(holder);
            Thread.sleep(50);
        }

        awaitAllReady();
        awaitServed(Instant.now());
        assertThat(verdictSince(testStart).doubleAnswers()).isEmpty();
    }
}
