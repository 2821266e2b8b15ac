package dev.quorumvip.e2e.demo;

import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Relay;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A port on this machine's own loopback that leads to an agent of the demo, so that a browser can show its page. It is a process
 * of its own, which outlives the demo and ends with the demo's network.
 */
final class Doorway {
    private static final Duration LOOK = Duration.ofSeconds(2);

    private Doorway() {}

    /**
     * Keeps one open.
     *
     * @param arguments the name of the agent's namespace
     */
    public static void main(String[] arguments) throws Exception {
        NetworkNamespace namespace = new NetworkNamespace(arguments[0]);
        InetSocketAddress agent = new InetSocketAddress(InetAddress.getLoopbackAddress(), StartOptions.HTTP_PORT);
        try (Relay relay = Relay.to(namespace, agent)) {
            System.out.println(relay.port());
            while (namespace.exists()) {
                Thread.sleep(LOOK);
            }
        }
    }

    /** Opens one, and says at which port. */
    static int open(NetworkNamespace namespace) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx32m",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Doorway.class.getName(),
                        namespace.name())
                .redirectError(Redirect.DISCARD)
                .start();
        String port = process.inputReader().readLine();
        if (port == null) {
            throw new IOException("no port leads to the agent in " + namespace.name());
        }
        return Integer.parseInt(port);
    }
}
