/** {@code quorumvip status} and {@code quorumvip health}. */
@NullMarked
package dev.quorumvip.cli.status;

import org.jspecify.annotations.NullMarked;
