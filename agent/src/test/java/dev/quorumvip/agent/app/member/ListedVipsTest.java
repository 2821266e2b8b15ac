package dev.quorumvip.agent.app.member;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.D;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When A, which holds more than a few VIPs, lists them in its renewals. */
class ListedVipsTest {
    private static final int VIPS = 6;

    private final MemberBench bench = new MemberBench();

    @BeforeEach
    void holdsVipsAndNoLongerListsThem() {
        bench.log.append(new Command.RaiseLevel(FeatureLevel.NEWEST));
        bench.start();
        bench.confirm();
        for (int i = 1; i <= VIPS; i++) {
            bench.log.append(new Command.SetVip("v" + i, VipDefinition.of(VipAddress.parse("192.0.2.10" + i + "/24"))));
            bench.log.append(new Command.Assign("v" + i, session(A, 1), TransitionReason.FIRST_ASSIGNMENT, 1_000));
        }
        bench.moved();
        bench.confirmedFor(Duration.ofSeconds(1));
        assertThat(bench.addresses.ours()).hasSize(VIPS);
        assertThat(listedAfterAnswersOf(B)).isZero();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void listsThemForAVoterThatAnswersAgain() {
        assertThat(listedAfterAnswersOf(B, C)).isEqualTo(VIPS);
    }

    @Test
    void listsThemForAVoterWhoseReplicaDoesNotHaveThisNodeYet() {
        bench.confirm(B, Message.MemberState.UNKNOWN);
        assertThat(listedAfterAnswersOf(B)).isEqualTo(VIPS);
    }

    @Test
    void listsThemForANewVoter() {
        VoterSet before = bench.log.state().voters().orElseThrow();
        var members = new TreeMap<>(before.members());
        members.put(D, address(D));
        bench.loop.run(() ->
                bench.cluster().session().learn(new VoterSet(before.version().next(), members)));
        assertThat(listedAfterAnswersOf(B)).isEqualTo(VIPS);
    }

    /** The most VIPs that a renewal lists in the next four intervals. */
    private int listedAfterAnswersOf(NodeId... voters) {
        int most = 0;
        for (int interval = 0; interval < 4; interval++) {
            for (NodeId voter : voters) {
                bench.confirm(voter);
            }
            bench.loop.advance(MemberBench.TIMING.renewInterval());
            for (Message.Renew renew : bench.outbox.take(Message.Renew.class)) {
                most = Math.max(most, renew.holding().size());
            }
        }
        return most;
    }
}
