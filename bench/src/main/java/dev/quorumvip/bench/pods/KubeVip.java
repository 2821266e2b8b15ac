package dev.quorumvip.bench.pods;

import dev.quorumvip.bench.contender.Contender;
import dev.quorumvip.bench.contender.Standing;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.kubetesting.KubeAssets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * kube-vip for a control plane's address, with ARP and a Lease in the API server.
 *
 * @param lease its {@code --leaseDuration}, in seconds
 * @param renew its {@code --leaseRenewDuration}
 * @param retry its {@code --leaseRetry}
 */
public record KubeVip(Path program, KubeAssets assets, int lease, int renew, int retry) implements Contender, Workload {
    /** A candidate may see the last renewal one try late, and its end too. client-go waits up to 2.2 periods between tries. */
    private static final int RETRIES_LATE = 5;

    private static final int SECONDS_AFTERWARDS = 3;

    /** With the timers that {@code kube-vip manifest} writes, and with the shortest that it accepts. */
    public static List<KubeVip> settings(Path program, KubeAssets assets) {
        return List.of(new KubeVip(program, assets, 15, 10, 2), new KubeVip(program, assets, 3, 2, 1));
    }

    @Override
    public String label() {
        return "kube-vip %d/%d/%d".formatted(lease, renew, retry);
    }

    @Override
    public boolean ours() {
        return false;
    }

    @Override
    public Duration faultLasts() {
        return Duration.ofSeconds(lease + RETRIES_LATE * retry + SECONDS_AFTERWARDS);
    }

    @Override
    public Standing start(TestNetwork network, Path directory) throws IOException {
        return PodCluster.start(network, directory, assets, this);
    }

    @Override
    public List<String> command(Node node, Path kubeconfig) {
        return List.of(
                program.toString(),
                "manager",
                "--controlplane",
                "--arp",
                "--leaderElection",
                "--address=" + VIP,
                "--vipSubnet=32",
                "--interface=" + Node.INTERFACE,
                "--nodeName=" + node.name(),
                "--k8sConfigPath=" + kubeconfig,
                "--leaseDuration=" + lease,
                "--leaseRenewDuration=" + renew,
                "--leaseRetry=" + retry);
    }

    /** As it tells it, in one line. */
    public static String version(Path program) {
        return "kube-vip "
                + Programs.attempt(List.of(program.toString(), "version"), Duration.ofSeconds(30))
                        .output()
                        .lines()
                        .filter(line -> line.matches("Version: +\\S.*"))
                        .map(line -> line.substring("Version:".length()).strip())
                        .findFirst()
                        .orElse("of an unknown version");
    }
}
