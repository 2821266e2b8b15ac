package dev.quorumvip.e2e.app;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Real PostgreSQL servers, at most one in each node's network namespace. */
public final class PostgreSql implements AutoCloseable {
    /** An abstract socket, which is separate in each network namespace. */
    public static final String SOCKET = "@postgresql";

    /** PostgreSQL refuses to run as root. */
    private static final List<String> UNPRIVILEGED =
            List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups", "env", "--chdir=/");

    private final Path directory;
    private final Path programs;
    private final Path logs;
    private final Map<Node, Process> servers = new HashMap<>();

    /** Copies the programs, because the cache may be in a home directory that only root can read. */
    public PostgreSql(Path logs) throws IOException {
        Programs.Outcome fetched = Programs.attempt(
                List.of(Launcher.path().resolveSibling("lib/postgresql-assets").toString()), Duration.ofMinutes(10));
        if (!fetched.succeeded()) {
            throw new IllegalStateException("there is no PostgreSQL: " + fetched.output());
        }
        this.logs = logs;
        directory = Files.createTempDirectory(Path.of("/tmp"), "quorumvip-postgresql");
        Programs.run("cp", "-R", fetched.output().lines().toList().getLast() + "/usr", directory.toString());
        Programs.run("chown", "-R", "nobody", directory.toString());
        try (Stream<Path> versions = Files.list(directory.resolve("usr/lib/postgresql"))) {
            programs = versions.findFirst().orElseThrow().resolve("bin");
        }
    }

    public Path psql() {
        return programs.resolve("psql");
    }

    /** Creates a database whose only user is root, and starts it. */
    public void startPrimary(Node node) throws IOException {
        run(node, "initdb", "--no-sync", "--no-locale", "--auth=trust", "--username=root");
        append(node, "pg_hba.conf", "host all root all trust\nhost replication root all trust\n");
        append(node, "postgresql.conf", """
                listen_addresses = '*'
                unix_socket_directories = '%s'
                fsync = off
                shared_buffers = 8MB
                """.formatted(SOCKET));
        start(node);
    }

    /** Replaces the node's data with a copy of the primary's, and starts it as a replica. */
    public void startReplica(Node node, Node primary) throws IOException {
        if (Files.exists(data(node))) {
            Cluster.deleteTree(data(node));
        }
        run(node, "pg_basebackup", "-R", "--no-sync", "--checkpoint=fast", "-U", "root", "-h", primary.address());
        start(node);
    }

    /** Starts the node's server on the data that it has. */
    public void start(Node node) throws IOException {
        Path log = logs.resolve("postgresql-" + node.name() + ".log");
        servers.put(node, node.namespace().start(command(node, "postgres"), log));
        if (!Cluster.await(
                Cluster.PATIENCE,
                () -> query(node.namespace(), SOCKET, "SELECT 1").succeeded())) {
            throw new IllegalStateException("PostgreSQL does not start: " + Cluster.lastLines(log));
        }
    }

    public void promote(Node node) {
        run(node, "pg_ctl", "promote");
    }

    /** Stops the server without a checkpoint, as a crash does. */
    public void stop(Node node) {
        Process server = servers.remove(node);
        if (server != null) {
            Programs.attempt(command(node, "pg_ctl", "stop", "--mode=immediate"), Cluster.PATIENCE);
            if (Programs.awaitEnd(server, Duration.ofSeconds(10)).isEmpty()) {
                server.destroyForcibly();
            }
        }
    }

    /** Runs SQL from a machine. The output has only the rows. */
    public Programs.Outcome query(NetworkNamespace from, String host, String sql) {
        String connection = "host=" + host + " dbname=postgres user=root connect_timeout=2";
        return from.attempt(List.of(psql().toString(), "-XAtqw", connection, "-c", sql), Cluster.PATIENCE);
    }

    @Override
    public void close() throws IOException {
        List.copyOf(servers.keySet()).forEach(this::stop);
        Cluster.deleteTree(directory);
    }

    private List<String> command(Node node, String program, String... arguments) {
        return Stream.of(
                        UNPRIVILEGED,
                        List.of(
                                programs.resolve(program).toString(),
                                "-D",
                                data(node).toString()),
                        List.of(arguments))
                .flatMap(List::stream)
                .toList();
    }

    private void run(Node node, String program, String... arguments) {
        Programs.run(node.namespace().inside(command(node, program, arguments)));
    }

    private void append(Node node, String file, String text) throws IOException {
        Files.writeString(data(node).resolve(file), text, StandardOpenOption.APPEND);
    }

    private Path data(Node node) {
        return directory.resolve(node.name());
    }
}
