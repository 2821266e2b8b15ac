package dev.quorumvip.e2e.stored;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.TestNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The program behind {@code bin/store-data}. */
@Command(name = "store-data", description = "Stores the data directories that a release writes.")
public final class StoreData implements Callable<Integer> {
    private static final int NODES = 4;

    @Option(names = "--release", required = true, description = "its version")
    private String release = "";

    @Option(names = "--launcher", required = true, description = "its bin/quorumvip")
    private Path launcher = Path.of("");

    @Parameters(paramLabel = "SITUATION", description = "${COMPLETION-CANDIDATES}; default: all")
    private List<Situation> situations = List.of(Situation.values());

    /** Runs, and exits. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new StoreData()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        for (Situation situation : situations) {
            StoredCluster stored = new StoredCluster(release, situation);
            Path directory = Files.createTempDirectory("quorumvip-store-data-");
            System.out.printf("%s: logs in %s, kept if this fails%n", stored, directory);
            try (TestNetwork network = TestNetwork.create(NODES);
                    Cluster cluster = Cluster.withLongLease(network, directory)) {
                cluster.nodes().forEach(node -> cluster.install(node, launcher));
                new History(cluster, stored).store();
            }
            Cluster.deleteTree(directory);
            System.out.printf("%s: %d bytes%n", stored.archive(), Files.size(stored.archive()));
        }
        return 0;
    }
}
