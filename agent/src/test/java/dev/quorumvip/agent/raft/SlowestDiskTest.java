package dev.quorumvip.agent.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.runtime.DiskLatency;
import java.io.IOException;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class SlowestDiskTest {
    private static final ByteString PEER = ByteString.copyFromUtf8("peer");
    private static final AppendEntriesReplyProto REPLY =
            AppendEntriesReplyProto.newBuilder().setTerm(7).build();

    private long now;
    private final DiskLatency ownDisk = new DiskLatency(() -> now);
    private final DiskLatency otherDisk = new DiskLatency(() -> now);
    private final SlowestDisk own = new SlowestDisk(ownDisk, () -> now);
    private final SlowestDisk other = new SlowestDisk(otherDisk, () -> now);

    @Test
    void fastDisksChangeNeitherTimeoutsNorMessages() {
        ownDisk.measure(1, () -> pass(19));

        assertThat(own.extend(Duration.ofSeconds(1), 6)).hasSeconds(1);
        assertThat(own.withReport(REPLY)).isEqualTo(REPLY.toByteArray());
    }

    @Test
    void followsTheSlowestPeerUntilItIsFastAgain() throws IOException {
        ownDisk.measure(1, () -> pass(100));
        otherDisk.measure(1, () -> pass(300));
        assertThat(hear().getTerm()).isEqualTo(7);
        assertThat(own.extend(Duration.ofSeconds(1), 2)).hasMillis(1_600);

        otherDisk.measure(1, () -> pass(1));
        hear();
        assertThat(own.syncMillis()).isEqualTo(100);
    }

    @Test
    void forgetsASilentPeer() throws IOException {
        otherDisk.measure(1, () -> pass(300));
        hear();

        pass(10_000);

        assertThat(own.syncMillis()).isZero();
    }

    @Test
    void aDiskThatHangsExtendsNothingAndAfterwardsOnlyUpToALimit() {
        DiskLatency.Write write = ownDisk.begin(1);
        pass(600_000);
        assertThat(own.syncMillis()).isZero();

        write.end();
        assertThat(own.extend(Duration.ZERO, 1)).isEqualTo(SlowestDisk.longest(1));
    }

    private AppendEntriesReplyProto hear() throws IOException {
        return own.heard(PEER, AppendEntriesReplyProto.parseFrom(other.withReport(REPLY)));
    }

    private void pass(long millis) {
        now += Duration.ofMillis(millis).toNanos();
    }
}
