/** The agent's data directory, as the containers beside an agent see it, and the DaemonSet's init container. */
@NullMarked
package dev.quorumvip.operator.sidecar.data;

import org.jspecify.annotations.NullMarked;
