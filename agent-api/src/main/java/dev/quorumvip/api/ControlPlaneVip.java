package dev.quorumvip.api;

/** The virtual IP of a Kubernetes control plane's API servers. */
public final class ControlPlaneVip {
    /** Its name, unless the user chooses another. */
    public static final String NAME = "control-plane";

    private ControlPlaneVip() {}
}
