package dev.quorumvip.operator.members;

import java.util.Map;
import java.util.Optional;

/**
 * What a Kubernetes node is, as far as members are concerned.
 *
 * @param name its name
 * @param labels its labels
 * @param leaving why it should hold no VIPs; empty if it may
 * @param shutsDown whether the only reason is that the machine shuts down
 * @param cordoned whether it is unschedulable
 */
public record ObservedNode(
        String name, Map<String, String> labels, Optional<String> leaving, boolean shutsDown, boolean cordoned) {
    public ObservedNode {
        labels = Map.copyOf(labels);
    }

    /** A node that is neither shutting down nor cordoned. */
    public ObservedNode(String name, Map<String, String> labels, Optional<String> leaving) {
        this(name, labels, leaving, false, false);
    }
}
