package dev.quorumvip.operator.secrets;

import java.util.HashMap;
import java.util.Map;

/**
 * The content of the Secret {@link ControlPlaneTrust#SECRET}: what the agents of a control plane and of the chart use now. See
 * docs/adr/0024-control-plane.md.
 *
 * <pre>
 * After announce:          both CAs are trusted. The certificates and the cluster secret are the old ones.
 * After the first advance: both CAs are trusted. The certificates and the cluster secret are the new ones.
 * After the second:        only the new CA is trusted.
 * </pre>
 */
public record ControlPlaneCredentials(Map<String, String> data) {
    private static final String MACHINE_CERTIFICATE = "machine.crt";
    private static final String MACHINE_KEY = "machine.key";
    private static final String NEXT = "next.";

    /** How far a rotation has come. */
    public enum Stage {
        ANNOUNCED,
        SWITCHED,
        COMPLETE
    }

    public ControlPlaneCredentials {
        data = Map.copyOf(data);
    }

    /** With new certificates. */
    public static ControlPlaneCredentials of(ControlPlaneTrust trust) {
        Map<String, String> data = new HashMap<>(trust.forChart());
        Map<String, String> machine = trust.forMachine();
        data.put(MACHINE_CERTIFICATE, machine.get(SecretKeeper.CERTIFICATE));
        data.put(MACHINE_KEY, machine.get(SecretKeeper.KEY));
        return new ControlPlaneCredentials(data);
    }

    /** Whether a static Pod can run with them. 0.4.0 published only what the chart needs. */
    public boolean servesMachines() {
        return !clusterSecret().isEmpty() && !forMachine().containsValue("");
    }

    public String clusterSecret() {
        return text(SecretKeeper.CLUSTER_SECRET);
    }

    /** The cluster secret once the rotation, if any, is complete. */
    public String finalClusterSecret() {
        return data.getOrDefault(NEXT + SecretKeeper.CLUSTER_SECRET, clusterSecret());
    }

    /** A static Pod's TLS files, by name. */
    public Map<String, String> forMachine() {
        return Map.of(
                SecretKeeper.CERTIFICATE, text(MACHINE_CERTIFICATE),
                SecretKeeper.KEY, text(MACHINE_KEY),
                SecretKeeper.AUTHORITIES, text(SecretKeeper.AUTHORITIES));
    }

    public Stage stage() {
        if (data.containsKey(NEXT + SecretKeeper.CLUSTER_SECRET)) {
            return Stage.ANNOUNCED;
        }
        return data.containsKey(NEXT + SecretKeeper.AUTHORITIES) ? Stage.SWITCHED : Stage.COMPLETE;
    }

    /** Begins a rotation. */
    public ControlPlaneCredentials announce(ControlPlaneCredentials next) {
        Map<String, String> both = new HashMap<>(data);
        next.data.forEach((key, text) -> both.put(NEXT + key, text));
        both.put(SecretKeeper.AUTHORITIES, text(SecretKeeper.AUTHORITIES) + next.text(SecretKeeper.AUTHORITIES));
        return new ControlPlaneCredentials(both);
    }

    /** The next stage. */
    public ControlPlaneCredentials advance() {
        Map<String, String> after = new HashMap<>(data);
        boolean keepsBothAuthorities = stage() == Stage.ANNOUNCED;
        data.forEach((key, text) -> {
            if (key.startsWith(NEXT) && !(keepsBothAuthorities && key.equals(NEXT + SecretKeeper.AUTHORITIES))) {
                after.remove(key);
                after.put(key.substring(NEXT.length()), text);
            }
        });
        return new ControlPlaneCredentials(after);
    }

    /** No keys. */
    @Override
    public String toString() {
        return "ControlPlaneCredentials[" + stage() + "]";
    }

    private String text(String key) {
        return data.getOrDefault(key, "");
    }
}
