package dev.quorumvip.agent.quorum.recovery;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.address;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.finding.Outage;
import dev.quorumvip.agent.model.protocol.Message.Recovery;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.Outgoing;
import dev.quorumvip.agent.testkit.Sample;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The voters A and B answer each other but have no leader. C is dead. */
class StalledElectionTest {
    private final LoopBench bench = new LoopBench();
    private final Survivor host = new Survivor();
    private final RecoveryProtocol protocol =
            new RecoveryProtocol(A, address(A), bench.loop, new Outgoing(), Optional.empty(), host);

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void isStalledSoonWithFastDisks() {
        assertThat(after(20)).isEqualTo(Outage.Kind.STALLED);
    }

    @Test
    void offersNoRecoveryWhileSlowDisksExplainTheDelay() {
        host.sync = Duration.ofSeconds(1);

        assertThat(after(35)).isEqualTo(Outage.Kind.ELECTING);
        assertThat(after(15)).isEqualTo(Outage.Kind.STALLED);
    }

    private Outage.Kind after(int seconds) {
        bench.run(protocol::watchOutages);
        for (int i = 0; i < 4 * seconds; i++) {
            bench.run(() -> protocol.received(B, address(B), new Recovery.Answer(CLUSTER, false, 0, 0, host.voters())));
            bench.advance(Duration.ofMillis(250));
        }
        return bench.ask(protocol::outage).orElseThrow().kind();
    }

    private static final class Survivor implements RecoveryProtocol.Host, SurveyProbes {
        private Duration sync = Duration.ZERO;

        @Override
        public Duration slowestSync() {
            return sync;
        }

        @Override
        public Optional<UUID> clusterId() {
            return Optional.of(CLUSTER);
        }

        @Override
        public boolean wasRemoved() {
            return false;
        }

        @Override
        public boolean hasQuorum() {
            return false;
        }

        @Override
        public Optional<VoterSet> voters() {
            return Optional.of(Sample.voters(1, A, B, C));
        }

        @Override
        public SurveyProbes probes() {
            return this;
        }

        @Override
        public void askState(ClusterAddress member) {}

        @Override
        public boolean isLost(ClusterAddress member) {
            return false;
        }

        @Override
        public List<ClusterAddress> contacts() {
            return List.of();
        }

        @Override
        public Optional<SavedDefinitions> definitions() {
            return Optional.empty();
        }

        @Override
        public Duration longestLease() {
            return Duration.ofSeconds(1);
        }

        @Override
        public void retire() {
            throw new AssertionError("nobody asked for a recovery");
        }

        @Override
        public void write(RecoveryRecord record, Runnable then) {
            throw new AssertionError("nobody asked for a recovery");
        }

        @Override
        public boolean hasOtherSecret(ClusterAddress member) {
            return false;
        }

        @Override
        public void ifAccepts(ClusterAddress member, Runnable then) {}

        @Override
        public void ifRefuses(ClusterAddress member, Runnable then) {}

        @Override
        public void ifOwnAddressIsLost(Runnable then) {}
    }
}
