package dev.quorumvip.bench.watch;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.NodeMac;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.ConnectingClient;
import dev.quorumvip.e2e.probe.EchoStream;
import dev.quorumvip.e2e.probe.EchoTrain;
import dev.quorumvip.e2e.probe.PublishedService;
import dev.quorumvip.e2e.probe.Recording;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.RecordingVerdict.DoubleAnswer;
import dev.quorumvip.e2e.probe.WireProbe;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A client that pings a virtual IP, and an observer that asks every node by itself whether it has it, and sends requests to a
 * service behind DNAT on every node.
 */
public final class Eyes implements AutoCloseable {
    /** Between two requests of the client. */
    public static final Duration PINGING = Duration.ofMillis(2);

    /** Between two rounds of the observer; two nodes that both answered for less may go unseen. */
    public static final Duration ASKING = Duration.ofMillis(5);

    /** Replies are certainly in after this time; those that took longer count as lost. */
    public static final Duration PATIENCE = WireProbe.ECHO_PATIENCE;

    private static final Duration RECENT = Duration.ofMillis(50);

    /** For how long all has to be well for the VIP to be settled. */
    public static final Duration SETTLED = Duration.ofSeconds(1);

    /** How late a busy machine may hand over the replies that the kernel has received. */
    private static final Duration HANDED_OVER = Duration.ofSeconds(3);

    private final TestNetwork network;
    private final WireProbe observer;
    private final EchoStream client;
    private final PublishedService service;
    private Optional<ConnectingClient> application = Optional.empty();

    private Eyes(TestNetwork network, WireProbe observer, EchoStream client, PublishedService service) {
        this.network = network;
        this.observer = observer;
        this.client = client;
        this.service = service;
    }

    public static Eyes open(TestNetwork network, String vip) throws Exception {
        PublishedService service = PublishedService.watch(network, vip);
        WireProbe observer = null;
        try {
            observer = WireProbe.startAsking(network, vip, ASKING);
            return new Eyes(network, observer, EchoStream.start(network.client(), vip, PINGING), service);
        } catch (Exception e) {
            if (observer != null) {
                observer.close();
            }
            service.close();
            throw e;
        }
    }

    /** From now on the outage is that of a client of this server, not that of the pings. */
    public void watch(InetSocketAddress server) throws Exception {
        application = Optional.of(ConnectingClient.start(network.client(), server));
    }

    private boolean applicationServes(Instant at) {
        return application
                .map(client -> client.lastAccepted(at)
                        .filter(last -> last.isAfter(at.minus(PATIENCE)))
                        .isPresent())
                .orElse(true);
    }

    /** The only node that has answered of late, if the client has got all its replies meanwhile. */
    public Optional<Node> settledHolder() {
        Instant now = Instant.now();
        Set<NodeMac> answered = new RecordingVerdict(observer.recording(now.minus(SETTLED), now))
                .holdings().stream().map(RecordingVerdict.Holding::mac).collect(Collectors.toSet());
        EchoTrain train = client.train(now.minus(SETTLED), now.minus(PATIENCE));
        boolean allReplied =
                train.sent().length > 0 && train.lost(now.minus(SETTLED), now.minus(PATIENCE), PATIENCE) == 0;
        return answered.size() == 1 && allReplied && applicationServes(now) ? holder() : Optional.empty();
    }

    /** The node that answered last, if that was just now. */
    public Optional<Node> holder() {
        return observer.answering(RECENT).flatMap(network::nodeOf);
    }

    /** What was seen from then to then; waits until {@link #PATIENCE} after {@code to}. */
    public WatchResult between(Instant from, Instant to) throws InterruptedException {
        sleepUntil(to.plus(PATIENCE));
        // Replies are handed over in order, so a later one shows that none is still waiting.
        Cluster.await(HANDED_OVER, () -> {
            Instant now = Instant.now();
            return client.train(to, now).lastReplyAt(now).isPresent();
        });
        Recording recording = observer.recording(from, to);
        RecordingVerdict verdict = new RecordingVerdict(recording);
        List<DoubleAnswer> doubles = verdict.doubleAnswers();
        EchoTrain train = client.train(from.minus(SETTLED), to);
        return new WatchResult(
                application
                        .map(each -> each.longestGap(from, to))
                        .orElse(train.longestGapSince(from, to).duration()),
                doubles.stream().map(DoubleAnswer::duration).reduce(Duration.ZERO, Duration::plus),
                doubles.size(),
                service.served().outOfTurn(from, to).size(),
                train.lost(from, to, PATIENCE),
                recording.announcements().size(),
                train.isAnsweredAt(to, RECENT) && applicationServes(to),
                train.senderLateness(from, to),
                recording.longestBlindness());
    }

    /** Who answered, in the order of time: with one that never changes, one name. */
    public List<Node> holders(Instant from, Instant to) {
        return new RecordingVerdict(observer.recording(from, to))
                .holdings().stream()
                        .map(RecordingVerdict.Holding::mac)
                        .flatMap(mac -> network.nodeOf(mac).stream())
                        .toList();
    }

    /** Makes room. */
    public void forgetBefore(Instant moment) {
        observer.forgetBefore(moment);
        service.served().forgetBefore(moment);
    }

    /** Frames that this machine was too slow to look at: with any, replies and answers may be missing. */
    public long missedFrames() {
        return observer.missedFrames() + client.missedFrames();
    }

    public static void sleepUntil(Instant moment) throws InterruptedException {
        Duration left = Duration.between(Instant.now(), moment);
        if (left.isPositive()) {
            Thread.sleep(left);
        }
    }

    @Override
    public void close() {
        application.ifPresent(ConnectingClient::close);
        client.close();
        service.close();
        observer.close();
    }
}
