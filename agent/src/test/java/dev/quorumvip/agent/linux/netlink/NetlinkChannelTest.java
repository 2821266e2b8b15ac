package dev.quorumvip.agent.linux.netlink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.StandIn;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sends requests to this machine's kernel that change nothing and need no privilege. */
class NetlinkChannelTest {
    private static final int NO_SUCH_INTERFACE = 99_999;
    private static final int SEQUENCE_OF_ANOTHER = 4711;

    @Test
    void ignoresALateAnswer() throws Exception {
        try (NetlinkSocket socket = NetlinkSocket.forRequests(NetlinkSocket.Family.ROUTE, Duration.ofSeconds(2));
                NetlinkChannel channel = new NetlinkChannel(socket)) {
            // As after a timeout, the answer to this request is still in the socket when the next one is sent.
            socket.send(byIndex(NO_SUCH_INTERFACE).toBytes(SEQUENCE_OF_ANOTHER), "another request");
            assertThat(channel.exchange(byIndex(1), "look up the loopback", LinkMessage::parse))
                    .extracting(LinkMessage::name)
                    .containsExactly("lo");
        }
    }

    @Test
    void throwsTheErrorOfItsRequest() throws Exception {
        try (NetlinkChannel channel = NetlinkChannel.open()) {
            assertThatExceptionOfType(NetlinkException.class)
                    .isThrownBy(() ->
                            channel.exchange(byIndex(NO_SUCH_INTERFACE), "look up an interface", LinkMessage::parse))
                    .withMessage("cannot look up an interface: No such device (ENODEV)")
                    .satisfies(e -> assertThat(e.isNoSuchInterface()).isTrue());
            assertThat(channel.exchange(byIndex(1), "look up the loopback", LinkMessage::parse))
                    .hasSize(1);
        }
    }

    @Test
    void timesOutIfTheKernelDoesNotAnswer() throws Exception {
        try (NetlinkChannel channel =
                new NetlinkChannel(NetlinkSocket.forRequests(NetlinkSocket.Family.ROUTE, Duration.ofMillis(50)))) {
            NetlinkWriter withoutAnswer = new NetlinkWriter(Netlink.NLMSG_NOOP, Netlink.NLM_F_REQUEST);
            assertThatExceptionOfType(NetlinkException.class)
                    .isThrownBy(() -> channel.exchange(withoutAnswer, "say nothing", LinkMessage::parse))
                    .withMessage("cannot say nothing: the kernel did not answer (ETIMEDOUT)")
                    .satisfies(e -> assertThat(e.errno()).isEqualTo(Errno.ETIMEDOUT));
        }
    }

    private static NetlinkWriter byIndex(int index) {
        return new NetlinkWriter(Rtnetlink.RTM_GETLINK, Netlink.NLM_F_REQUEST | Netlink.NLM_F_ACK)
                .u8(Rtnetlink.AF_UNSPEC)
                .u8(0) // padding
                .u16(0) // ifi_type
                .u32(index)
                .u32(0) // ifi_flags
                .u32(0); // ifi_change
    }

    @Test
    @Timeout(120)
    void leasesAreRenewedWhileARequestWaits() throws Exception {
        CompletableFuture<Void> renewed = new CompletableFuture<>();
        try (NetlinkChannel channel = NetlinkChannel.open();
                AgentLoop loop = new AgentLoop("test", System::nanoTime, renewed::completeExceptionally);
                StandIn standIn = new StandIn(loop, renewed::completeExceptionally, Thread::new)) {
            loop.deliver(standIn::start);
            loop.start();
            CompletableFuture<Map<Integer, NetlinkException>> refused;
            // As if another thread's request waited for the kernel's lock.
            synchronized (channel) {
                refused = loop.ask(() -> {
                    loop.offerUrgent(() -> renewed.complete(null));
                    return channel.changeAll(List.of(flags -> byIndex(NO_SUCH_INTERFACE)), number -> "look up");
                });
                renewed.get();
                assertThat(refused).isNotDone();
            }
            assertThat(refused.get()).containsOnlyKeys(0);
        }
    }
}
