package dev.quorumvip.bench.failover;

import dev.quorumvip.bench.contender.Contender;
import dev.quorumvip.bench.contender.EarlierRelease;
import dev.quorumvip.bench.contender.QuorumVipContender;
import dev.quorumvip.bench.keepalived.Keepalived;
import dev.quorumvip.bench.kubernetes.Kubernetes;
import dev.quorumvip.bench.pods.KubeVip;
import dev.quorumvip.bench.pods.MetalLb;
import dev.quorumvip.kubetesting.KubeAssets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code --against}, and the options that say where those programs are. */
final class AgainstOptions {
    private static final String KUBE_VIP = "--kube-vip";
    private static final String SPEAKER = "--metallb-speaker";
    private static final String CRDS = "--metallb-crds";
    private static final String RELEASE = "--release";

    @Option(
            names = "--against",
            split = ",",
            paramLabel = "RIVAL",
            description =
                    "measure in turn keepalived, kube-vip, metallb, an earlier release, or ours driven by kubernetes")
    private List<String> names = List.of();

    @Option(names = KUBE_VIP, paramLabel = "FILE", description = "the program kube-vip")
    private @Nullable Path kubeVip;

    @Option(names = SPEAKER, paramLabel = "FILE", description = "MetalLB's program speaker")
    private @Nullable Path speaker;

    @Option(names = CRDS, paramLabel = "DIR", description = "config/crd/bases in the source of that release")
    private @Nullable Path crds;

    /** {@code bin/bench} has built it. The report names it. */
    @Option(names = RELEASE, paramLabel = "RELEASE", description = "a version or commit; default: the previous release")
    private @Nullable String commit;

    /**
     * @param timings of our agents
     * @throws IllegalArgumentException with option and reason, when a name is unknown or what it needs is not here
     */
    Opponents opponents(List<QuorumVipContender> timings) {
        if (commit != null && !names.contains("release")) {
            throw new IllegalArgumentException(RELEASE + ": needs --against release");
        }
        return Opponents.together(
                names.stream().distinct().map(name -> named(name, timings)).toList());
    }

    /** These options as they are typed, each after a space. */
    String words() {
        return (names.isEmpty() ? "" : " --against " + String.join(",", names))
                + words(KUBE_VIP, kubeVip)
                + words(SPEAKER, speaker)
                + words(CRDS, crds)
                + words(RELEASE, commit);
    }

    private static String words(String option, @Nullable Object value) {
        return value == null ? "" : " " + option + " " + value;
    }

    private Opponents named(String name, List<QuorumVipContender> timings) {
        return switch (name) {
            case "keepalived" -> Opponents.rival(List.of(Keepalived.DEFAULT, Keepalived.QUICK), Keepalived.version());
            case "kube-vip" -> kubeVip();
            case "metallb" -> metalLb();
            case "release" -> release(timings);
            case "kubernetes" -> kubernetes(timings);
            default ->
                throw new IllegalArgumentException("--against: '" + name
                        + "' is unknown; there are keepalived, kube-vip, metallb, release, kubernetes");
        };
    }

    private Opponents kubeVip() {
        Path program = program(KUBE_VIP, kubeVip);
        KubeAssets assets = assets();
        return Opponents.rival(KubeVip.settings(program, assets), KubeVip.version(program), Kubernetes.version(assets));
    }

    private Opponents metalLb() {
        MetalLb metalLb = new MetalLb(program(SPEAKER, speaker), existing(CRDS, crds), assets());
        return Opponents.rival(List.of(metalLb), metalLb.version(), Kubernetes.version(metalLb.assets()));
    }

    private static Opponents release(List<QuorumVipContender> timings) {
        return Opponents.rival(timings.stream().map(EarlierRelease::built).toList());
    }

    /** They are ours too, so ours without Kubernetes are what they are set in proportion to. */
    private static Opponents kubernetes(List<QuorumVipContender> timings) {
        KubeAssets assets = assets();
        return new Opponents(
                timings.stream()
                        .flatMap(timing -> Kubernetes.allOf(timing, assets).stream())
                        .toList(),
                timings.stream().map(Contender::label).toList(),
                List.of(Kubernetes.version(assets)));
    }

    private static KubeAssets assets() {
        return KubeAssets.ofEnvironment()
                .orElseThrow(() -> new IllegalArgumentException("--against: " + KubeAssets.VARIABLE
                        + " names no directory with etcd, kube-apiserver and kubectl"));
    }

    private static Path existing(String option, @Nullable Path path) {
        if (path == null) {
            throw new IllegalArgumentException(option + ": is missing; the benchmark does not fetch other projects");
        }
        if (!Files.exists(path)) {
            throw new IllegalArgumentException(option + ": there is no " + path);
        }
        return path.toAbsolutePath();
    }

    private static Path program(String option, @Nullable Path path) {
        Path program = existing(option, path);
        if (!Files.isRegularFile(program) || !Files.isExecutable(program)) {
            throw new IllegalArgumentException(option + ": " + path + " is not a program");
        }
        return program;
    }
}
