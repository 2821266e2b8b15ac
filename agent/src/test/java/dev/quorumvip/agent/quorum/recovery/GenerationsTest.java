package dev.quorumvip.agent.quorum.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.DiskGeneration;
import org.junit.jupiter.api.Test;

class GenerationsTest {
    private static final NodeId NODE = new NodeId(7);

    private final Generations snapshot = Generations.NONE.next(1);
    private final Generations later = snapshot.next(1);
    private final DiskGeneration forgotten = later.history().getLast();

    @Test
    void aSnapshotOfTheSameRunLacksLaterGenerations() {
        assertThat(Generations.lacks(snapshot.history(), forgotten)).isTrue();
        assertThat(Generations.lacks(later.history(), forgotten)).isFalse();
    }

    @Test
    void aRolledBackDiskCannotCatchUpByCounting() {
        Generations branch = snapshot.next(2).next(2).next(2);
        Generations peer = Generations.NONE.see(NODE, later.history());

        assertThat(Generations.lacks(branch.history(), forgotten)).isTrue();
        assertThat(peer.see(NODE, branch.history()).seenOf(NODE)).contains(forgotten);
    }

    @Test
    void aLateDatagramDoesNotSetAPeerBack() {
        Generations peer = Generations.NONE.see(NODE, later.history());

        assertThat(peer.see(NODE, snapshot.history())).isEqualTo(peer);
    }

    @Test
    void aPeerThatHasMissedManyRestartsProvesNoRollback() {
        Generations peer = Generations.NONE.see(NODE, later.history());
        Generations disk = later;
        for (int run = 2; run < 3 * Generations.MOST_RUNS; run++) {
            disk = disk.next(run);
            assertThat(Generations.lacks(disk.history(), forgotten)).isFalse();
        }

        assertThat(disk.history()).hasSize(Generations.MOST_RUNS);
        assertThat(peer.see(NODE, disk.history()).seenOf(NODE))
                .contains(disk.history().getLast());
    }
}
