package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

class RatisConsensusContractTest extends ReplicatedLogContract {
    private final Path directory;
    private final List<TestPeer> peers = new ArrayList<>();
    private final Set<TestPeer> stopped = new HashSet<>();

    RatisConsensusContractTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void closeAll() throws Exception {
        TestPeer.closeAll(peers);
    }

    @Override
    protected Group group() throws Exception {
        return group(TestPeer.TIMING);
    }

    @Override
    protected Group groupWithAnImpatientNode() throws Exception {
        return group(TestPeer.IMPATIENT);
    }

    private Group group(RatisConfig.Timing ofLast) throws Exception {
        TestPeer one = TestPeer.founder(1, dir(0));
        peers.add(one);
        Command.Found found = one.found();
        one.propose(new Command.Found(
                found.clusterId(),
                found.founder(),
                found.name(),
                found.address(),
                Optional.empty(),
                Optional.of(FeatureLevel.BASE)));
        peers.add(TestPeer.joiner(2, dir(1), one));
        peers.add(TestPeer.timed(ofLast, 3, dir(2), RatisConfig.Start.JOIN, one));
        TestPeer.grow(one, peers.get(1), peers.get(2));
        return new Group() {
            @Override
            public Consensus node(int number) {
                return peers.get(number).consensus;
            }

            @Override
            public List<Applied> seen(int number) {
                return peers.get(number).seen();
            }

            @Override
            public void stop(int number) {
                peers.get(number).close();
                stopped.add(peers.get(number));
                electIfPossible();
            }

            @Override
            public void start(int number) throws Exception {
                peers.set(number, TestPeer.again(peers.get(number), dir(number)));
                electIfPossible();
            }

            @Override
            public void eventually(String what, BooleanSupplier holds) {
                TestPeer.eventually(what, holds);
            }
        };
    }

    private void electIfPossible() {
        TestPeer[] running =
                peers.stream().filter(peer -> !stopped.contains(peer)).toArray(TestPeer[]::new);
        if (running.length > 1) {
            TestPeer.elect(running);
        }
    }

    private Path dir(int number) {
        return directory.resolve("n" + number);
    }
}
