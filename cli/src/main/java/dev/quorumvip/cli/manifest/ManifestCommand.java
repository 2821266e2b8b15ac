package dev.quorumvip.cli.manifest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code quorumvip manifest}. */
@Command(
        name = "manifest",
        description = "Generate the files for the virtual IP of a Kubernetes control plane, or the "
                + "configuration of a BGP daemon. To set up a control plane, see docs/kubernetes/CONTROL-PLANE.md.",
        subcommands = {
            ManifestCommand.StaticPod.class,
            ManifestCommand.DaemonSet.class,
            ManifestCommand.Systemd.class,
            DaemonCommand.Bird.class,
            DaemonCommand.Frr.class
        })
public final class ManifestCommand implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "missing command: specify static-pod, daemonset, systemd, bird or frr");
    }

    /** What the three have in common: read the options, report what is wrong, print or write the files. */
    @Command(
            sortOptions = false,
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                "0:the files were printed or written",
                "1:a file could not be written",
                "2:the options are invalid"
            })
    abstract static class Kind implements Callable<Integer> {
        @Mixin
        ManifestOptions options = new ManifestOptions();

        @Spec
        private CommandSpec spec = CommandSpec.create();

        /** Checks the options, and gives back the values for the templates. */
        abstract TemplateValues read(SetupReader reader, SetupProblems problems);

        abstract List<ManifestFile> files(TemplateValues values);

        /** What stands between files that are printed. */
        String separator() {
            return "---\n";
        }

        @Override
        public Integer call() throws IOException {
            SetupProblems problems = new SetupProblems();
            TemplateValues values = read(new SetupReader(options, spec, problems), problems);
            problems.print(spec.commandLine().getErr());
            if (!problems.isEmpty()) {
                return ExitCode.USAGE;
            }
            Path directory = options.outputDir == null ? null : Path.of(options.outputDir);
            ManifestFile.put(
                    files(values), directory, separator(), spec.commandLine().getOut());
            return ExitCode.OK;
        }

        /** The agent's YAML file: all but TLS, which commands of the same environment have to know too. */
        static ManifestFile config(TemplateValues values) {
            return new ManifestFile(
                    values.get("config-dir") + "/quorumvip.yaml", "the agent's configuration", values.get("config"));
        }

        static String withPodSpec(TemplateValues values, String file) {
            TemplateValues containers = values.byName().containsKey("kubeadm")
                    ? values.with("init-container", values.fill("prepare-container.yaml"))
                            .with("membership-container", values.fill("membership-container.yaml"))
                    : values.with("init-container", values.fill("chown-container.yaml"));
            return values.with("pod-spec", containers.fill("pod-spec.yaml")).fill(file);
        }

        final void warnWithoutTls(SetupProblems problems) {
            if (!options.tls) {
                problems.warn(
                        "--tls",
                        "is not set, so the REST API listens only on 127.0.0.1. The Kubernetes operator cannot "
                                + "reach the agents at that address");
            }
        }
    }

    /** A Pod that the kubelet runs by itself. It can have no Secrets and no ConfigMaps: what it needs is on the machine. */
    @Command(
            name = "static-pod",
            description = {
                "Print a static Pod manifest for kubeadm. It needs only --vip, and is the same on every control-plane machine. "
                        + "The Pod finds its address, interface and peers, uses TLS, and checks the API server on port 6443.",
                "With --node-ip, print a manifest and a configuration for one machine instead. You then provide the secret "
                        + "and the certificates. On the first machine, give only its own address in --peers. On the other "
                        + "machines, use --join."
            })
    static final class StaticPod extends Kind {
        @Mixin
        private ManifestOptions.OfMachine machine = new ManifestOptions.OfMachine();

        @Mixin
        private ManifestOptions.OfImage image = new ManifestOptions.OfImage();

        @Option(
                names = "--certificates-dir",
                paramLabel = "DIR",
                description = "The certificatesDir of kubeadm, if it is outside /etc/kubernetes.")
        private @Nullable String certificatesDir;

        @Override
        TemplateValues read(SetupReader reader, SetupProblems problems) {
            if (isForEveryMachine()) {
                return reader.withCertificatesDir(reader.ofKubeadm(machine), certificatesDir)
                        .with("image", reader.image(image));
            }
            if (certificatesDir != null) {
                problems.add("--certificates-dir", "has no effect with --node-ip: you then provide the certificates");
            }
            if (options.peers != null && options.peers.size() > 1) {
                problems.warn(
                        "--peers",
                        "with kubeadm, list only the first machine here, and use --join on the other machines. "
                                + "Otherwise the first machine waits for agents that cannot start before 'kubeadm join'. "
                                + "See docs/kubernetes/CONTROL-PLANE.md");
            }
            warnWithoutTls(problems);
            return reader.ofMachine(machine).with("image", reader.image(image));
        }

        @Override
        List<ManifestFile> files(TemplateValues values) {
            ManifestFile pod = new ManifestFile(
                    "/etc/kubernetes/manifests/quorum-vip.yaml",
                    "the agent as a static Pod, which the kubelet runs",
                    withPodSpec(values, "static-pod.yaml"));
            return isForEveryMachine() ? List.of(pod) : List.of(config(values), pod);
        }

        private boolean isForEveryMachine() {
            return machine.nodeIp == null && machine.join == null && options.peers == null;
        }
    }

    /** A DaemonSet for control-plane nodes, with its configuration in a ConfigMap and its secrets in Secrets. */
    @Command(
            name = "daemonset",
            description = "Print a DaemonSet and its configuration for the control-plane nodes of an existing "
                    + "Kubernetes cluster. The nodes in --peers form a new quorum-vip cluster. Agents on other "
                    + "nodes do not start.")
    static final class DaemonSet extends Kind {
        @Mixin
        private ManifestOptions.OfImage image = new ManifestOptions.OfImage();

        @Override
        TemplateValues read(SetupReader reader, SetupProblems problems) {
            warnWithoutTls(problems);
            return reader.ofAll().with("image", reader.image(image));
        }

        @Override
        List<ManifestFile> files(TemplateValues values) {
            String secrets = "the Secret quorum-vip-control-plane-secret in kube-system, key 'secret'"
                    + (options.tls ? ", and quorum-vip-control-plane-tls with tls.crt, tls.key and ca.crt" : "");
            return List.of(new ManifestFile(
                    "/quorum-vip-control-plane.yaml",
                    "for kubectl apply -f; needs " + secrets,
                    withPodSpec(values, "daemonset.yaml")));
        }
    }

    /** The unit that the release has, with the directories that were asked for, its environment and its configuration. */
    @Command(
            name = "systemd",
            description = "Print a systemd unit, an environment file and the configuration for an agent installed "
                    + "in /opt/quorumvip. The agent needs no kubelet, so all machines can form the cluster "
                    + "before 'kubeadm init'.")
    static final class Systemd extends Kind {
        /** A unit keeps its state below this directory, and cannot write to the rest of the machine. */
        private static final String STATE = "/var/lib/";

        private static final String PACKAGED_CONFIG = "Environment=QUORUMVIP_CONFIG=/etc/quorumvip/quorumvip.yaml";

        @Mixin
        private ManifestOptions.OfMachine machine = new ManifestOptions.OfMachine();

        @Override
        TemplateValues read(SetupReader reader, SetupProblems problems) {
            TemplateValues values = reader.ofMachine(machine);
            if (!values.get("data-dir").startsWith(STATE)) {
                problems.add("--data-dir", "must be below /var/lib, where the unit keeps its state");
            }
            return values;
        }

        @Override
        List<ManifestFile> files(TemplateValues values) {
            String environment = values.get("config-dir") + "/quorumvip.env";
            String dataDir = values.get("data-dir");
            String packaged = TemplateValues.text("quorumvip.service");
            // What is before the first section tells of another way to install it.
            String unit = packaged.substring(packaged.indexOf("[Unit]"))
                    .replace(PACKAGED_CONFIG, "Environment=QUORUMVIP_DATA_DIR=" + dataDir)
                    .replace("EnvironmentFile=-/etc/quorumvip/quorumvip.env", "EnvironmentFile=" + environment)
                    .replace("StateDirectory=quorumvip", "StateDirectory=" + dataDir.substring(STATE.length()));
            return List.of(
                    config(values),
                    new ManifestFile(environment, "the unit's environment", values.fill("quorumvip.env")),
                    new ManifestFile("/etc/systemd/system/quorumvip.service", "the agent as a system service", unit),
                    new ManifestFile(
                            "/etc/systemd/system/quorumvip-fence@.socket",
                            "keeps the kernel fence while the agent does not run",
                            TemplateValues.text("quorumvip-fence@.socket")),
                    new ManifestFile(
                            "/etc/systemd/system/quorumvip-units.socket",
                            "lets the agent ask for the units of virtual IPs",
                            TemplateValues.text("quorumvip-units.socket")),
                    new ManifestFile(
                            "/etc/systemd/system/quorumvip-units@.service",
                            "starts and stops those units",
                            TemplateValues.text("quorumvip-units@.service")
                                    .replace(
                                            PACKAGED_CONFIG,
                                            "Environment=QUORUMVIP_CONFIG="
                                                    + config(values).path())));
        }

        @Override
        String separator() {
            return "\n";
        }
    }
}
