package dev.quorumvip.cli.manifest;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What is asked of every kind of manifest. All stays text, so that everything wrong can be reported together. */
final class ManifestOptions {
    @Option(
            names = "--vip",
            paramLabel = "ADDRESS/PREFIX",
            description = "The control plane's virtual IP, such as 192.0.2.5/24. May be repeated. All addresses "
                    + "are always on the same machine.")
    @Nullable
    List<String> vips;

    @Option(
            names = "--vip-name",
            paramLabel = "NAME",
            description = "The name of the virtual IP. Default: control-plane")
    @Nullable
    String vipName;

    @Option(
            names = "--advertise",
            paramLabel = "MODE",
            description = "How the virtual IP is advertised: layer2 or route. If the machines are in different "
                    + "subnets, use route. With route, each machine also needs a routing daemon (see 'manifest "
                    + "bird'). Default: layer2")
    @Nullable
    String advertise;

    @Option(
            names = "--bgp-peers",
            split = ",",
            paramLabel = "IP[,...]",
            description = "The addresses of the BGP routers. A machine can hold a routed virtual IP only while it "
                    + "has a session with one of these routers. Default: any router")
    @Nullable
    List<String> bgpPeers;

    @Option(
            names = "--bgp-ports",
            split = ",",
            paramLabel = "PORT[,...]",
            description = "The TCP ports of BGP sessions besides 179.")
    @Nullable
    List<String> bgpPorts;

    @Option(
            names = "--interface",
            paramLabel = "IF",
            description =
                    "The interface of this machine that carries virtual IPs. Required, except for a static Pod without --node-ip.")
    @Nullable
    String interfaceName;

    @Option(
            names = "--peers",
            split = ",",
            paramLabel = "IP[,...]",
            description = "The addresses of all initial members of the cluster, including this machine. Use the "
                    + "same list on every initial member.")
    @Nullable
    List<String> peers;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "The agent's data directory on the machine. Default: /var/lib/quorumvip")
    @Nullable
    String dataDir;

    @Option(names = "--tls", description = "Use TLS. The Kubernetes operator can connect only over TLS.")
    boolean tls;

    @Option(
            names = "--health-check-port",
            paramLabel = "PORT",
            description = "The HTTPS port of the local Kubernetes API server (6443 with kubeadm). The virtual IP "
                    + "is placed on a machine whose API server answers on this port. If no API server answers, "
                    + "the virtual IP stays where it is.")
    @Nullable
    String healthCheckPort;

    @Option(
            names = "--health-check-path",
            paramLabel = "PATH",
            description = "The URL path of the health check. Default: /readyz")
    @Nullable
    String healthCheckPath;

    @Option(
            names = "--health-check-ca",
            paramLabel = "FILE",
            description = "The PEM file with the CA certificate of the API server. Use this option only if you "
                    + "provide your own CA. Otherwise, the CA does not exist until you run 'kubeadm init'. "
                    + "The API server's certificate must be valid for the name 'kubernetes'. "
                    + "Default: the certificate is not verified")
    @Nullable
    String healthCheckCa;

    @Option(
            names = "--failover-profile",
            paramLabel = "PROFILE",
            description = "The failover profile: fast, balanced or conservative. Use the same profile on all "
                    + "machines. Default: balanced")
    @Nullable
    String failoverProfile;

    @Option(
            names = "--output-dir",
            paramLabel = "DIR",
            description = "Write the files instead of printing them. DIR is prepended to the path of each file. If "
                    + "a file exists with different content, nothing is written.")
    @Nullable
    String outputDir;

    /** What is asked besides where the files are for one machine. */
    static final class OfMachine {
        @Option(
                names = "--node-ip",
                paramLabel = "IP",
                description = "This machine's own address. Required with --peers or --join.")
        @Nullable
        String nodeIp;

        @Option(
                names = "--join",
                split = ",",
                paramLabel = "IP[,...]",
                description = "Join the existing cluster that has members at these addresses. Use this option instead "
                        + "of --peers and --vip.")
        @Nullable
        List<String> join;

        @Option(
                names = "--config-dir",
                paramLabel = "DIR",
                description = "The host directory for the agent's configuration and the file cluster.secret. With "
                        + "--tls, the subdirectory 'tls' must contain tls.crt, tls.key and ca.crt. Default: "
                        + "/etc/quorumvip")
        @Nullable
        String configDir;
    }

    /** What is asked besides where the agent runs in a container. */
    static final class OfImage {
        @Option(
                names = "--image",
                paramLabel = "IMAGE",
                description = "The agent's image. Default: the image of this release")
        @Nullable
        String image;
    }
}
