package dev.quorumvip.e2e.upgrade;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.kubetesting.KubeAssets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The program behind {@code bin/upgrade-test}: exits with 0 when nothing was found, with 1 otherwise. */
@Command(
        name = "upgrade-test",
        description = "Upgrades a cluster machine by machine, and goes back.",
        mixinStandardHelpOptions = true)
public final class UpgradeTest implements Callable<Integer> {
    private static final int NODES = 4;

    @Option(names = "--former", required = true, description = "a built checkout of the release to begin with")
    private Path former = Path.of(".");

    @Option(names = "--former-name", description = "its version")
    private String formerName = "the former release";

    @Option(names = "--tls", description = "with mutual TLS")
    private boolean tls;

    @Option(names = "--no-secret", description = "one upgrade of a cluster that was given no secret")
    private boolean noSecret;

    @Option(names = "--profile", description = "fast, balanced or conservative; default: ${DEFAULT-VALUE}")
    private String profile = "balanced";

    @Option(names = "--strict", description = "fail if a planned move costs a client over 50 ms, or there are too many")
    private boolean strict;

    @Option(names = "--directory", description = "for data and logs; default: a new one in the temporary directory")
    private @Nullable Path directory;

    /** Runs, and exits. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new UpgradeTest()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        Path place = directory == null ? Files.createTempDirectory("quorumvip-upgrade-") : directory;
        Report report = new Report(System.out);
        report.say("logs in %s%s", place, directory == null ? ", kept if this fails" : "");
        Release before = new Release(formerName, former);
        Release now = Release.current();
        try (TestNetwork network = TestNetwork.create(NODES);
                Cluster cluster = Cluster.on(network, place);
                Watch watch = new Watch(network, UpgradeRun.VIPS)) {
            Security security = tls ? Security.withTls(cluster) : Security.SECRET_ONLY;
            if (noSecret) {
                new UpgradeRun(cluster, profile, strict, security.withoutSecret(), watch, before, now, report)
                        .runWithoutSecret();
            } else {
                new UpgradeRun(cluster, profile, strict, security, watch, before, now, report).run();
            }
        }
        if (!noSecret) {
            tryOperators(before, now, place, report);
        }
        if (report.passed() && directory == null) {
            Cluster.deleteTree(place);
        }
        report.say(report.passed() ? "PASS" : "FAIL");
        return report.passed() ? 0 : 1;
    }

    private static void tryOperators(Release before, Release now, Path place, Report report)
            throws InterruptedException, ExecutionException {
        Optional<KubeAssets> assets = KubeAssets.ofEnvironment();
        if (assets.isEmpty()) {
            report.say("SKIPPED: the operators; " + KubeAssets.VARIABLE + " names no programs of Kubernetes");
            return;
        }
        Operators operators = new Operators(assets.get(), place, report);
        Callable<Optional<String>> there = () -> operators.meet(before, now);
        Callable<Optional<String>> back = () -> operators.meet(now, before);
        // Each mostly waits.
        try (ExecutorService both =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            for (Future<Optional<String>> met : both.invokeAll(List.of(there, back))) {
                met.get().ifPresent(report::trouble);
            }
        }
    }
}
