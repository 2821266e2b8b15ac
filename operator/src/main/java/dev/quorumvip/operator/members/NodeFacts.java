package dev.quorumvip.operator.members;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a Kubernetes node is, as far as members are concerned.
 *
 * @param name its name
 * @param labels its labels
 * @param leaving why it should hold no VIPs; empty if it may
 * @param shutsDown whether the only reason is that the machine shuts down
 */
public record NodeFacts(String name, Map<String, String> labels, Optional<String> leaving, boolean shutsDown) {
    public NodeFacts {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }

    /** A node that is not shutting down. */
    public NodeFacts(String name, Map<String, String> labels, Optional<String> leaving) {
        this(name, labels, leaving, false);
    }
}
