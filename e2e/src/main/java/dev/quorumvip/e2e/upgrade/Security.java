package dev.quorumvip.e2e.upgrade;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsFilesException;
import dev.quorumvip.tls.TlsIdentity;
import dev.quorumvip.tls.TlsRole;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The credentials of a run.
 *
 * @param secret whether the agents are given a cluster secret
 * @param ofAgents options of {@code start}
 * @param ofClients options of the commands that call an agent
 */
record Security(boolean secret, List<String> ofAgents, List<String> ofClients) {
    static final Security SECRET_ONLY = new Security(true, List.of(), List.of());

    /** The commands of docs/machines/SECURITY.md. {@code $0} is a directory, {@code $1} a name for the files, {@code $2} the role. */
    private static final String ISSUE = """
            set -e
            cd "$0"
            new="openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30"
            [ -e ca.crt ] || $new -subj /CN=quorum-vip -keyout ca.key -out ca.crt
            $new -subj "/CN=$1" -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE -addext "subjectAltName=DNS:$2" \\
                -addext extendedKeyUsage=serverAuth,clientAuth -keyout "$1.key" -out "$1.crt"
            """;

    /** Issues certificates, and switches the cluster's REST calls to HTTPS. */
    static Security withTls(Cluster cluster) throws TlsFilesException {
        TlsFiles operator = issue(cluster.directory(), TlsRole.OPERATOR);
        try (TlsIdentity identity =
                TlsIdentity.open(operator, Optional.empty(), InstantSource.system(), new TlsIdentity.Listener() {})) {
            cluster.askAs(identity.context(identity.trusting(TlsRole.AGENT)));
        }
        return new Security(true, options(issue(cluster.directory(), TlsRole.AGENT)), options(operator));
    }

    Security withoutSecret() {
        return new Security(false, ofAgents, ofClients);
    }

    boolean hasTls() {
        return !ofAgents.isEmpty();
    }

    private static TlsFiles issue(Path directory, TlsRole role) {
        String name = role.name().toLowerCase(Locale.ROOT);
        Programs.run("sh", "-c", ISSUE, directory.toString(), name, role.dnsName());
        return new TlsFiles(
                directory.resolve(name + ".crt"), directory.resolve(name + ".key"), directory.resolve("ca.crt"));
    }

    private static List<String> options(TlsFiles files) {
        return List.of(
                "--tls-cert-file=" + files.certificate(),
                "--tls-key-file=" + files.key(),
                "--tls-ca-file=" + files.authorities());
    }
}
