package dev.quorumvip.e2e.upgrade;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.NodeMac;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.Echo;
import dev.quorumvip.e2e.probe.Recording;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.RecordingVerdict.DoubleAnswer;
import dev.quorumvip.e2e.probe.WireProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Pings each virtual IP as a client would, and asks every node whether it has it. */
final class Watch implements AutoCloseable {
    private static final Duration RECENT = WireProbe.INTERVAL.multipliedBy(10);
    private static final Duration STEADY = Duration.ofSeconds(1);

    private final TestNetwork network;
    private final Map<String, WireProbe> probes = new TreeMap<>();

    /**
     * What befell one virtual IP in one stretch of time.
     *
     * @param holders in the order of time: one for each time that it moved, and the first
     * @param lostAt when the client asked and got no reply
     */
    record Seen(String vip, List<Node> holders, List<Instant> lostAt, List<DoubleAnswer> doubleAnswers) {
        int moves() {
            return Math.max(0, holders.size() - 1);
        }

        /** For how long the client got no reply, summed up. */
        Duration lost(Instant from, Instant to) {
            long requests = lostAt.stream()
                    .filter(at -> !at.isBefore(from) && at.isBefore(to))
                    .count();
            return WireProbe.INTERVAL.multipliedBy(requests);
        }
    }

    /** @param vips addresses by name */
    Watch(TestNetwork network, Map<String, String> vips) throws Exception {
        this.network = network;
        for (Map.Entry<String, String> vip : vips.entrySet()) {
            probes.put(vip.getKey(), WireProbe.start(network, vip.getValue()));
        }
    }

    /** The names of the virtual IPs. */
    List<String> vips() {
        return List.copyOf(probes.keySet());
    }

    /** Who has one of them now. */
    List<Node> holders() {
        return probes.values().stream()
                .flatMap(probe -> probe.answering(RECENT).stream())
                .flatMap(mac -> network.nodeOf(mac).stream())
                .distinct()
                .toList();
    }

    /** Whether every virtual IP has stayed where it is of late, and has answered all along. */
    boolean allSteady() {
        Instant until = Instant.now().minus(WireProbe.ECHO_PATIENCE);
        return probes.values().stream()
                .map(probe -> new RecordingVerdict(probe.recording(until.minus(STEADY), until)))
                .allMatch(verdict -> verdict.holdings().size() == 1 && verdict.lostEchoes() == 0);
    }

    List<Seen> between(Instant from, Instant to) throws InterruptedException {
        Thread.sleep(WireProbe.ECHO_PATIENCE);
        List<Seen> seen = new ArrayList<>();
        probes.forEach((vip, probe) -> {
            Recording recording = probe.recording(from, to);
            RecordingVerdict verdict = new RecordingVerdict(recording);
            List<Node> holders = verdict.holdings().stream()
                    .map(RecordingVerdict.Holding::mac)
                    .map(this::nodeOf)
                    .toList();
            List<Instant> lostAt = recording.echoes().stream()
                    .filter(echo -> !echo.answered())
                    .map(Echo::sentAt)
                    .toList();
            seen.add(new Seen(vip, holders, lostAt, verdict.doubleAnswers()));
            probe.forgetBefore(to);
        });
        return seen;
    }

    private Node nodeOf(NodeMac mac) {
        return network.nodeOf(mac).orElseThrow(() -> new IllegalStateException(mac + " answered, which is no node's"));
    }

    @Override
    public void close() {
        probes.values().forEach(WireProbe::close);
    }
}
