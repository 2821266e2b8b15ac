package dev.quorumvip.bench.contender;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A server process on every node, which accepts TCP connections and closes them. */
public final class Application implements AutoCloseable {
    public static final int PORT = 8080;

    /** Debian and Ubuntu always have it, with its socket module. */
    private static final Path PERL = Path.of("/usr/bin/perl");

    private static final String SERVER =
            "$s = IO::Socket::INET->new(LocalPort => %d, Listen => 128, ReuseAddr => 1) or die $!; $s->accept while 1"
                    .formatted(PORT);

    private static final Duration END = Duration.ofSeconds(10);

    private final Path directory;
    private final Map<Node, Process> processes = new HashMap<>();

    /** @param directory for its programs and logs */
    public Application(Path directory) {
        this.directory = directory;
    }

    /** Unique, because all nodes see the processes of all others. */
    public static String processName(Node node) {
        return "app" + ProcessHandle.current().pid() + node.name();
    }

    public void start(Node node) {
        Path program = directory.resolve(processName(node)).toAbsolutePath();
        try {
            if (!Files.isSymbolicLink(program)) {
                Files.createSymbolicLink(program, PERL);
            }
            List<String> command = List.of(program.toString(), "-MIO::Socket::INET", "-e", SERVER);
            processes.put(node, node.namespace().start(command, directory.resolve(node.name() + "-application.log")));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the application on " + node, e);
        }
    }

    /** With SIGKILL. */
    public void kill(Node node) {
        Optional.ofNullable(processes.remove(node))
                .ifPresent(process -> Programs.awaitEnd(process.destroyForcibly(), END));
    }

    @Override
    public void close() {
        List.copyOf(processes.keySet()).forEach(this::kill);
    }
}
