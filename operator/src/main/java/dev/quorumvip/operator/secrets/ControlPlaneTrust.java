package dev.quorumvip.operator.secrets;

import dev.quorumvip.operator.secrets.Authority.Issued;
import dev.quorumvip.tls.KeyDerivation;
import dev.quorumvip.tls.TlsRole;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * The cluster secret and the CA of a control plane's agents. Each machine derives them from the key that signs service account
 * tokens, which kubeadm copies to all of them. All releases must derive the same.
 */
public final class ControlPlaneTrust {
    /** The Secret in which the static Pods publish {@link #forChart}. Its existence also records that their cluster was founded. */
    public static final String SECRET = "quorum-vip-control-plane";

    public static final String NAMESPACE = "kube-system";

    private static final String SALT = "quorum-vip control plane 1";

    private final KeyDerivation keys;
    private final Authority authority;

    /** @param serviceAccountKey the content of kubeadm's {@code sa.key}. White space does not count */
    public ControlPlaneTrust(String serviceAccountKey) {
        this.keys =
                new KeyDerivation(SALT, serviceAccountKey.replaceAll("\\s", "").getBytes(StandardCharsets.UTF_8));
        this.authority = new Authority(keys.keyPair("certificate authority"));
    }

    public String clusterSecret() {
        return hex("cluster secret");
    }

    /** Identifies the key, and is no secret. */
    public String fingerprint() {
        return hex("fingerprint");
    }

    /** The files of a new certificate, by name. It has both roles, because root on such a machine administers the cluster. */
    public Map<String, String> forMachine() {
        Issued issued = authority.issue(TlsRole.AGENT, TlsRole.OPERATOR);
        return Map.of(
                SecretKeeper.CERTIFICATE, issued.certificate(),
                SecretKeeper.KEY, issued.key(),
                SecretKeeper.AUTHORITIES, authority.certificate());
    }

    /** What the operator needs for the chart's Secrets, by key. */
    public Map<String, String> forChart() {
        Map<String, String> data = new HashMap<>(SecretKeeper.identities(authority));
        data.put(SecretKeeper.CLUSTER_SECRET, clusterSecret());
        return data;
    }

    private String hex(String purpose) {
        return HexFormat.of().formatHex(keys.bytes(purpose, SecretKeeper.SECRET_BYTES));
    }
}
