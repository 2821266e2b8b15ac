package dev.quorumvip.operator.sidecar.staticpod;

import dev.quorumvip.operator.secrets.ControlPlaneTrust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What kubeadm writes on a control-plane machine before it starts the kubelet.
 *
 * @param directory usually {@code /etc/kubernetes}
 */
public record KubeadmFiles(Path directory) {
    private static final String ENDPOINT_ANNOTATION = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";

    /** Not a YAML parser, which would double the time that the init container adds to a boot. */
    private static final Pattern ENDPOINT = Pattern.compile(
            Pattern.quote(ENDPOINT_ANNOTATION) + "[\"']?:\\s*[\"']?((?:[0-9.]+|\\[[0-9a-fA-F:.]+]):[0-9]+)");

    private static final Pattern SIGNING_KEY = Pattern.compile("--service-account-signing-key-file=(/[^\\s\"']+)");
    private static final Path USUAL_DIRECTORY = Path.of("/etc/kubernetes");

    /** {@code HOST:PORT} of this machine's API server. */
    String apiServer() throws IOException {
        Path manifest = apiServerManifest();
        Matcher endpoint = ENDPOINT.matcher(Files.readString(manifest));
        if (!endpoint.find()) {
            throw new IOException(manifest + " lacks the annotation " + ENDPOINT_ANNOTATION + ", which kubeadm writes");
        }
        return endpoint.group(1);
    }

    ControlPlaneTrust trust() throws IOException {
        String key = Files.readString(key());
        if (!key.contains("PRIVATE KEY-----")) {
            throw new IOException(key() + " contains no private key");
        }
        return new ControlPlaneTrust(key);
    }

    /** Changes whenever the key is written, as after each {@code kubeadm reset}, even if it is the same key again. */
    String stamp(ControlPlaneTrust trust) throws IOException {
        BasicFileAttributes file = Files.readAttributes(key(), BasicFileAttributes.class);
        return trust.fingerprint() + " " + file.creationTime() + " " + file.lastModifiedTime();
    }

    Instant keyWrittenAt() throws IOException {
        return Files.getLastModifiedTime(key()).toInstant();
    }

    /** The only kubeconfig that every machine has, and that has rights before the virtual IP is served. */
    public Path kubeconfig() {
        return directory.resolve("controller-manager.conf");
    }

    /** In another {@code certificatesDir}, the API server's flag says where the key is. */
    private Path key() throws IOException {
        Path usual = directory.resolve("pki/sa.key");
        if (Files.exists(usual)) {
            return usual;
        }
        Matcher flag = SIGNING_KEY.matcher(Files.readString(apiServerManifest()));
        if (!flag.find()) {
            return usual;
        }
        Path named = Path.of(flag.group(1));
        Path beside = named.resolveSibling("sa.key");
        Path key = beside.startsWith(USUAL_DIRECTORY) ? directory.resolve(USUAL_DIRECTORY.relativize(beside)) : beside;
        if (!Files.exists(key)) {
            throw new IOException("this Pod cannot see " + beside + ": generate its manifest with --certificates-dir "
                    + beside.getParent());
        }
        return key;
    }

    private Path apiServerManifest() {
        return directory.resolve("manifests/kube-apiserver.yaml");
    }
}
