package dev.quorumvip.e2e.probe;

import dev.quorumvip.e2e.net.NetworkNamespace;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Pings virtual IPs from a network namespace until it is told to stop by SIGTERM, and says then how long each was without an
 * answer. A {@code ping} would count the time that it waits for a processor itself, which on a machine that runs a whole
 * cluster is as much.
 *
 * <p>Prints {@code asking PID} when it has begun, and {@code IP MILLISECONDS LOST} for each at the end.
 */
public final class EchoWatch {
    private static final Duration INTERVAL = Duration.ofMillis(5);
    private static final Duration WARM_UP = Duration.ofSeconds(2);

    private EchoWatch() {}

    /** @param arguments the name of the namespace, and virtual IPs */
    public static void main(String[] arguments) throws Exception {
        if (arguments.length < 2) {
            System.err.println("usage: EchoWatch NAMESPACE IP…");
            System.exit(2);
        }
        NetworkNamespace namespace = new NetworkNamespace(arguments[0]);
        Map<String, EchoStream> streams = new LinkedHashMap<>();
        for (int i = 1; i < arguments.length; i++) {
            streams.put(arguments[i], EchoStream.start(namespace, arguments[i], INTERVAL));
        }
        // The first requests wait for classes to be loaded, and for the neighbour's MAC address.
        Thread.sleep(WARM_UP);
        Instant begun = Instant.now();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> report(streams, begun, Instant.now()), "report"));
        System.out.println("asking " + ProcessHandle.current().pid());
        Thread.sleep(Long.MAX_VALUE);
    }

    private static void report(Map<String, EchoStream> streams, Instant from, Instant to) {
        try {
            Thread.sleep(WireProbe.ECHO_PATIENCE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        streams.forEach((ip, stream) -> {
            EchoTrain train = stream.train(from, to);
            EchoTrain.Gap gap = train.longestGapSince(from, to);
            int lost = train.lost(from, to, WireProbe.ECHO_PATIENCE);
            System.out.println(ip + " " + gap.duration().toMillis() + " " + lost + " from "
                    + EchoTrain.instant(gap.from()) + ", the sender was late by "
                    + train.senderLateness(from, to).toMillis() + " ms at most, frames missed: "
                    + stream.missedFrames());
        });
    }
}
