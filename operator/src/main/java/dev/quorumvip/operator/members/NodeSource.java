package dev.quorumvip.operator.members;

import java.util.List;
import java.util.Set;

/** Which nodes Kubernetes has. */
public interface NodeSource {
    /** Every node. */
    List<ObservedNode> list();

    /** The names of the nodes that Kubernetes does not consider unreachable. They need not be ready. */
    Set<String> up();

    /** Whether the list has been read at all; before that an empty one means nothing. */
    boolean known();
}
